"""Python's `signal` module."""
from _site import ask

SIGHUP, SIGINT, SIGQUIT, SIGKILL, SIGUSR1, SIGUSR2, SIGALRM, SIGTERM = 1, 2, 3, 9, 10, 12, 14, 15
SIG_DFL, SIG_IGN = 0, 1
_handlers = {}


def signal(number, handler):
    before = _handlers.get(number, SIG_DFL)
    _handlers[number] = handler
    ask("hears", [one for one in _handlers if _handlers[one] != SIG_DFL])
    return before


def getsignal(number):
    return _handlers.get(number, SIG_DFL)


def heard(number):
    """Runs the program's handler for a signal. By default, SIGINT raises `KeyboardInterrupt`."""
    handler = _handlers.get(number)
    if handler in (None, SIG_DFL) and number == SIGINT:
        raise KeyboardInterrupt()
    if callable(handler):
        value = getattr(handler, "work", handler)(number, None)
        if hasattr(value, "send"):
            yield from value
