"""Python's `contextlib` module, which turns generators into context managers."""


class _Context:
    def __init__(self, steps):
        self.steps = steps

    def __enter__(self):
        return next(self.steps)

    def __exit__(self, kind, error, _):
        try:
            self.steps.throw(error) if kind else next(self.steps)
        except StopIteration:
            return True


def contextmanager(work):
    return lambda *values, **named: _Context(work(*values, **named))


class _AsyncContext:
    """An async context manager. In MicroPython an async generator yields both its waits and its items, so `_item` tells
    them apart. FastAPI gets a `lifespan`'s item through `send`.
    """

    def __init__(self, steps):
        self.steps, self.send = steps, steps.send

    def _item(self, value):
        while type(value) is tuple and len(value) == 2 and value[0] in ("sleep", "message", "http", "command", "job", "port"):
            value = self.send((yield value))
        return value

    async def __aenter__(self):
        return await self._item(self.send(None))

    async def __aexit__(self, kind, error, _):
        try:
            value = self.steps.throw(error) if kind else self.send(None)
            while True:
                value = self.send((yield value))
        except StopIteration:
            return True


def asynccontextmanager(work):
    return lambda *values, **named: _AsyncContext(work(*values, **named))


class nullcontext:
    def __init__(self, enter_result=None):
        self.thing = enter_result

    def __enter__(self):
        return self.thing

    def __exit__(self, *rest):
        pass


class closing(nullcontext):
    def __exit__(self, *rest):
        self.thing.close()


class suppress(nullcontext):
    def __init__(self, *kinds):
        super().__init__()
        self.kinds = kinds

    def __exit__(self, kind, error, _):
        return isinstance(error, self.kinds)
