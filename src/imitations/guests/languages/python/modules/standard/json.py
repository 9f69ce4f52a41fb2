"""MicroPython's `json` module, plus the options that it lacks."""
import sys

_path = sys.path[:]
sys.path.clear()
sys.modules.pop("json", None)
import json as _own  # noqa: E402

sys.path.extend(_path)


class JSONDecodeError(ValueError):
    pass


def _joined(text):
    """Decodes escaped surrogate pairs, as for emoji, which MicroPython would read as two characters."""
    parts = text.replace("\\\\", "\\u005c").split("\\ud")
    joined = [parts[0]]
    for part in parts[1:]:
        last = joined[-1]
        if len(last) == 6 and last[:3] == "\\ud" and last[3] in "89ab" and part[:1] in "cdef":
            joined[-1] = chr((int(last[2:], 16) - 0xD7C0 << 10) + int(part[:3], 16) - 0xC00) + part[3:]
        else:
            joined.append("\\ud" + part)
    return "".join(joined)


def loads(text, **options):
    text = text.decode() if isinstance(text, (bytes, bytearray)) else text
    if not isinstance(text, str):
        raise TypeError("the JSON object must be str, bytes or bytearray, not " + type(text).__name__)
    try:
        return _own.loads(_joined(text) if "\\ud" in text else text)
    except ValueError:
        raise JSONDecodeError("Expecting value: line 1 column 1 (char 0)")


def load(file, **options):
    return loads(file.read())


_plain = (str, int, float, bool, type(None))


def _refused(value):
    raise TypeError("Object of type %s is not JSON serializable" % type(value).__name__)


def _written(value, indent, depth, pairs, sort_keys, default):
    if type(value) in _plain:
        return _own.dumps(value)
    if not isinstance(value, (dict, list, tuple)):
        if isinstance(value, _plain):
            return _own.dumps(getattr(value, "value", value))
        if type(value).__name__ == "StandIn":
            return repr(value)
        return _written(default(value), indent, depth, pairs, sort_keys, default)
    if not value:
        return "{}" if isinstance(value, dict) else "[]"
    item, colon = pairs
    line = "" if indent is None else "\n" + indent * (depth + 1)
    last = "" if indent is None else "\n" + indent * depth
    if isinstance(value, dict):
        key = lambda name: _own.dumps(_own.dumps(name) if name is None or type(name) is bool else str(name))
        items = sorted(value.items()) if sort_keys else value.items()
        parts = [key(name) + colon + _written(one, indent, depth + 1, pairs, sort_keys, default) for name, one in items]
        return "{" + line + (item + line).join(parts) + last + "}"
    return "[" + line + (item + line).join([_written(one, indent, depth + 1, pairs, sort_keys, default) for one in value]) + last + "]"


class JSONEncoder:
    def __init__(self, **options):
        self._options = options

    def default(self, value):
        _refused(value)

    def encode(self, value):
        return dumps(value, default=self.default, **self._options)


class decoder:
    JSONDecodeError = JSONDecodeError


def _escaped(sign):
    code = ord(sign)
    if code > 0xFFFF:
        return "\\u%04x\\u%04x" % (0xD7C0 + (code >> 10), 0xDC00 + (code & 0x3FF))
    return sign if code < 0x80 else "\\u%04x" % code


def dumps(value, indent=None, separators=None, sort_keys=False, default=None, ensure_ascii=True, cls=None, **options):
    indent = " " * indent if isinstance(indent, int) else indent
    default = default or (cls().default if cls else _refused)
    text = _written(value, indent, 0, separators or ("," if indent is not None else ", ", ": "), sort_keys, default)
    return "".join([_escaped(sign) for sign in text]) if ensure_ascii and len(text) < len(text.encode()) else text


def dump(value, file, **options):
    file.write(dumps(value, **options))
