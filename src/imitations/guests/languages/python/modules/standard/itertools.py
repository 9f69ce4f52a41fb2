"""MicroPython's `itertools` module, plus the functions that it lacks."""
from _library import frozen_names

globals().update(frozen_names(__name__))


class _Chain:
    def __call__(self, *sources):
        return self.from_iterable(sources)

    def from_iterable(self, sources):
        return (one for source in sources for one in source)


chain = _Chain()


def islice(items, *limits):
    start, stop, step = (0, limits[0], 1) if len(limits) == 1 else (limits + (1,))[:3]
    start = start or 0
    for at, one in enumerate(() if stop == 0 else items):
        if at >= start and (at - start) % (step or 1) == 0:
            yield one
        if at + 1 == stop:
            return


def groupby(items, key=lambda one: one):
    group = []
    for one in items:
        name = key(one)
        if group and name != last:
            yield last, iter(group)
            group = []
        last = name
        group.append(one)
    if group:
        yield last, iter(group)


def product(*sources, repeat=1):
    rows = [()]
    for source in [list(one) for one in sources] * repeat:
        rows = [row + (one,) for row in rows for one in source]
    return iter(rows)


def zip_longest(*sources, fillvalue=None):
    lists = [list(one) for one in sources]
    size = max([len(one) for one in lists] + [0])
    return zip(*[one + [fillvalue] * (size - len(one)) for one in lists])


def combinations(items, r):
    items = list(items)
    if r == 0:
        return iter([()])
    return ((one,) + rest for at, one in enumerate(items) for rest in combinations(items[at + 1 :], r - 1))
