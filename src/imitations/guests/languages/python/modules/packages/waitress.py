"""Imitates the Waitress server, which logs nothing."""
from _site import serve as _serve


def serve(app, host="0.0.0.0", port=8080, listen=None, **options):
    if listen:
        host, port = listen.rsplit(":", 1)
    _serve(port, app.answer, host, True)
