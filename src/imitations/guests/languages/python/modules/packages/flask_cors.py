"""The `flask_cors` package. It sends the allowed origin, but not the allowed methods or headers."""
import re

from flask import request


def _fits(text, pattern):
    if pattern == "*":
        return True
    return re.match(pattern, text) if any(sign in pattern for sign in "*\\[?$^(") else text.lower() == pattern.lower()


def _listed(value):
    return [value] if isinstance(value, str) else list(value)


class CORS:
    def __init__(self, app=None, **options):
        self.options = options
        if app is not None:
            self.init_app(app)

    def init_app(self, app, **options):
        self.options.update(options)
        app.after_request(self._allowed)

    def _allowed(self, response):
        resources = self.options.get("resources", "*")
        paths = [one for one in sorted(_listed(resources), key=len, reverse=True) if _fits(request.path, one)]
        if not paths:
            return response
        options = dict(self.options, **(resources[paths[0]] if isinstance(resources, dict) else {}))
        origin, has_logins = request.headers.get("origin"), options.get("supports_credentials")
        if any(_fits(origin or "", one) for one in _listed(options.get("origins", "*"))) and (origin or not has_logins):
            response.headers["Access-Control-Allow-Origin"] = origin or "*"
            if has_logins:
                response.headers["Access-Control-Allow-Credentials"] = "true"
        return response
