"""Python's `dataclasses` module."""
from _site import types_of


class field:
    def __init__(self, default=..., default_factory=None, init=True, repr=True, **options):
        self.default, self.make, self.init, self.repr = default, default_factory, init, repr


def _field(name, kind, default):
    value = default() if default else ...
    one = value if isinstance(value, field) else field(value)
    one.name, one.type = name, kind
    return one


def dataclass(given=None, eq=True, frozen=False, **options):
    def made(kind):
        known = {one.name: one for one in getattr(kind, "__dataclass_fields__", ())}
        known.update({one[0]: _field(*one) for one in types_of(kind) if "ClassVar" not in one[1]})
        own = kind.__dataclass_fields__ = tuple(known.values())
        values_of = lambda self: tuple(getattr(self, one.name) for one in own)

        def __init__(self, *values, **named):
            named.update(zip([one.name for one in own if one.init], values))
            for one in own:
                value = named[one.name] if one.name in named else one.make() if one.make else one.default
                if value is not ...:
                    setattr(self, one.name, value)
                elif one.init:
                    raise TypeError("__init__() missing 1 required positional argument: '%s'" % one.name)
            if hasattr(self, "__post_init__"):
                self.__post_init__()

        shown = lambda self: ", ".join(["%s=%r" % (one.name, getattr(self, one.name)) for one in own if one.repr])
        methods = {"__init__": __init__, "__repr__": lambda self: "%s(%s)" % (kind.__name__, shown(self))}
        if eq:
            methods["__eq__"] = lambda self, other: type(other) is type(self) and values_of(self) == values_of(other)
            methods["__hash__"] = (lambda self: hash(values_of(self))) if frozen else lambda self: id(self)
        for name, method in methods.items():
            if name not in kind.__dict__:
                setattr(kind, name, method)
        return kind

    return made(given) if given else made


def is_dataclass(value):
    return hasattr(value if isinstance(value, type) else type(value), "__dataclass_fields__")


def fields(value):
    return value.__dataclass_fields__


def asdict(value):
    if is_dataclass(value):
        return {one.name: asdict(getattr(value, one.name)) for one in fields(value)}
    if isinstance(value, dict):
        return {key: asdict(one) for key, one in value.items()}
    return type(value)([asdict(one) for one in value]) if type(value) in (list, tuple) else value


def replace(value, **changes):
    return type(value)(**dict({one.name: getattr(value, one.name) for one in fields(value) if one.init}, **changes))
