"""Parses and searches XML. Writing XML isn't simulated."""
import re

from _stand_in import Partial, stand_ins_for

__getattr__ = stand_ins_for("xml.etree.ElementTree")
_entities = {"amp": "&", "lt": "<", "gt": ">", "quot": '"', "apos": "'"}
_tag = re.compile(r"""<(/?)([^\s<>/=]+)((?:\s+[^\s<>/=]+\s*=\s*(?:"[^"<]*"|'[^'<]*'))*)\s*(/?)>""")
_step = re.compile(r"""(//?)(\{[^}]*\})?([\w:.-]+|\*)(?:\[(@?)([A-Za-z_][\w.-]*)(?:=("[^"]*"|'[^']*'))?\])?""")


class ParseError(SyntaxError):
    pass


class Element(Partial):
    _title = "xml.etree.ElementTree.Element"

    def __init__(self, tag, attrib=(), **more):
        attrib = dict(attrib, **more)
        self.tag, self.attrib, self.text, self.tail, self._children = tag, attrib, None, None, []
        self.get, self.keys, self.items = attrib.get, attrib.keys, attrib.items

    def __len__(self):
        return len(self._children)

    def __getitem__(self, index):
        return self._children[index]

    def iter(self, tag=None):
        return iter(([self] if tag in (None, "*", self.tag) else []) + [one for child in self for one in child.iter(tag)])

    def findall(self, path, namespaces=None):
        found, rest = [self], "/" + path
        while rest:
            step = _step.match(rest)
            if not step or step.group(3) == "..":
                raise NotImplementedError("the path " + path + " isn't simulated")
            way, space, name, at, key, value = step.groups()
            rest, (prefix, _, name) = rest[len(step.group(0)) :], name.rpartition(":")
            uri = namespaces[prefix] if prefix else (namespaces or {}).get("") if name != "*" else None
            space = space or ("{" + uri + "}" if uri else "")
            if name != ".":
                below = [one for each in found for one in (each if way == "/" else list(each.iter())[1:])]
                found = [one for one in below if _is_named(one.tag, space, name)]
            if key:
                found = [one for one in found if _has(one, at, key, value, namespaces)]
        return found

    def find(self, path, namespaces=None):
        return (self.findall(path, namespaces) + [None])[0]

    def findtext(self, path, default=None, namespaces=None):
        found = self.find(path, namespaces)
        return default if found is None else found.text or ""


def _is_named(tag, space, name):
    own = tag[: tag.find("}") + 1]
    return name in ("*", tag[len(own) :]) and (space in ("{*}", own or "{}", own) or space + name == "*")


def _has(element, at, key, value, namespaces):
    texts = [element.get(key)] if at else [one.text or "" for one in element.findall(key, namespaces)]
    return any([text is not None and (value is None or text == value[1:-1]) for text in texts])


def _plain(text):
    first, *pieces = text.split("&")
    for piece in pieces:
        name, end, rest = piece.partition(";")
        if not end or not (name in _entities or name[:1] == "#"):
            raise ParseError("undefined entity")
        first += (_entities.get(name) or chr(int(name[2:], 16) if name[1] == "x" else int(name[1:]))) + rest
    return first


def _named(name, spaces):
    prefix, _, local = name.rpartition(":")
    if prefix and prefix not in spaces:
        raise ParseError("unbound prefix")
    return "{" + spaces[prefix] + "}" + local if spaces.get(prefix) else local


def fromstring(text):
    text = (text if isinstance(text, str) else text.decode()).replace("\r\n", "\n").lstrip("\ufeff")
    top = Element(None)
    opened, pieces = [(top, None, {"xml": "http://www.w3.org/XML/1998/namespace"})], text.split("<")
    pieces.reverse()
    words = pieces.pop()
    while True:
        parent, name, spaces = opened[-1]
        if words and len(parent):
            parent[-1].tail = (parent[-1].tail or "") + words
        elif words:
            parent.text = (parent.text or "") + words
        if not pieces:
            break
        piece = "<" + pieces.pop()
        end = "-->" if piece[:4] == "<!--" else "]]>" if piece[:3] == "<![" else ">" if piece[1:2] in ("?", "!") else ""
        while end and end not in piece and pieces:
            piece += "<" + pieces.pop()
        if end:
            inner, _, rest = piece.partition(end)
            words = (inner[9:] if end == "]]>" else "") + _plain(rest)
            continue
        tag = _tag.match(piece)
        if not tag or (tag.group(1) and tag.group(2) != name):
            raise ParseError("mismatched tag" if tag else "not well-formed (invalid token)")
        words = _plain(piece[len(tag.group(0)) :])
        if tag.group(1):
            opened.pop()
            continue
        given = [(key, _plain(value[1:-1])) for key, value in re.findall(r"""([^\s=]+)\s*=\s*("[^"]*"|'[^']*')""", tag.group(3))]
        spaces = dict(list(spaces.items()) + [(key[6:], value) for key, value in given if key.split(":")[0] == "xmlns"])
        attrib = {_named(key, spaces) if ":" in key else key: value for key, value in given if key.split(":")[0] != "xmlns"}
        parent._children.append(Element(_named(tag.group(2), spaces), attrib))
        opened += [] if tag.group(4) else [(parent[-1], tag.group(2), spaces)]
    if len(opened) > 1 or len(top) != 1 or ((top.text or "") + (top[0].tail or "")).strip():
        raise ParseError("no element found" if len(opened) > 1 or not text.strip() else "syntax error")
    top[0].tail = None
    return top[0]


class parse(Partial):
    _title = "xml.etree.ElementTree"

    def __init__(self, source):
        root = fromstring((source if hasattr(source, "read") else open(source)).read())
        self.getroot = lambda: root
        self.find, self.findall, self.findtext, self.iter = root.find, root.findall, root.findtext, root.iter
