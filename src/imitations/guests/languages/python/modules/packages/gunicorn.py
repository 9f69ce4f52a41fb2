"""Imitates the Gunicorn server and its startup log."""
import time

from _site import ask, serve


def serving(loading, host, port, workers=1, worker="sync"):
    at = time.strftime("%Y-%m-%d %H:%M:%S +0000")
    lines = ["Starting gunicorn 23.0.0", "Listening at: http://%s:%d (1)" % (host, port), "Using worker: " + worker]
    texts = ["[%s] [1] [INFO] %s\n" % (at, line) for line in lines]
    for pid in range(7, 7 + workers):
        texts.append("[%s] [%d] [INFO] Booting worker with pid: %d\n" % (at, pid, pid))
    ask("print", [2, "".join(texts)])
    ask("binds", [int(port), host])
    app = yield from loading
    if hasattr(app, "begin"):
        yield from app.begin()
    serve(port, app.answer, host, True)
