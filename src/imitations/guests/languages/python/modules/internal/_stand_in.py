"""Stand-ins for unsimulated packages. They let a server start, and report when a response depends on them."""
import builtins
import sys

import _site
from _site import Unknown, _turn, ask

# Words in the names of decorators that may answer a request themselves, as for authentication.
_guards = ("auth", "jwt", "login", "permission", "required")
# Logging, metrics and cleanup calls, which don't affect a response, and packages that have only such calls.
_tells = "bind close critical debug dec error exception inc info labels log observe remove warn warning".split()
_watchers = "ddtrace loguru opentelemetry prometheus_client sentry_sdk statsd structlog".split()
is_used = False
is_installed = False
# True if the program uses a package that is only partly simulated.
is_partial = False
# The names of the stand-ins created so far.
lacked = set()


def doubted(value):
    """Returns a made-up value in place of an unknown one. The program's output is then dropped until it serves or gets
    a request.
    """
    _site.is_doubtful = True
    ask("doubts")
    return value


def _unknown(*values, **named):
    raise Unknown()


class StandIn:
    _size = 0

    def __init__(self, name, *parts):
        """Subclassing a stand-in calls this too, with the bases and members in `parts`, so the subclass is a stand-in.
        """
        global is_used
        is_used = is_used or ask("lacks", name)
        self._name = name
        if name not in lacked:
            ask("uses", name)
        lacked.add(name)

    def __getattr__(self, name):
        if name.endswith("Error") or name.endswith("Exception"):
            return type(name, (Exception,), {})
        # A stand-in must not have `answer` or `send`, because the simulation's modules test for them to recognise a
        # value's kind.
        if name in ("answer", "send"):
            raise AttributeError(name)
        return StandIn(self._name + "." + name)

    def __call__(self, *values, **named):
        # Counts each call as 50 loop iterations, so that a loop that would really block in the package soon hits the
        # limit.
        _turn(50)
        parts = self._name.split(".")
        if parts[-1] not in _tells and parts[0] not in _watchers:
            # Marks the outcome as uncertain, because the real call may fail, as a query does while its database is
            # down.
            ask("doubts")
        if len(values) != 1 or type(values[0]).__name__ not in ("function", "closure", "generator"):
            return self
        return _unknown if any(word in self._name.lower() for word in _guards) else values[0]

    def __iter__(self):
        """Makes `await` return the stand-in. A loop over it gets no items."""
        yield from doubted([StandIn(self._name) for _ in range(self._size)])
        return self

    def __bool__(self):
        return doubted(True)

    def __len__(self):
        return doubted(0)

    def __repr__(self):
        """Returns a placeholder that is also valid JSON."""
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
    """Passes the number of targets to a stand-in: `a, b = work()` is rewritten to `a, b = _Unpacked(2) | work()`."""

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
    """Returns a stand-in for a missing part of a package. Raises `Unknown` if the program isn't a server."""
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
    """Returns the `__getattr__` of a partly simulated module, which supplies stand-ins for its missing names."""
    return lambda name: _member(module, name)


def lacking_in(module):
    """Works like `stand_ins_for`, and also records that the module's gaps may cause errors in the program."""
    global is_partial
    is_partial = True
    return stand_ins_for(module)


class Partial:
    """A partly simulated object, whose missing attributes are stand-ins."""

    _title = "object"

    def __getattr__(self, name):
        return _member(self._title, name)


def install():
    """Hooks `import` so that the program gets stand-ins for unsimulated modules and their missing names."""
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
