"""Handlers that rotate their files. Here the file grows instead."""
from logging import FileHandler


class RotatingFileHandler(FileHandler):
    def __init__(self, filename, *values, **options):
        super().__init__(filename)


TimedRotatingFileHandler = WatchedFileHandler = RotatingFileHandler
