"""Python's `logging.handlers` module. Rotating handlers never rotate, so the file just grows."""
from logging import FileHandler, Handler


class RotatingFileHandler(FileHandler):
    def __init__(self, filename, *values, **options):
        super().__init__(filename)


TimedRotatingFileHandler = WatchedFileHandler = RotatingFileHandler


class SocketHandler(Handler):
    """A network log handler that discards its records."""

    def __init__(self, *values, **options):
        pass


DatagramHandler = SysLogHandler = SocketHandler
