"""Python's `warnings` module. Warnings have no source location, and filters match only by category."""
import builtins
import sys

for _name in ("", "User", "Deprecation", "Future", "Runtime"):
    setattr(builtins, _name + "Warning", type(_name + "Warning", (Warning if _name else Exception,), {}))
_filters = []


def simplefilter(action, category=Warning, **options):
    _filters.insert(0, (action, category))


def filterwarnings(action, message="", category=Warning, **options):
    simplefilter(action, category)


def warn(message, category=UserWarning, stacklevel=1):
    action = ([one for one, kind in _filters if isinstance(kind, type) and issubclass(category, kind)] + [""])[0]
    if action == "error":
        raise category(message)
    if action != "ignore":
        sys.stderr.write("%s: %s\n" % (category.__name__, message))
