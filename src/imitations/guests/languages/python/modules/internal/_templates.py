"""Renders Jinja templates. Unsupported features raise `Unknown`."""
from _site import Unknown


class Markup(str):
    """A string that templates insert without escaping."""

    def __add__(self, other):
        return Markup("%s%s" % (self, escape(other)))


class Undefined:
    """The value of a missing variable or key in a template."""

    __str__ = lambda self: ""
    __bool__ = lambda self: False
    __len__ = lambda self: 0
    __iter__ = lambda self: iter(())


_missing = Undefined()


def escape(value):
    if isinstance(value, Markup):
        return value
    text = str(value)
    for sign, code in (("&", "amp"), ("<", "lt"), (">", "gt"), ('"', "#34"), ("'", "#39")):
        text = text.replace(sign, "&" + code + ";")
    return Markup(text)


def _item(owner, key):
    if isinstance(owner, (dict, list, tuple, str)):
        try:
            return owner[key]
        except (LookupError, TypeError):
            return _missing
    # A missing attribute makes the page unknown, because the real object may have it.
    if owner is not None and not hasattr(owner, str(key)):
        raise Unknown()
    return getattr(owner, key, _missing)


def _field(owner, name):
    return getattr(owner, name) if hasattr(owner, name) else _item(owner, name)


def _default(value, other="", boolean=False):
    return other if value is _missing or (boolean and not value) else value


_filters = {
    "abs": abs,
    "capitalize": lambda value: str(value)[:1].upper() + str(value)[1:].lower(),
    "count": len,
    "d": _default,
    "default": _default,
    "e": escape,
    "escape": escape,
    "first": lambda values: (list(values) or [_missing])[0],
    "float": float,
    "format": lambda text, *values: text % values,
    "int": lambda value: int(float(value)),
    "join": lambda values, between="": between.join(str(one) for one in values),
    "last": lambda values: (list(values) or [_missing])[-1],
    "length": len,
    "list": list,
    "lower": lambda value: str(value).lower(),
    "replace": lambda value, old, new: str(value).replace(old, new),
    "round": lambda value, digits=0: round(value, digits),
    "safe": lambda value: Markup(str(value)),
    "string": str,
    "sum": sum,
    "trim": lambda value: str(value).strip(),
    "upper": lambda value: str(value).upper(),
}
_tests = {
    "defined": lambda value: value is not _missing,
    "undefined": lambda value: value is _missing,
    "none": lambda value: value is None,
    "even": lambda value: value % 2 == 0,
    "odd": lambda value: value % 2 == 1,
    "string": lambda value: isinstance(value, str),
    "mapping": lambda value: isinstance(value, dict),
}
_constants = {"true": "True", "false": "False", "none": "None"}
# Operators and punctuation that mean the same in Jinja and Python.
_signs = "+ - * / // % ** == != < > <= >= and or not in : ,".split()
_closing = {"(": ")", "[": "]", "{": "}"}


def _is_word(sign):
    return sign.isalpha() or sign.isdigit() or sign == "_"


def _tokens(text):
    found, at = [], 0
    while at < len(text):
        sign, end = text[at], at + 1
        if sign in "'\"":
            while text[end] != sign:
                end += 2 if text[end] == "\\" else 1
            end += 1
        elif _is_word(sign):
            while end < len(text) and (_is_word(text[end]) or (sign.isdigit() and text[end] == ".")):
                end += 1
        elif text[at : at + 2] in _signs:
            end += 1
        if not sign.isspace():
            found.append(text[at:end])
        at = end
    return found + [""]


def _within(tokens):
    """Translates a bracketed group of tokens to Python."""
    first = tokens.pop(0)
    text = first + _expression(tokens)
    if tokens.pop(0) != _closing[first]:
        raise Unknown()
    return text + _closing[first]


def _operand(tokens):
    """Translates a value with its attributes, calls, filters and tests to Python."""
    word = tokens[0]
    text = _within(tokens) if word in _closing else tokens.pop(0)
    if word[0].isalpha() or word[0] == "_":
        text = _constants.get(word.lower()) or "_name(%r)" % word
    while tokens[0] in ("(", "[", ".", "|", "is"):
        if tokens[0] in _closing:
            more = _within(tokens)
            text = text + more if more[0] == "(" or ":" in more else "_item(%s, %s)" % (text, more[1:-1])
            continue
        sign, word = tokens.pop(0), tokens.pop(0)
        if sign == ".":
            text = "_item(%s, %s)" % (text, word) if word.isdigit() else "_field(%s, %r)" % (text, word)
        elif sign == "|":
            text = "_filters[%r](%s, %s" % (word, text, _within(tokens)[1:] if tokens[0] == "(" else ")")
        else:
            text = "(not _tests[%r](%s))" % (tokens.pop(0), text) if word == "not" else "_tests[%r](%s)" % (word, text)
    return text


def _expression(tokens):
    """Translates an expression, or a list of expressions, to Python."""
    parts, lacks_else = [], False
    while tokens[0] not in ("", ")", "]", "}"):
        if tokens[0] in ("if", "else"):
            lacks_else = tokens[0] == "if"
            parts.append(tokens.pop(0))
        elif tokens[1] == "=":
            parts.append(tokens.pop(0) + tokens.pop(0))
        elif tokens[0] == "~":
            tokens.pop(0)
            parts.append("(str(%s) + str(%s))" % (parts.pop(), _operand(tokens)))
            # Gives up if `~` is next to an arithmetic operator, whose precedence this translation would get wrong.
            if any(word in ("*", "/", "//", "%", "**", "-") for word in parts[-2:-1] + tokens[:1]):
                raise Unknown()
        else:
            parts.append(tokens.pop(0) if tokens[0] in _signs else _operand(tokens))
    return " ".join(parts) + (" else _missing" if lacks_else else "")


def _pieces(source):
    """Splits a template into text and tags, each as `(kind, content)`."""
    found = []
    while True:
        at = min([source.find(mark) for mark in ("{{", "{%", "{#") if mark in source] or [-1])
        if at < 0:
            return found + [("text", source)]
        kind = source[at + 1]
        end = source.index("}}" if kind == "{" else kind + "}", at)
        inside = source[at + 2 : end]
        found.append(("text", source[:at].rstrip() if inside.startswith("-") else source[:at]))
        source = source[end + 2 :].lstrip() if inside.endswith("-") else source[end + 2 :]
        inside = inside.strip("-").strip()
        if kind == "{":
            found.append(("value", inside))
        elif kind == "%":
            word = inside.split()[0]
            found.append((word, inside[len(word) :].strip()))


def _tree(pieces, blocks):
    """Parses up to the tag that ends the current block. A node is `(kind, branches)`, and a branch is `(tag content,
    nodes)`.
    """
    nodes = []
    while pieces and pieces[0][0] not in ("elif", "else") and not pieces[0][0].startswith("end"):
        kind, content = pieces.pop(0)
        branches = [(content, None)]
        if kind in ("if", "for", "block", "with"):
            branches = [(content, _tree(pieces, blocks))]
            while pieces[0][0] in ("elif", "else"):
                branches.append((pieces.pop(0)[1] or "true", _tree(pieces, blocks)))
            if pieces.pop(0)[0] != "end" + kind:
                raise Unknown()
        if kind == "block":
            blocks.setdefault(content, branches[0][1])
        nodes.append((kind, branches))
    return nodes


class Page:
    """Renders a template. `load` returns a template by name, and `may_lack` returns True if a variable would also be
    missing on a real server.
    """

    def __init__(self, load, may_lack, escape=escape):
        self.load, self.may_lack, self.escape = load, may_lack, escape

    def render(self, source, names):
        self.texts = []
        try:
            self._template(source, dict({"range": range}, **names), {})
        except (AttributeError, LookupError, SyntaxError, TypeError, ValueError):
            raise Unknown()
        return "".join(self.texts)

    def _template(self, source, names, blocks):
        pieces = _pieces(source[:-1] if source.endswith("\n") else source)
        nodes = _tree(pieces, blocks)
        if pieces:
            raise Unknown()
        self._write(nodes, names, blocks)

    def _value(self, text, names):
        def named(name):
            if name not in names and not self.may_lack(name):
                raise Unknown()
            return names.get(name, _missing)

        helpers = {"_name": named, "_item": _item, "_field": _field, "_filters": _filters, "_tests": _tests, "_missing": _missing}
        return eval(_expression(_tokens(text)), helpers)

    def _loop(self, head, nodes, names, blocks):
        """Renders a `for` loop, and returns True if it ran at least once."""
        targets, source = head.split(" in ", 1)
        targets = [one.strip(" ()") for one in targets.split(",")]
        if " if " in source:
            raise Unknown()
        values = list(self._value(source, names))
        for at, value in enumerate(values):
            own = dict(names, loop=_Turn(at, len(values)))
            own.update(zip(targets, value if len(targets) > 1 else [value]))
            self._write(nodes, own, blocks)
        return bool(values)

    def _write(self, nodes, names, blocks):
        for at, (kind, branches) in enumerate(nodes):
            content, inner = branches[0]
            if kind == "text":
                self.texts.append(content)
            elif kind == "value":
                value = self._value(content, names)
                self.texts.append(str(value if isinstance(value, Markup) else self.escape(value)))
            elif kind == "if":
                for condition, inner in branches:
                    if self._value(condition, names):
                        self._write(inner, names, blocks)
                        break
            elif kind == "for":
                if not self._loop(content, inner, names, blocks) and len(branches) > 1:
                    self._write(branches[1][1], names, blocks)
            elif kind == "set":
                name, value = content.split("=", 1)
                if not all(_is_word(sign) for sign in name.strip()):
                    raise Unknown()
                names[name.strip()] = self._value(value, names)
            elif kind == "with":
                self._write([("set", branches)] * bool(content) + inner, dict(names), blocks)
            elif kind == "block":
                self._write(blocks[content], dict(names), blocks)
            elif kind == "include":
                self._template(self.load(self._value(content, names)), dict(names), {})
            elif kind == "extends":
                self._write([one for one in nodes[at:] if one[0] == "set"], names, blocks)
                return self._template(self.load(self._value(content, names)), names, blocks)
            else:
                raise Unknown()


class _Turn:
    def __init__(self, at, length):
        self.index0, self.index, self.length = at, at + 1, length
        self.first, self.last = at == 0, at == length - 1
