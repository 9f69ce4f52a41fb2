"""Python's `re` module. The host does the matching."""
from _site import ask

I = IGNORECASE = 1  # noqa: E741
M = MULTILINE = 2
S = DOTALL = 4
A = ASCII = U = UNICODE = 0


class error(Exception):
    pass


class Match:
    def __init__(self, pattern, string, groups, start):
        self.re = pattern
        self.string = string
        self.all = groups
        self.at = start

    def _one(self, name):
        return self.all[self.re.names.index(name) if isinstance(name, str) else name]

    def group(self, *names):
        found = [self._one(one) for one in names or (0,)]
        return found[0] if len(found) == 1 else tuple(found)

    __getitem__ = group

    def groups(self, default=None):
        return tuple([default if one is None else one for one in self.all[1:]])

    def groupdict(self, default=None):
        return dict([(name, self._one(name)) for name in self.re.names if name])

    def start(self):
        return self.at

    def end(self):
        return self.at + len(self.all[0])

    def span(self):
        return self.start(), self.end()


class Pattern:
    def __init__(self, pattern, flags=0):
        self.pattern = pattern
        self.flags = "".join([name for name, flag in (("i", I), ("m", M), ("s", S)) if flags & flag])
        self.names = [None]
        text = pattern.replace("\\\\", "").replace("\\(", "")
        for part in text.split("(")[1:]:
            if part.startswith("?P<"):
                self.names.append(part[3:].split(">")[0])
            elif not part.startswith("?"):
                self.names.append(None)

    def _all(self, string, form="%s"):
        return ask("matches", [form % self.pattern.replace("\\Z", "\\z"), self.flags, string])

    def _first(self, string, form="%s"):
        found = self._all(string, form)
        return Match(self, string, found[0][1], found[0][2]) if len(found) > 1 else None

    def search(self, string):
        return self._first(string)

    def match(self, string):
        return self._first(string, "\\A(?:%s)")

    def fullmatch(self, string):
        return self._first(string, "\\A(?:%s)\\z")

    def finditer(self, string):
        return iter([Match(self, string, one[1], one[2]) for one in self._all(string)[:-1]])

    def findall(self, string):
        found = [["" if text is None else text for text in one[1]] for one in self._all(string)[:-1]]
        return [one[0] if len(one) == 1 else one[1] if len(one) == 2 else tuple(one[1:]) for one in found]

    def split(self, string, maxsplit=0):
        found = self._all(string)
        parts = []
        for at, one in enumerate(found):
            if maxsplit and at == maxsplit:
                return parts + [string[found[at - 1][2] + len(found[at - 1][1][0]) :]]
            parts += [one[0]] + (one[1][1:] if len(one) > 1 else [])
        return parts

    def sub(self, repl, string, count=0):
        text = ""
        found = self._all(string)
        for at, one in enumerate(found[:-1]):
            if count and at == count:
                return text + string[found[at - 1][2] + len(found[at - 1][1][0]) :]
            match = Match(self, string, one[1], one[2])
            text += one[0] + (repl(match) if callable(repl) else self._filled(repl, match))
        return text + found[-1][0]

    def _filled(self, text, match):
        parts = text.split("\\")
        for at in range(1, len(parts)):
            part = parts[at]
            if part[:1].isdigit():
                parts[at] = (match.group(int(part[0])) or "") + part[1:]
            elif part.startswith("g<"):
                name, _, rest = part[2:].partition(">")
                parts[at] = (match.group(int(name) if name.isdigit() else name) or "") + rest
            else:
                parts[at] = {"n": "\n", "t": "\t"}.get(part[:1], part[:1]) + part[1:]
        return "".join(parts)


def compile(pattern, flags=0):
    return pattern if isinstance(pattern, Pattern) else Pattern(pattern, flags)


def _with(name):
    def call(pattern, *values, flags=0, **named):
        last = {"sub": 2, "split": 1}.get(name, 1)
        if name not in ("sub", "split") and len(values) > last:
            values, flags = values[:last], values[last]
        return getattr(compile(pattern, flags), name)(*values, **named)

    return call


search, match, fullmatch, findall, finditer, split, sub = [
    _with(one) for one in ("search", "match", "fullmatch", "findall", "finditer", "split", "sub")
]


def escape(text):
    return "".join([one if one.isalpha() or one.isdigit() or one == "_" else "\\" + one for one in text])
