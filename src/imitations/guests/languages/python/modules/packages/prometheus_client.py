"""The `prometheus_client` package. It omits the metrics of the process and of Python's memory."""
import sys
import time

import _site
from _site import ask
from _stand_in import Partial, StandIn, lacked, lacking, lacking_in

CONTENT_TYPE_LATEST = "text/plain; version=1.0.0; charset=utf-8"
_PLAIN = "text/plain; version=0.0.4; charset=utf-8"
_INFINITE = float("inf")


def _number(value):
    """Formats a number as Go does."""
    text = repr(float(value))
    point = text.find(".")
    if value > 0 and point > 6:
        return (text[0] + "." + text[1:point] + text[point + 1 :]).rstrip("0.") + "e+%02d" % (point - 1)
    return {"inf": "+Inf", "-inf": "-Inf", "nan": "NaN"}.get(text, text)


def _escaped(text):
    return text.replace("\\", "\\\\").replace("\n", "\\n")


def _line(name, labels, value):
    pairs = ",".join(['%s="%s"' % (key, _escaped(labels[key]).replace('"', '\\"')) for key in sorted(labels)])
    return "%s%s %s\n" % (name, pairs and "{" + pairs + "}", _number(value))


def _taken(value):
    """Returns a metric's value. If it is a stand-in, returns 0 and marks the metrics page as unknown."""
    if isinstance(value, StandIn):
        lacked.add("prometheus_client.value")
        return 0
    return value


class CollectorRegistry(Partial):
    _title = "prometheus_client.registry"

    def __init__(self, **options):
        self._metrics = []

    def register(self, metric):
        self._metrics.append(metric)

    def _text(self):
        return "".join([one._text() if isinstance(one, _Metric) else str(lacking(self._title)) for one in self._metrics])


REGISTRY = CollectorRegistry()


class _Around:
    """Calls `begin` before a `with` block or function, and `end` after it with the result of `begin`."""

    def __init__(self, begin, end):
        self.begin, self.end = begin, end

    def __enter__(self):
        self.first = self.begin()
        return self

    def __exit__(self, *error):
        self.end(self.first)

    def __call__(self, work):
        return _Wrapped(self, work)


class _Wrapped:
    """A wrapper that has a function's name and types, which MicroPython can't copy to another function."""

    def __init__(self, around, work):
        self.around, self.work, self.__name__ = around, work, getattr(work, "__name__", "")
        _typed(_site.types_of(work))(self)

    def __get__(self, owner, kind):
        return lambda *values, **named: self(owner, *values, **named)

    def __call__(self, *values, **named):
        with _Around(self.around.begin, self.around.end):
            return self.work(*values, **named)


def _timer(take):
    return _Around(time.monotonic, lambda start: take(time.monotonic() - start))


class _Metric(Partial):
    _title = "prometheus_client.metric"
    _suffix = ""
    DEFAULT_BUCKETS = (0.005, 0.01, 0.025, 0.05, 0.075, 0.1, 0.25, 0.5, 0.75, 1, 2.5, 5, 7.5, 10, _INFINITE)

    def __init__(self, name, documentation="", labelnames=(), namespace="", subsystem="", unit="", registry=REGISTRY, buckets=None, **options):
        name = "_".join([str(one) for one in (namespace, subsystem, name) if one])
        name = name[:-6] if self._kind == "counter" and name.endswith("_total") else name
        self._full = name + "_" + unit if unit and not name.endswith("_" + unit) else name
        self._help, self._names, self._children = _escaped(str(documentation)), tuple(labelnames), {}
        self._buckets = {float(one): 0 for one in list(buckets or self.DEFAULT_BUCKETS) + [_INFINITE]}
        self._sum, self._created, self._read = 0, time.time(), None
        if registry is not None:
            registry.register(self)

    def labels(self, *values, **named):
        key = tuple(str(_taken(one)) for one in values or [named[name] for name in self._names])
        if len(key) != len(self._names):
            raise ValueError("Incorrect label count")
        if key not in self._children:
            self._children[key] = type(self)(self._full, registry=None, buckets=list(self._buckets))
        return self._children[key]

    def _samples(self):
        return [(self._suffix, {}, self._read() if self._read else self._sum)]

    def _text(self):
        head = lambda name, kind: "# HELP %s %s\n# TYPE %s %s\n" % (name, self._help, name, kind)
        series = [(dict(zip(self._names, key)), one) for key, one in self._children.items()] if self._names else [({}, self)]
        lines = [head(self._full + self._suffix, self._kind)]
        for labels, one in series:
            lines += [_line(self._full + suffix, dict(labels, **more), _taken(value)) for suffix, more, value in one._samples()]
        if series and self._kind != "gauge":
            lines.append(head(self._full + "_created", "gauge"))
            lines += [_line(self._full + "_created", labels, one._created) for labels, one in series]
        return "".join(lines)


class Counter(_Metric):
    _kind, _suffix = "counter", "_total"

    def inc(self, amount=1, **options):
        self._sum += _taken(amount)


class Gauge(Counter):
    _kind, _suffix = "gauge", ""

    def set(self, value):
        self._sum = float(_taken(value))

    def set_function(self, read):
        self._read = read

    dec = lambda self, amount=1: self.inc(-_taken(amount))
    set_to_current_time = lambda self: self.set(time.time())
    track_inprogress = lambda self: _Around(self.inc, lambda _: self.dec())
    time = lambda self: _timer(self.set)


class Info(Gauge):
    _suffix = "_info"
    _told = {}

    def info(self, values):
        self._told = {name: str(_taken(value)) for name, value in values.items()}

    _samples = lambda self: [("_info", self._told, 1)]


class Summary(_Metric):
    _kind = "summary"

    def observe(self, amount, **options):
        self._sum += _taken(amount)
        for bound in self._buckets:
            self._buckets[bound] += _taken(amount) <= bound

    time = lambda self: _timer(self.observe)
    _samples = lambda self: [("_count", {}, self._buckets[_INFINITE]), ("_sum", {}, self._sum)]


class Histogram(Summary):
    _kind = "histogram"
    _samples = lambda self: [("_bucket", {"le": _number(bound)}, count) for bound, count in self._buckets.items()] + Summary._samples(self)


def generate_latest(registry=REGISTRY):
    text = str(registry._text())
    # The metrics page is unknown if unsimulated middleware, teardown functions or metrics might have changed the
    # counts.
    if any(word in name for name in lacked for word in ("prometheus", "middleware", "teardown")):
        lacking("prometheus_client")
        ask("doubts")
    return text.encode()


def start_http_server(port, addr="0.0.0.0", registry=REGISTRY, **options):
    _site.beside[int(port)] = lambda given: (200, {"content-type": _PLAIN}, generate_latest(registry).decode())
    ask("side port", [int(port), addr])
    return Partial(), Partial()


_version = dict(zip(("major", "minor", "patchlevel"), sys.version_info), implementation="CPython", version=sys.version.split()[0])
Info("python", "Python platform information").info(_version)
__getattr__ = lacking_in("prometheus_client")
