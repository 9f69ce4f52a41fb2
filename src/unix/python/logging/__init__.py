"""Lines that programs write about their work."""
import sys
import time

CRITICAL, ERROR, WARNING, INFO, DEBUG, NOTSET = 50, 40, 30, 20, 10, 0
WARN, FATAL = WARNING, CRITICAL
_names = {50: "CRITICAL", 40: "ERROR", 30: "WARNING", 20: "INFO", 10: "DEBUG"}
_loggers = {}


class Formatter:
    def __init__(self, fmt=None, datefmt=None, style="%"):
        self.fmt = fmt or "%(message)s"
        self.datefmt = datefmt
        self.style = style

    def format(self, record):
        now = time.time()
        moment = time.localtime(int(now))
        usual = time.strftime("%Y-%m-%d %H:%M:%S", moment) + ",%03d" % int(now % 1 * 1000)
        record["asctime"] = time.strftime(self.datefmt, moment) if self.datefmt else usual
        return self.fmt.format(**record) if self.style == "{" else self.fmt % record


class Handler:
    def __init__(self, stream=None):
        self.stream = stream
        self.formatter = Formatter()
        self.level = NOTSET

    def setFormatter(self, formatter):
        self.formatter = formatter

    def setLevel(self, level):
        self.level = _number(level)

    def emit(self, record):
        (self.stream or sys.stderr).write(self.formatter.format(record) + "\n")
        (self.stream or sys.stderr).flush()


StreamHandler = Handler


class FileHandler(Handler):
    def __init__(self, path, mode="a", **options):
        super().__init__()
        self.path = path

    def emit(self, record):
        with open(self.path, "a") as file:
            file.write(self.formatter.format(record) + "\n")


def _number(level):
    return {name: number for number, name in _names.items()}.get(level.upper(), 0) if isinstance(level, str) else level


class Logger:
    def __init__(self, name):
        self.name = name
        self.level = NOTSET
        self.handlers = []
        self.propagate = True

    def setLevel(self, level):
        self.level = _number(level)

    def addHandler(self, handler):
        self.handlers.append(handler)

    def hasHandlers(self):
        return bool(self.handlers or root.handlers)

    def isEnabledFor(self, level):
        return level >= (self.level or root.level)

    def log(self, level, message, *values, exc_info=None, **options):
        if not self.isEnabledFor(level):
            return
        message = str(message)
        if values:
            message = message % (values[0] if len(values) == 1 and isinstance(values[0], dict) else values)
        record = {"levelname": _names.get(level, str(level)), "levelno": level, "name": self.name, "message": message}
        record.update({"process": 1, "threadName": "MainThread", "module": "main", "funcName": "<module>", "filename": "main.py", "lineno": 1, "pathname": "main.py", "thread": 1, "processName": "MainProcess"})
        handlers = self.handlers + (root.handlers if self.propagate and self is not root else [])
        for handler in handlers or [Handler()]:
            if isinstance(handler, Handler) and isinstance(handler.formatter, Formatter) and level >= handler.level:
                handler.emit(record)

    def debug(self, message, *values, **options):
        self.log(DEBUG, message, *values, **options)

    def info(self, message, *values, **options):
        self.log(INFO, message, *values, **options)

    def warning(self, message, *values, **options):
        self.log(WARNING, message, *values, **options)

    def error(self, message, *values, **options):
        self.log(ERROR, message, *values, **options)

    def critical(self, message, *values, **options):
        self.log(CRITICAL, message, *values, **options)

    warn = warning
    exception = error


root = Logger("root")
root.level = WARNING


def getLevelName(level):
    return _number(level) if isinstance(level, str) else _names.get(level, "Level %s" % level)


def getLogger(name=None):
    if not name or name == "root":
        return root
    if name not in _loggers:
        _loggers[name] = Logger(name)
    return _loggers[name]


def basicConfig(level=None, format=None, datefmt=None, stream=None, handlers=None, filename=None, force=False, style="%", **options):
    if root.handlers and not force:
        return
    formatter = Formatter(format or "%(levelname)s:%(name)s:%(message)s", datefmt, style)
    root.handlers = list(handlers or [FileHandler(filename) if filename else Handler(stream)])
    for handler in root.handlers:
        if handler.formatter.fmt == "%(message)s":
            handler.setFormatter(formatter)
    if level is not None:
        root.setLevel(level)


def _of_root(name):
    def call(*values, **named):
        if not root.handlers:
            basicConfig()
        getattr(root, name)(*values, **named)

    return call


debug, info, warning, error, critical = [_of_root(one) for one in ("debug", "info", "warning", "error", "critical")]
warn, exception = warning, error
