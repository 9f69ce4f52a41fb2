"""Lets pages of other sites ask a Flask application. With options it would name some of them, which isn't simulated."""
from _stand_in import StandIn
from flask import request


def _allowed(response):
    response.headers["access-control-allow-origin"] = request.headers.get("origin", "*")
    return response


def CORS(app=None, **options):
    if app is None or options:
        return StandIn("flask_cors.CORS")()
    app.after_request(_allowed)
