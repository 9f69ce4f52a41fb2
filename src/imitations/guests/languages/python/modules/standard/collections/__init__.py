"""Python's `collections` module: `deque` and the dictionary types."""
from ucollections import OrderedDict, namedtuple

from collections import abc


class MutableMapping:
    """An empty placeholder for a name that `collections` had before Python 3.10."""


class deque:
    def __init__(self, iterable=(), maxlen=None):
        self._items, self.maxlen = [], maxlen
        self.clear, self.count, self.index = self._items.clear, self._items.count, self._items.index
        self.remove, self.reverse = self._items.remove, self._items.reverse
        self.extend(iterable)

    def append(self, item):
        self._items.append(item)
        if self.maxlen is not None and len(self._items) > self.maxlen:
            self._items.pop(0)

    def appendleft(self, item):
        self._items.insert(0, item)
        if self.maxlen is not None and len(self._items) > self.maxlen:
            self._items.pop()

    def extend(self, items):
        for one in list(items):
            self.append(one)

    def extendleft(self, items):
        for one in list(items):
            self.appendleft(one)

    def _taken(self, at):
        if not self._items:
            raise IndexError("pop from an empty deque")
        return self._items.pop(at)

    def pop(self):
        return self._taken(-1)

    def popleft(self):
        return self._taken(0)

    def rotate(self, n=1):
        at = -n % (len(self._items) or 1)
        self._items[:] = self._items[at:] + self._items[:at]

    def copy(self):
        return deque(self._items, self.maxlen)

    def __len__(self):
        return len(self._items)

    def __iter__(self):
        return iter(self._items)

    def __getitem__(self, at):
        return self._items[at]

    def __setitem__(self, at, item):
        self._items[at] = item

    def __eq__(self, other):
        return isinstance(other, deque) and self._items == other._items

    def __repr__(self):
        return "deque(%r%s)" % (self._items, "" if self.maxlen is None else ", maxlen=%d" % self.maxlen)


class defaultdict(dict):
    def __init__(self, default_factory=None, given=(), **named):
        super().__init__(_dict_of(given, **named))
        self.default_factory = default_factory

    def __getitem__(self, key):
        if key not in self:
            if self.default_factory is None:
                raise KeyError(key)
            self[key] = self.default_factory()
        return self.get(key)

    def copy(self):
        return defaultdict(self.default_factory, self)

    def __repr__(self):
        return "defaultdict(%r, %r)" % (self.default_factory, dict(self.items()))

    __str__ = __repr__


class Counter(dict):
    def __init__(self, items=(), **named):
        super().__init__()
        self.update(items, **named)

    def __getitem__(self, name):
        return self.get(name, 0)

    def update(self, items=(), **named):
        for part in (items, named):
            for one in part:
                self[one] += part[one] if isinstance(part, dict) else 1

    def most_common(self, n=None):
        return sorted(self.items(), key=lambda one: -one[1])[:n]

    def total(self):
        return sum(self.values())

    def __add__(self, other):
        both = Counter(self)
        both.update(other)
        return Counter({name: count for name, count in both.items() if count > 0})

    def __repr__(self):
        return "Counter(%s)" % (dict(self.most_common()) or "")

    __str__ = __repr__
