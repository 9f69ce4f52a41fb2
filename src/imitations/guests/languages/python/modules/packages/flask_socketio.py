"""The `flask_socketio` package. It serves the Flask application's pages, but no client can open a socket or receive
events.
"""
import time

from _program import serving, waits
from _stand_in import StandIn, stand_ins_for


class SocketIO:
    def __init__(self, app=None, **options):
        # Creating a stand-in records that Socket.IO's own routes aren't simulated.
        self._rest = StandIn("flask_socketio")
        self.run, self.sleep = waits(self._run), time.sleep

    def __getattr__(self, name):
        return getattr(self._rest, name)

    def emit(self, *event, **options):
        pass

    def _run(self, app, host=None, port=None, debug=None, **options):
        """Serves the application. Prints no startup lines, because they depend on which server is installed."""
        app.debug = bool(debug or app.debug)
        yield from serving(port or 5000, app.answer, host or "127.0.0.1")


__getattr__ = stand_ins_for(__name__)
