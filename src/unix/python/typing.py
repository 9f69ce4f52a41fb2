"""Names for types. FastAPI alone reads one: the item of `List[Item]`."""


class _Any:
    def __getitem__(self, item):
        typed = _Any()
        typed.item = item
        return typed


TYPE_CHECKING = False


def __getattr__(name):
    return _Any()
