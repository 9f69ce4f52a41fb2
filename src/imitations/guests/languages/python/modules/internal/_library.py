"""Adds the parts of the standard library that MicroPython lacks."""
import builtins
import operator
import os
import sys
import types

from _more import os as more_os, os_path
from _site import module_named


def _names_of(module):
    return {name: value for name, value in module.__dict__.items() if name[0] != "_"}


def frozen_names(name):
    """Returns the public names of MicroPython's built-in module, for the simulated module that replaces it."""
    path, ours = sys.path[:], sys.modules.pop(name)
    sys.path.insert(0, ".frozen")
    try:
        return _names_of(__import__(name))
    finally:
        sys.path[:], sys.modules[name] = path, ours


class _Namespace:
    def __init__(self, **values):
        for name, value in values.items():
            setattr(self, name, value)


class _Methods:
    """Handles `x.title()` after it is rewritten to `_text.title(x)`. Values of other types keep their own methods."""

    def __getattr__(self, name):
        def method(value, *values, **named):
            if isinstance(value, (str, bytes, bytearray)) or type(value) is list:
                return getattr(module_named("_more.methods"), name)(value, *values, **named)
            return getattr(value, name)(*values, **named)

        return method


def _dict_of(*given, **named):
    """Replaces `dict()` in programs, because MicroPython's treats instances of dict subclasses as lists of pairs."""
    pairs = lambda one: zip(one.keys(), one) if type(one) is getattr(sys.modules.get("sqlite3"), "Row", None) else one
    return dict(*[one.items() if isinstance(one, dict) else pairs(one) for one in given], **named)


def _sorted(items, key=None, reverse=False, usual=sorted):
    """Sorts stably, which MicroPython's `sorted` doesn't."""
    if key is None:
        return usual(items, reverse=reverse)
    items, way = list(items), -1 if reverse else 1
    try:
        return [items[at * way] for _, at in usual([(key(one), at * way) for at, one in enumerate(items)], reverse=reverse)]
    except TypeError:
        # Falls back to the unstable sort, because tuples can't compare keys that define only `__lt__`.
        return usual(items, key=key, reverse=reverse)


def complete():
    for module, more in ((os, more_os), (os.path, os_path)):
        for name, value in _names_of(more).items():
            setattr(module, name, value)
    operator.itemgetter = lambda *keys: lambda value: tuple(value[key] for key in keys) if len(keys) > 1 else value[keys[0]]
    types.SimpleNamespace = _Namespace
    sys.modules["builtins"] = builtins
    builtins._text = _Methods()
    builtins._dict_of = _dict_of
    builtins.sorted = _sorted
    builtins.format = lambda value, form="": ("{:%s}" % form).format(value)
    builtins.vars = lambda value: value.__dict__
    builtins.ModuleNotFoundError, builtins.RecursionError = ImportError, RuntimeError
    builtins.UnicodeDecodeError = builtins.UnicodeEncodeError = UnicodeError
    for name in ("BrokenPipe", "ConnectionAborted", "ConnectionReset"):
        setattr(builtins, name + "Error", type(name + "Error", (ConnectionError,), {}))
    for name in ("BlockingIO", "Interrupted", "IsADirectory", "NotADirectory"):
        setattr(builtins, name + "Error", type(name + "Error", (OSError,), {}))
