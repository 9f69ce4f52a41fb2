"""The parts of `pydantic` that FastAPI and small programs use: models with typed fields."""
import json
import re
import sys

from _site import _types, aliases, ask, class_named, marked, types_of
from _stand_in import StandIn, lacked

_numbers = {"int": (int, "an integer"), "float": (float, "a number")}
_limited = {
    "PositiveInt": ("int", {"gt": 0}), "NonNegativeInt": ("int", {"ge": 0}), "PositiveFloat": ("float", {"gt": 0}),
    "conint": ("int", None), "confloat": ("float", None), "constr": ("str", None),
}  # fmt: skip
_truths = {"true": True, "1": True, "yes": True, "on": True, "false": False, "0": False, "no": False, "off": False}


class ValidationError(ValueError):
    """A failed validation, with a list of errors in pydantic's format."""

    def __init__(self, *faults):
        super().__init__("%d validation errors" % len(faults))
        self.faults = list(faults)

    def errors(self):
        return self.faults


def fault(kind, message, value, *place):
    return {"type": kind, "loc": list(place), "msg": message, "input": value}


def below(place, error):
    """Returns the entries of a validation error, with `place` prepended to each location."""
    return [dict(one, **{"loc": [place] + one["loc"]}) for one in error.faults]


def _number(value, name):
    kind, noun = _numbers[name]
    try:
        if isinstance(value, (int, float, str)):
            return kind(value)
    except ValueError:
        pass
    usual = "Input should be a valid %s, unable to parse string as %s" % (noun.split()[1], noun)
    raise ValidationError(fault(name + "_parsing", usual, value))


def _not_among(kind, choices, value):
    shown = [repr(one) for one in choices]
    expected = " or ".join(filter(None, [", ".join(shown[:-1]), shown[-1]]))
    return ValidationError(dict(fault(kind, "Input should be " + expected, value), ctx={"expected": expected}))


def _evaluated(text, otherwise):
    """Evaluates a part of a type annotation. Returns `otherwise` if it uses the program's own names, which aren't
    available here.
    """
    try:
        return eval(text, {})
    except (NameError, SyntaxError):
        ask("doubts")
        return otherwise


def converted(value, type):
    """Validates a value and converts it to a type. Unknown types accept any value."""
    type = type.strip("\"' ").replace("typing.", "")
    parts = [one.strip() for one in type.split("|")]
    if "None" in parts or type.startswith("Optional["):
        if value is None:
            return None
        type = type[9:-1] if type.startswith("Optional[") else [one for one in parts if one != "None"][0]
    if type in _numbers:
        return _number(value, type)
    if type.split("(")[0] in _limited:
        kind, rules = _limited[type.split("(")[0]]
        return Field(**(rules or _evaluated("dict(" + type.partition("(")[2], {}))).checked(value, kind)
    if type.startswith("Literal["):
        choices = _evaluated(type[7:], [value])
        if value not in choices:
            raise _not_among("literal_error", choices, value)
    # Only a simple email address is certain to pass real validation unchanged.
    if type == "EmailStr" and not re.fullmatch("[\\w+-]+(\\.[\\w+-]+)*@([a-z0-9]+[.-])*[a-z0-9]+\\.(com|org|net|edu|[a-z][a-z])", str(value)):
        ask("doubts")
    if type in ("Decimal", "decimal.Decimal"):
        try:
            return sys.modules["decimal"].Decimal(str(value))
        except ArithmeticError:
            raise ValidationError(fault("decimal_parsing", "Input should be a valid decimal", value))
    if type == "bool":
        if str(value).lower() in _truths:
            return _truths[str(value).lower()]
        raise ValidationError(fault("bool_parsing", "Input should be a valid boolean, unable to interpret input", value))
    if type == "str" and not isinstance(value, str):
        raise ValidationError(fault("string_type", "Input should be a valid string", value))
    if type[:5] in ("list[", "List["):
        if not isinstance(value, list):
            raise ValidationError(fault("list_type", "Input should be a valid list", value))
        return [converted(one, type[5:-1]) for one in value]
    members = getattr(sys.modules.get("enum"), "named", {}).get(type)
    if members:
        for one in members:
            if one is value or str(one.value) == str(value):
                return one
        raise _not_among("enum", [one.value for one in members], value)
    model = model_named(type)
    if model and not isinstance(value, (dict, BaseModel)) and not _is_row(value):
        noun = "Input should be a valid dictionary or object to extract fields from"
        raise ValidationError(fault("model_attributes_type", noun, value))
    return model.model_validate(value) if model else value


def model_named(type):
    return class_named(type.strip("\"' ").split(".")[-1], BaseModel)


def _is_row(value):
    """Returns True if a value is an instance of an SQLAlchemy model."""
    return hasattr(type(value), "__table__")


def plain(value, for_json=False, is_inside=False):
    """Converts the models in a value to dictionaries. With `for_json`, a model's decimals become strings."""
    is_inside = is_inside or isinstance(value, BaseModel)
    if for_json and is_inside and type(value).__name__ == "Decimal":
        return str(value)
    if isinstance(value, BaseModel) or _is_row(value):
        value = {name: one for name, one in value.__dict__.items() if name != "_given" and not name.startswith("_sa_")}
    if isinstance(value, dict):
        return {key: plain(one, for_json, is_inside) for key, one in value.items()}
    if isinstance(value, (list, tuple, set)):
        return [plain(one, for_json, is_inside) for one in value]
    return value.value if isinstance(value, getattr(sys.modules.get("enum"), "Enum", ())) else value


def json_of(value):
    return json.dumps(value, separators=(",", ":"), default=_for_json, ensure_ascii=False)


def _for_json(value):
    kind = type(value)
    if hasattr(kind, "isoformat"):
        return value.isoformat()
    if isinstance(value, bytes):
        return value.decode()
    if kind.__name__ == "Decimal":
        return float(value) if "." in str(value) else int(value)
    if kind.__name__ in ("UUID", "Path"):
        return str(value)
    return plain(list(value) if kind.__name__ in ("deque", "dict_view") else value.__dict__)


_limits = {
    "gt": ("greater_than", lambda value, limit: value > limit),
    "ge": ("greater_than_equal", lambda value, limit: value >= limit),
    "lt": ("less_than", lambda value, limit: value < limit),
    "le": ("less_than_equal", lambda value, limit: value <= limit),
}


class Field:
    def __init__(self, default=..., default_factory=None, alias=None, validation_alias=None, env=None, **rules):
        self.default, self.alias = default, validation_alias or alias or env
        self.make = default_factory
        self.rules = {name: one for name, one in rules.items() if name not in ("description", "example", "examples", "title")}

    def with_default(self, default):
        other = type(self)(default, **self.rules)
        other.alias = self.alias
        return other

    def checked(self, given, type):
        """Converts a value to the field's type and checks its constraints."""
        value = converted(given, type)
        for name, limit in () if value is None else self.rules.items():
            if name in _limits:
                kind, fits = _limits[name]
                is_good, words = fits(value, limit), "Input should be %s %s" % (kind.replace("_equal", " or equal to").replace("_", " "), limit)
            elif name in ("min_length", "max_length") and isinstance(value, str):
                kind, side, is_good = ("string_too_short", "least", len(value) >= limit) if name[1] == "i" else ("string_too_long", "most", len(value) <= limit)
                words = "String should have at %s %d character%s" % (side, limit, "s" * (limit != 1))
            else:
                # Marks the outcome as uncertain, because this unsimulated constraint might reject the value.
                is_good = ask("doubts")
            if not is_good:
                raise ValidationError(dict(fault(kind, words, given), ctx={name: limit}))
        return value


# The validators of all models, by the `id` of their methods.
_validators = {}


class _Validator:
    """A validator decorator. `style` is the decorator's name. A validator for a whole model has no `fields`."""

    def __init__(self, style, *fields, mode="after", pre=False, always=False, each_item=False, **options):
        self.style, self.fields, self.always = style, fields, always
        self.mode = "each" if each_item else "before" if pre else mode

    def __call__(self, method):
        # MicroPython hides the function inside a `classmethod`, so this takes the last function that recorded its
        # types.
        self.method, self.work = method, list(_types)[-1] if type(method) in (classmethod, staticmethod) else method
        _validators[id(method)] = self
        return method

    def run(self, model, value, given, name=None, earlier=None):
        given_names = [one[0] for one in types_of(self.work)]
        names = [one for one in given_names if one not in ("cls", "return")]
        more = []
        if self.style == "validator":
            more = [earlier if one == "values" else StandIn("pydantic." + one)() for one in names[1:]]
        elif len(names) > 1:
            more = [_Info(earlier, name)]
        try:
            return self.work(*([model] if "cls" in given_names else []) + [value] + more)
        except ValidationError:
            raise
        except (ValueError, AssertionError) as error:
            kind = ("value_error", "Value error, ") if isinstance(error, ValueError) else ("assertion_error", "Assertion failed, ")
            raise ValidationError(dict(fault(kind[0], kind[1] + str(error), given), ctx={"error": {}}))


class _Info:
    def __init__(self, data, field_name):
        self.data, self.field_name, self.context = data, field_name, None


field_validator = lambda *fields, **options: _Validator("field_validator", *fields, **options)
validator = lambda *fields, **options: _Validator("validator", *fields, **options)
model_validator = lambda mode: _Validator("model_validator", mode=mode)


def root_validator(method=None, **options):
    decorator = _Validator("root_validator", **options)
    return decorator(method) if method else decorator


def _members(model):
    """Returns all members of a class, after those of its bases."""
    members = {}
    for part in [_members(base) for base in model.__bases__ if base is not object] + [model.__dict__]:
        members.update(part)
    return members


class BaseModel:
    _knows_aliases = False

    def __init__(self, **values):
        model, faults, earlier = self.__class__, [], {}
        own = [_validators[id(one)] for one in _members(model).values() if id(one) in _validators]
        # Marks the outcome as uncertain if an unsimulated type or decorator might reject or change values.
        if any(one.mode not in ("before", "after") for one in own) or any(name.startswith("pydantic.") for name in lacked):
            ask("doubts")
        of = lambda name, mode: [one for one in own if one.mode == mode and (name in one.fields or "*" in one.fields if name else not one.fields)]
        whole = values
        for one in reversed(of(None, "before")):
            values = one.run(model, values, whole)
        self._given = list(values)
        for name, type, default in _fields(model):
            value = default() if default else ...
            if type in aliases:
                type, value = aliases[type].item[0], marked(aliases[type].item[1:], value)
            field = value if isinstance(value, Field) else Field(value)
            value = field.make() if field.make else field.default
            if field.alias and not self._knows_aliases:
                ask("doubts")
            if name in values or (value is not ... and any(one.always for one in of(name, "before") + of(name, "after"))):
                value = given = values.get(name, value)
                try:
                    for one in reversed(of(name, "before")):
                        value = one.run(model, value, value, name, earlier)
                    value = field.checked(value, type)
                    for one in of(name, "after"):
                        value = one.run(model, value, given, name, earlier)
                except ValidationError as error:
                    faults += below(name, error)
                    continue
            elif value is ...:
                faults.append(fault("missing", "Field required", values, name))
                continue
            earlier[name] = value
            setattr(self, name, value)
        if faults:
            raise ValidationError(*faults)
        for one in of(None, "after"):
            if one.style == "model_validator":
                one.run(model, self, whole)
                continue
            earlier = one.run(model, earlier, whole)
            for name, value in earlier.items():
                setattr(self, name, value)

    @classmethod
    def model_validate(cls, value, **options):
        if type(value) is cls:
            return value
        if isinstance(value, (dict, BaseModel)):
            return cls(**(value if isinstance(value, dict) else plain(value)))
        return cls(**{name: getattr(value, name) for name, _, _ in _fields(cls) if hasattr(value, name)})

    from_orm = model_validate

    def model_dump(self, exclude=None, exclude_unset=False, exclude_none=False, **options):
        is_left = lambda name, one: name in (exclude or ()) or (exclude_unset and name not in self._given) or (exclude_none and one is None)
        return {name: one for name, one in plain(self).items() if not is_left(name, one)}

    dict = model_dump

    def model_dump_json(self, **options):
        return json_of(plain(self, True))

    json = model_dump_json


def _fields(model):
    """Returns a model's fields, starting with the inherited ones."""
    every = [one for base in model.__bases__ if base is not object for one in _fields(base)] + types_of(model)
    return list({one[0]: one for one in every}.values())


def __getattr__(name):
    """Provides `BaseSettings`, which was part of pydantic itself in version 1."""
    if name != "BaseSettings":
        raise (ImportError if name == "__path__" else AttributeError)(name)
    return __import__("pydantic_settings").BaseSettings


ConfigDict = dict
ValidationInfo = _Info
# Placeholders: `converted` recognises these types by name.
EmailStr = PositiveInt = NonNegativeInt = PositiveFloat = conint = confloat = constr = dict
