"""Python's `enum` module. MicroPython has no metaclasses, so each enum class is replaced by an object that holds its
members.
"""
import builtins

auto = type("auto", (), {})
named = {}


def unique(members):
    return members


class Enum:
    def __str__(self):
        return type(self).__name__ + "." + self.name


class IntEnum(Enum):
    pass


class StrEnum(Enum):
    pass


class _Members:
    def __init__(self, kind, given, plain):
        self._kind, self.__name__, self.__members__ = kind, kind.__name__, {}
        last = 0
        for name, value in given:
            if isinstance(value, auto):
                value = name.lower() if issubclass(kind, StrEnum) else last + 1
            last = value if isinstance(value, int) else last
            member = ([one for one in self if one.value == value] + [None])[0]
            if member is None:
                member = kind(value) if plain else kind()
                member.name, member.value = name, value
            self.__members__[name] = member
            setattr(kind, name, member)

    def __getattr__(self, name):
        return getattr(self._kind, name)

    def __getitem__(self, name):
        return self.__members__[name]

    def __iter__(self):
        return iter([one for name, one in self.__members__.items() if one.name == name])

    def __len__(self):
        return len([one for one in self])

    def __call__(self, value):
        for one in self:
            if one is value or one.value == value:
                return one
        raise ValueError("%r is not a valid %s" % (value, self.__name__))


def _class(body, name, *bases, build=builtins.__build_class__):
    if not any(isinstance(one, type) and issubclass(one, Enum) for one in bases):
        return build(body, name, *bases)
    own = (int,) if IntEnum in bases else (str,) if StrEnum in bases else ()
    kind = build(body, name, *(bases + own))
    is_value = lambda value: not callable(value) and not isinstance(value, (property, classmethod, staticmethod))
    given = [(key, value) for key, value in kind.__dict__.items() if key[0] != "_" and is_value(value)]
    if not given:
        return kind
    plain = issubclass(kind, (str, int))
    if plain:
        kind.__hash__ = lambda self: hash(self.value)
    else:
        kind.__repr__ = lambda self: "<%s.%s: %r>" % (name, self.name, self.value)
    if own:
        kind.__str__ = lambda self: str(self.value)
    named[name] = _Members(kind, given, plain)
    return named[name]


builtins.__build_class__ = _class
builtins.isinstance = lambda value, kind, usual=isinstance: usual(value, kind._kind if type(kind) is _Members else kind)
