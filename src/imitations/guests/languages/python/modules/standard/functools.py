"""MicroPython's `functools` module, plus the caching decorators."""
from _library import frozen_names

globals().update(frozen_names(__name__))
from _site import wraps  # noqa: E402


class cache:
    def __init__(self, work):
        self._work, self._known = work, {}
        self.__name__ = getattr(work, "__name__", "")
        self.cache_clear = self._known.clear

    def __call__(self, *given, **named):
        key = (given, tuple(sorted(named.items())))
        if key not in self._known:
            self._known[key] = self._work(*given, **named)
        return self._known[key]

    def __get__(self, owner, kind):
        return self if owner is None else lambda *given, **named: self(owner, *given, **named)


def lru_cache(maxsize=128, typed=False):
    return cache(maxsize) if callable(maxsize) else cache


class cached_property:
    def __init__(self, work):
        self._work = work

    def __get__(self, owner, kind):
        if owner is None:
            return self
        value = self._work(owner)
        setattr(owner, self._work.__name__, value)
        return value
