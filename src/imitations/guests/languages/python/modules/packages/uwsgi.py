"""Imitates the uWSGI server and its startup log."""
import time

from _site import ask, serve


def serving(loading, host, port):
    ask("binds", [int(port), host])
    app = yield from loading
    lines = [
        "*** Starting uWSGI 2.0.30 (64bit) on [%s] ***" % time.strftime("%a %b %d %H:%M:%S %Y"),
        "uWSGI http bound on %s:%d fd 4" % (host, port),
        "spawned uWSGI worker 1 (and the only) (pid: 1, cores: 1)",
    ]
    ask("print", [2, "\n".join(lines) + "\n"])
    serve(port, app.answer, host, True)
