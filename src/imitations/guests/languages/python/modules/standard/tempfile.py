"""Python's `tempfile` module: temporary files and folders."""
import os
import shutil
from random import getrandbits


def gettempdir():
    return "/tmp"


def mkdtemp(suffix="", prefix="tmp", dir="/tmp"):
    path = "%s/%s%08x%s" % (dir, prefix, getrandbits(32), suffix)
    os.makedirs(path)
    return path


def NamedTemporaryFile(mode="w+b", suffix="", prefix="tmp", dir="/tmp", delete=True, **options):
    file = open("%s/%s%08x%s" % (dir, prefix, getrandbits(32), suffix), mode)
    if delete:
        close = file.close
        file.close = lambda: (close(), os.remove(file.name))
    return file


class TemporaryDirectory:
    def __init__(self, **options):
        self.name = mkdtemp(**options)

    def __enter__(self):
        return self.name

    def __exit__(self, *rest):
        shutil.rmtree(self.name)
