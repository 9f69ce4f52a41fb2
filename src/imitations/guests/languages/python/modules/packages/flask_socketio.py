"""Serves the pages of a Flask application. No client can connect to a socket, so events reach none."""
import time

from _program import serving, waits
from _stand_in import StandIn, stand_ins_for


class SocketIO:
    def __init__(self, app=None, **options):
        # Its own pages are unknown.
        self._rest = StandIn("flask_socketio")
        self.run, self.sleep = waits(self._run), time.sleep

    def __getattr__(self, name):
        return getattr(self._rest, name)

    def emit(self, *event, **options):
        pass

    def _run(self, app, host=None, port=None, debug=None, **options):
        """The first lines of its log depend on the server that is installed, so they are left out."""
        app.debug = bool(debug or app.debug)
        yield from serving(port or 5000, app.answer, host or "127.0.0.1")


__getattr__ = stand_ins_for(__name__)
