"""The names of `typing` and `collections.abc`. Type arguments, as in `List[Item]`, matter only to FastAPI."""
import builtins

from _site import types_of


class _Any:
    def __init__(self, fits=None):
        self.fits = fits

    def __getitem__(self, item):
        typed = _Any()
        typed.item = item
        return typed

    def __or__(self, other):
        return _Any()

    __ror__ = __or__


TYPE_CHECKING = False

_usual = isinstance
_of = lambda *kinds: _Any(lambda value: _usual(value, kinds))
Mapping = MutableMapping = Dict = _of(dict)
Sequence = _of(list, tuple, str, bytes, range)
MutableSequence = List = _of(list)
Set = _of(set, frozenset)
Tuple = _of(tuple)
Iterable = _Any(lambda value: _usual(value, (dict, set, frozenset)) or Sequence.fits(value) or hasattr(value, "__iter__") or hasattr(value, "__next__"))
Callable = _Any(callable)


def _isinstance(value, kind):
    if type(kind) is tuple:
        return any(_isinstance(value, one) for one in kind)
    return kind.fits(value) if type(kind) is _Any and kind.fits else _usual(value, kind)


builtins.isinstance = _isinstance


TypedDict = dict


class NamedTuple(tuple):
    _fields = property(lambda self: tuple(one[0] for one in types_of(type(self))))

    def __init__(self, *values, **named):
        named.update(zip(self._fields, values))
        for name, _, default in types_of(type(self)):
            if name not in named and not default:
                raise TypeError("__new__() missing 1 required positional argument: '%s'" % name)
            setattr(self, name, named[name] if name in named else default())
        super().__init__([getattr(self, name) for name in self._fields])

    def _asdict(self):
        return dict(zip(self._fields, self))

    def _replace(self, **changes):
        return type(self)(**dict(self._asdict(), **changes))

    def __repr__(self):
        return "%s(%s)" % (type(self).__name__, ", ".join(["%s=%r" % pair for pair in zip(self._fields, self)]))


class Protocol:
    pass


class _Generic:
    def __getitem__(self, item):
        return Protocol


Generic = _Generic()


def cast(kind, value):
    return value


def TypeVar(name, *kinds, **options):
    return _Any()


def __getattr__(name):
    return _Any()
