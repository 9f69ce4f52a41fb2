"""Stand-ins for packages that aren't simulated. They let a server start, and say when an answer depends on them."""
import builtins
import sys

import _site
from _site import Unknown, _turn, ask

# Words in the names of decorators that answer some requests themselves.
_guards = ("auth", "jwt", "login", "permission", "required")
# Calls that only tell of the program's work or tidy up after it, and packages that have no others.
_tells = "bind close critical debug dec error exception inc info labels log observe remove warn warning".split()
_watchers = "ddtrace loguru opentelemetry prometheus_client sentry_sdk statsd structlog".split()
is_used = False
is_installed = False
# The program uses a package of which only a part is simulated.
is_partial = False
# Names of the stand-ins that were made.
lacked = set()


def doubted(value):
    """A value that the program gets in place of an unknown one. Until it serves or gets a request, it prints nothing more."""
    _site.is_doubtful = True
    ask("doubts")
    return value


def _unknown(*values, **named):
    raise Unknown()


class StandIn:
    _size = 0

    def __init__(self, name, *parts):
        """A class that is made from a stand-in becomes one, and gives its `parts`."""
        global is_used
        is_used = is_used or ask("lacks", name)
        self._name = name
        if name not in lacked:
            ask("uses", name)
        lacked.add(name)

    def __getattr__(self, name):
        if name.endswith("Error") or name.endswith("Exception"):
            return type(name, (Exception,), {})
        # The simulation's own modules ask for these to tell what a value is.
        if name in ("answer", "send"):
            raise AttributeError(name)
        return StandIn(self._name + "." + name)

    def __call__(self, *values, **named):
        # A loop that would wait in a package ends soon.
        _turn(50)
        parts = self._name.split(".")
        if parts[-1] not in _tells and parts[0] not in _watchers:
            # The real call may fail, as a query does while its database is down.
            ask("doubts")
        if len(values) != 1 or type(values[0]).__name__ not in ("function", "closure", "generator"):
            return self
        return _unknown if any(word in self._name.lower() for word in _guards) else values[0]

    def __iter__(self):
        """`await` gets the stand-in, and a loop no item."""
        yield from doubted([StandIn(self._name) for _ in range(self._size)])
        return self

    def __bool__(self):
        return doubted(True)

    def __len__(self):
        return doubted(0)

    def __repr__(self):
        """It is JSON as well."""
        return doubted('"?"')

    def __exit__(self, *rest):
        pass

    def _same(self, *rest):
        return self

    async def __aenter__(self, *rest):
        return self

    async def __aexit__(self, *rest):
        pass

    __enter__ = __getitem__ = __setitem__ = __eq__ = __ne__ = __lt__ = __le__ = __gt__ = __ge__ = __add__ = __sub__ = __mul__ = __or__ = _same
    __radd__ = __rsub__ = __rmul__ = __truediv__ = __rtruediv__ = __floordiv__ = __mod__ = __pow__ = __and__ = __neg__ = __abs__ = _same
    __int__ = __len__

    def __float__(self):
        return doubted(0.0)


class _Unpacked:
    """Programs have `a, b = _Unpacked(2) | work()` in place of `a, b = work()`."""

    def __init__(self, size):
        self.size = size

    def __or__(self, value):
        if type(value) is StandIn:
            value = StandIn(value._name)
            value._size = self.size
        return value


builtins._Unpacked = _Unpacked
builtins._figure = lambda value: doubted(0.0) if type(value) is StandIn else float(value) if type(value).__name__ == "Decimal" else value


def lacking(name):
    """A stand-in for a part of a package. Only servers go on with one."""
    if not is_installed:
        raise Unknown("it needs a part of %s that isn't simulated" % name.split(".")[0])
    return StandIn(name)


def _member(owner, name):
    if name == "__path__":
        raise ImportError("a module of %s isn't simulated" % owner)
    if name.startswith("__") or name in ("answer", "send"):
        raise AttributeError(name)
    is_error = name.endswith("Error") or name.endswith("Exception")
    return type(name, (Exception,), {}) if is_error else lacking(owner + "." + name)


def stand_ins_for(module):
    """The `__getattr__` of a module that has only some of the real one's names."""
    return lambda name: _member(module, name)


def lacking_in(module):
    """As `stand_ins_for`, for a module that may also be the cause of a program's errors."""
    global is_partial
    is_partial = True
    return stand_ins_for(module)


class Partial:
    """An object that has only some of the real one's names."""

    _title = "object"

    def __getattr__(self, name):
        return _member(self._title, name)


def install():
    """Gives the program stand-ins for the modules, and the names in modules, that the simulation lacks."""
    global is_installed
    is_installed = True
    usual = builtins.__import__
    is_own = lambda scope: (scope or {}).get("__file__", "").startswith("/") and not scope["__file__"].startswith("/usr/local/lib/python3/")

    def imported(name, scope=None, inner=None, names=(), level=0):
        if level or names is True or not is_own(scope):
            return usual(name, scope, inner, names, level)
        try:
            module = usual(name, scope, inner, names, level)
        except ImportError:
            first, _, rest = name.partition(".")
            if names or first not in sys.modules:
                return StandIn(name)
            module, names = sys.modules[first], [rest.split(".")[0]]
        for one in names or ():
            if one != "*" and not hasattr(module, one) and not is_own(module.__dict__):
                try:
                    usual(name + "." + one)
                except ImportError:
                    setattr(module, one, StandIn(name + "." + one))
        return module

    builtins.__import__ = imported
