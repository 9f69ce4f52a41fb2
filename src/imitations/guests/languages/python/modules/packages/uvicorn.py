"""Imitates the Uvicorn server and its log, both as a command and as `uvicorn.run`."""
import signal
import sys
from http import phrases

from _program import waits
from _site import application_of, ask, serve


def _given(app):
    return (yield from application_of(*app.split(":"))) if isinstance(app, str) else app


run = waits(lambda app, host="127.0.0.1", port=8000, **options: serving(_given(app), host, port, **options))


def serving(loading, host, port, **options):
    app = yield from loading
    if options.get("reload"):
        ask("reloads")

    def said(text):
        ask("print", [2, "INFO:     " + text + "\n"])

    def answer(given):
        status, headers, body = app.answer(given)
        sent = ask("status", status)
        line = "%s:%d - \"%s %s HTTP/1.1\" %d %s" % (given["client"], 40000, given["method"], given["path"], sent, phrases.get(sent, ""))
        ask("access", [1, "INFO:     " + line.rstrip() + "\n"])
        return status, headers, body

    def end(number, frame):
        said("Shutting down\nINFO:     Application shutdown complete.\nINFO:     Finished server process [1]")
        sys.exit(0)

    signal.signal(signal.SIGTERM, end)
    said("Started server process [1]\nINFO:     Waiting for application startup.")
    yield from app.begin()
    said("Application startup complete.\nINFO:     Uvicorn running on http://%s:%d (Press CTRL+C to quit)" % (host, int(port)))
    serve(port, answer, host, True)
