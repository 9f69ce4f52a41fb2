"""The less common functions of `os`."""
import os
from _site import ask, check, write_files

SEEK_SET, SEEK_CUR, SEEK_END = 0, 1, 2
curdir, pardir, pathsep, devnull = ".", "..", ":", "/dev/null"
fspath = str


def fsync(file):
    write_files()


def getloadavg():
    with open("/proc/loadavg") as file:
        return tuple(float(one) for one in file.read().split()[:3])


def chmod(path, mode):
    os.stat(path)
    check(ask("mode", [str(path), mode]), path)


def rename(source, target):
    mode = os.stat(source).st_mode
    if mode & 0x4000:
        raise NotImplementedError("os.rename of a folder")
    if os.path.abspath(source) != os.path.abspath(target):
        write_files()
        check(ask("write", [str(target), ask("read", str(source))]), target)
        ask("mode", [str(target), mode])
        os.remove(source)


replace = rename


class _Entry:
    def __init__(self, folder, name):
        self.name, self.path = name, os.path.join(folder, name)
        self.is_dir = lambda **options: os.path.isdir(self.path)
        self.is_file = lambda **options: os.path.isfile(self.path)
        self.stat = lambda **options: os.stat(self.path)


class scandir(list):
    def __init__(self, path="."):
        super().__init__([_Entry(path, name) for name in os.listdir(path)])

    def __enter__(self):
        return self

    def __exit__(self, *rest):
        pass
