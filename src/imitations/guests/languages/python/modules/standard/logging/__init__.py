"""Python's `logging` module."""
import os
import sys
import time

from _site import ask

CRITICAL, ERROR, WARNING, INFO, DEBUG, NOTSET = 50, 40, 30, 20, 10, 0
WARN, FATAL = WARNING, CRITICAL
_names = {50: "CRITICAL", 40: "ERROR", 30: "WARNING", 20: "INFO", 10: "DEBUG"}
_loggers = {}
_disabled = NOTSET
_start, _program = time.time(), ask("program")
_file = _program.get("file") or "%s/%s.py" % (_program["folder"], _program["module"].replace(".", "/"))


class LogRecord:
    """A log record. Unlike the real one, it has no true source location and no exception info."""

    def __init__(self, name, level, message, values, extra):
        self.name, self.levelno, self.levelname, self.msg = name, level, getLevelName(level), message
        self.args = values[0] if len(values) == 1 and isinstance(values[0], dict) else values
        self.created = time.time()
        self.msecs = self.created % 1 * 1000
        self.exc_info = self.exc_text = self.stack_info = None
        self.pathname, self.filename, self.funcName, self.lineno = _file, _file.split("/")[-1], "<module>", 1
        self.module, self.relativeCreated = self.filename.split(".")[0], (self.created - _start) * 1000
        self.process, self.processName, self.thread = os.getpid(), "MainProcess", 1
        self.threadName = sys.modules["threading"].current_thread().name if "threading" in sys.modules else "MainThread"
        for key in extra or ():
            setattr(self, key, extra[key])

    def getMessage(self):
        return str(self.msg) % self.args if self.args else str(self.msg)


class Formatter:
    fmt, datefmt, style = "%(message)s", None, "%"

    def __init__(self, fmt=None, datefmt=None, style="%"):
        self.fmt = fmt or "%(message)s"
        self.datefmt = datefmt
        self.style = style

    def formatTime(self, record, datefmt=None):
        text = time.strftime(datefmt or "%Y-%m-%d %H:%M:%S", time.localtime(int(record.created)))
        return text if datefmt else text + ",%03d" % int(record.msecs)

    def format(self, record):
        record.message, record.asctime = record.getMessage(), self.formatTime(record, self.datefmt)
        return self.fmt.format(**record.__dict__) if self.style == "{" else self.fmt % record.__dict__


class Filter:
    def __init__(self, name=""):
        self.name = name

    def filter(self, record):
        return not self.name or (record.name + ".").startswith(self.name + ".")


class _Filtering:
    level = NOTSET
    filters = ()

    def setLevel(self, level):
        self.level = _number(level)

    def addFilter(self, one):
        self.filters += (one,)

    def filter(self, record):
        return all(getattr(one, "filter", one)(record) for one in self.filters)


class Handler(_Filtering):
    formatter = None

    def __init__(self, level=NOTSET):
        self.setLevel(level)

    def setFormatter(self, formatter):
        self.formatter = formatter

    def format(self, record):
        return (self.formatter or Formatter()).format(record)

    def emit(self, record):
        pass

    def flush(self):
        pass

    close = flush


NullHandler = Handler


class StreamHandler(Handler):
    def __init__(self, stream=None):
        self.stream = stream

    def emit(self, record):
        (self.stream or sys.stderr).write(self.format(record) + "\n")
        (self.stream or sys.stderr).flush()


class FileHandler(StreamHandler):
    def __init__(self, filename, mode="a", *rest, **options):
        self.path = filename

    def emit(self, record):
        with open(self.path, "a") as file:
            file.write(self.format(record) + "\n")


def _number(level):
    return {name: number for number, name in _names.items()}.get(level.upper(), 0) if isinstance(level, str) else level


class Logger(_Filtering):
    disabled = False

    def __init__(self, name):
        self.name = name
        self.handlers = []
        self.propagate = True

    def _line(self):
        """Returns this logger and its ancestors."""
        parts = self.name.split(".")
        names = [".".join(parts[:size]) for size in range(len(parts) - 1, 0, -1)]
        return [self] + [_loggers[one] for one in names if one in _loggers] + [root] * (self is not root)

    def _handlers(self):
        found = []
        for one in self._line():
            found += one.handlers
            if not one.propagate:
                break
        return found

    def getChild(self, suffix):
        return getLogger(suffix if self is root else self.name + "." + suffix)

    def addHandler(self, handler):
        if not any(one is handler for one in self.handlers):
            self.handlers.append(handler)

    def removeHandler(self, handler):
        self.handlers[:] = [one for one in self.handlers if one is not handler]

    def hasHandlers(self):
        return bool(self._handlers())

    def getEffectiveLevel(self):
        return ([one.level for one in self._line() if one.level] + [NOTSET])[0]

    def isEnabledFor(self, level):
        return not self.disabled and level > _disabled and level >= self.getEffectiveLevel()

    def log(self, level, msg, *values, extra=None, **options):
        if not self.isEnabledFor(level):
            return
        record = LogRecord(self.name, level, msg, values, extra)
        for handler in (self._handlers() or [StreamHandler()] * (level >= WARNING)) if self.filter(record) else ():
            # Skips handlers and formatters from unsimulated packages, which are stand-ins.
            is_known = isinstance(handler, Handler) and (handler.formatter is None or isinstance(handler.formatter, Formatter))
            if is_known and level >= handler.level and handler.filter(record):
                try:
                    handler.emit(record)
                except (KeyError, TypeError) as error:
                    sys.stderr.write("--- Logging error ---\n%s: %s\n" % (type(error).__name__, error))

    def debug(self, msg, *values, **options):
        self.log(DEBUG, msg, *values, **options)

    def info(self, msg, *values, **options):
        self.log(INFO, msg, *values, **options)

    def warning(self, msg, *values, **options):
        self.log(WARNING, msg, *values, **options)

    def error(self, msg, *values, **options):
        self.log(ERROR, msg, *values, **options)

    def critical(self, msg, *values, **options):
        self.log(CRITICAL, msg, *values, **options)

    warn = warning
    exception = error
    fatal = critical


root = Logger("root")
root.level = WARNING


def disable(level=CRITICAL):
    global _disabled
    _disabled = level


def getLevelName(level):
    return _number(level) if isinstance(level, str) else _names.get(level, "Level %s" % level)


def handler_with(*form):
    handler = StreamHandler()
    handler.setFormatter(Formatter(*form))
    return handler


def getLogger(name=None):
    if not name or name == "root":
        return root
    if name not in _loggers:
        _loggers[name] = Logger(name)
        # Sets up the server's own logger, such as `gunicorn.error`, whose handlers applications often reuse.
        if name == "%s.error" % _program.get("server"):
            form = "%(levelname)s:     %(message)s" if name[0] == "u" else "[%(asctime)s] [%(process)d] [%(levelname)s] %(message)s"
            _loggers[name].level, _loggers[name].propagate = INFO, False
            _loggers[name].addHandler(handler_with(form, "%Y-%m-%d %H:%M:%S %z"))
    return _loggers[name]


def basicConfig(level=None, format=None, datefmt=None, stream=None, handlers=None, filename=None, force=False, style="%", **options):
    if root.handlers and not force:
        return
    formatter = Formatter(format or "%(levelname)s:%(name)s:%(message)s", datefmt, style)
    root.handlers = list(handlers or [FileHandler(filename) if filename else StreamHandler(stream)])
    for handler in root.handlers:
        if handler.formatter is None:
            handler.setFormatter(formatter)
    if level is not None:
        root.setLevel(level)


def _of_root(name):
    def call(*values, **named):
        if not root.handlers:
            basicConfig()
        getattr(root, name)(*values, **named)

    return call


debug, info, warning, error, critical, log = [_of_root(one) for one in ("debug", "info", "warning", "error", "critical", "log")]
warn, exception, fatal = warning, error, critical
