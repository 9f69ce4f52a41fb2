"""The `prometheus_flask_exporter` package: a Flask application's metrics page, with request metrics."""
import os
import time

from _stand_in import Partial, lacking, lacking_in
from flask import Response, request
from prometheus_client import _PLAIN, REGISTRY, Counter, Gauge, Histogram, _Around, generate_latest


class PrometheusMetrics(Partial):
    # The `prometheus_client` prefix marks calls to this object's stand-ins as harmless metrics calls.
    _title = "prometheus_client.flask"

    def __init__(self, app=None, path="/metrics", registry=None, buckets=None, group_by="path", **options):
        self.registry, self._path, self._buckets, self._start = registry or REGISTRY, path, buckets, None
        if options or group_by != "path":
            lacking(self._title)
        if app is not None:
            self.init_app(app)

    @classmethod
    def for_app_factory(cls, **options):
        return cls(**options)

    def info(self, name, description, labelnames=(), labelvalues=(), **labels):
        gauge = Gauge(name, description, labelnames or list(labels), registry=self.registry)
        gauge = gauge.labels(*(labelvalues or labels.values())) if labelnames or labels else gauge
        gauge.set(1)
        return gauge

    def do_not_track(self):
        return _Around(lambda: setattr(self, "_start", None), lambda _: None)

    def init_app(self, app):
        self.info("flask_exporter_info", "Information about the Prometheus Flask exporter", version="0.23.2")
        made = lambda kind, name, words, *more: kind(
            "flask_http_request" + name, words, ("method", "status") + more, registry=self.registry, buckets=self._buckets
        )
        durations = made(Histogram, "_duration_seconds", "Flask HTTP request duration in seconds", "path")
        requests = made(Counter, "_total", "Total number of HTTP requests")
        failures = made(Counter, "_exceptions_total", "Total number of HTTP requests which resulted in an exception")

        def count(response):
            if self._start is not None:
                durations.labels(request.method, response.status_code, request.path).observe(time.monotonic() - self._start)
                for counter in [requests] + [failures] * request.has_failed:
                    counter.labels(request.method, response.status_code).inc()
            return response

        def prometheus_metrics():
            # The real package has no metrics page under Flask's reloader.
            if app.debug and not os.environ.get("DEBUG_METRICS"):
                lacking(self._title)
            return Response(generate_latest(self.registry), content_type=_PLAIN)

        app.before_request(lambda: setattr(self, "_start", time.monotonic()))
        app.after_request(count)
        if self._path:
            app.route(self._path)(self.do_not_track()(prometheus_metrics))


__getattr__ = lacking_in("prometheus_flask_exporter")
