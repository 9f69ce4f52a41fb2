"""The `flask_restful` package: classes whose methods are Flask views that return JSON."""
import json

import flask
from _program import driven
from _site import ask, traceback_of
from _stand_in import _unknown, lacking
from _web import BadRequestKeyError, HTTPException, errors_by_code
from flask import request


def abort(http_status_code, **data):
    try:
        flask.abort(http_status_code)
    except HTTPException as error:
        error.data = data
        raise


def marshal_with(*fields, **options):
    """Makes the decorated method raise `Unknown`, because marshalling isn't simulated and the raw result would be
    wrong.
    """
    return lambda method: _unknown


class Resource:
    decorators = method_decorators = ()


def _answer(value, *rest):
    if isinstance(value, flask.Response):
        return value
    text = json.dumps(value, indent=4 if flask.current_app.debug else None) + "\n"
    return flask.make_response((flask.Response(text, mimetype="application/json"),) + rest)


class Api:
    def __init__(self, app=None, prefix="", **options):
        self.app, self.prefix, self.left = app, prefix, []
        # Options such as `errors` change the responses, and aren't simulated.
        self.is_plain = not any(options.values())

    def __getattr__(self, name):
        self.is_plain = False
        return lacking("flask_restful." + name)

    def init_app(self, app):
        self.app = app
        while self.left:
            self.left.pop(0)()

    def resource(self, *urls, **options):
        return lambda kind: self.add_resource(kind, *urls, **options) or kind

    def add_resource(self, resource, *urls, endpoint=None, resource_class_args=(), resource_class_kwargs=None, methods=None, **options):
        def view(**values):
            make = lambda: resource(*resource_class_args, **(resource_class_kwargs or {}))
            return self._handled(lambda: self._called(make, methods, values))

        methods = methods or [name.upper() for name in ("get", "post", "put", "patch", "delete") if hasattr(resource, name)]
        name = endpoint or (resource.__name__.lower() if isinstance(resource, type) else "resource")
        self.left.append(lambda: [self.app.add_url_rule(self.prefix + url, name, view, list(methods) + ["*"], **options) for url in urls])
        if self.app is not None:
            self.init_app(self.app)

    def _called(self, make, methods, values):
        method = "GET" if request.method == "HEAD" else request.method
        if method not in methods:
            abort(405)
        own = make()
        if own.decorators or own.method_decorators or not self.is_plain:
            ask("doubts")
        value = driven(getattr(own, method.lower())(**values))
        return _answer(*value) if isinstance(value, tuple) else _answer(value)

    def _handled(self, work):
        try:
            return work()
        except HTTPException as error:
            return _answer(getattr(error, "data", None) or {"message": error.description}, error.code)
        except BadRequestKeyError:
            return _answer({"message": errors_by_code[400]().description}, 400)
        except Exception as error:
            if flask.current_app.debug or flask.current_app.config.get("PROPAGATE_EXCEPTIONS"):
                raise
            ask("page fails", traceback_of(error))
            return _answer({"message": "Internal Server Error"}, 500)
