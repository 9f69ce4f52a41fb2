"""Handlers that rotate their files. Here the file grows instead."""
from logging import FileHandler, Handler


class RotatingFileHandler(FileHandler):
    def __init__(self, filename, *values, **options):
        super().__init__(filename)


TimedRotatingFileHandler = WatchedFileHandler = RotatingFileHandler


class SocketHandler(Handler):
    """Its records reach no server."""

    def __init__(self, *values, **options):
        pass


DatagramHandler = SysLogHandler = SocketHandler
