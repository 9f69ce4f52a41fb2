"""Additional functions of `os.path`, which transform paths and test file types."""
import os

from _site import ask


def isdir(path):
    return (ask("stat", str(path)) or {}).get("mode", 0) & 0x4000 > 0


def isfile(path):
    return (ask("stat", str(path)) or {}).get("mode", 0) & 0x8000 > 0


def normpath(path):
    root, parts = "/" * str(path).startswith("/"), []
    for part in str(path).split("/"):
        if part == ".." and parts and parts[-1] != "..":
            parts.pop()
        elif part not in ("", ".") and not (root and part == ".."):
            parts.append(part)
    return root + "/".join(parts) or "."


def abspath(path):
    return normpath(os.path.join(os.getcwd(), path))


realpath = abspath


def basename(path):
    return str(path).rpartition("/")[2]


def split(path):
    return dirname(path), basename(path)


def dirname(path):
    head = str(path)[: str(path).rfind("/") + 1]
    return head.rstrip("/") or head


def relpath(path, start="."):
    own, other = [[part for part in abspath(one).split("/") if part] for one in (path, start)]
    while own and own[:1] == other[:1]:
        own, other = own[1:], other[1:]
    return "/".join([".."] * len(other) + own) or "."


def expanduser(path):
    first, slash, rest = str(path).partition("/")
    return os.getenv("HOME", "/root").rstrip("/") + slash + rest or "/" if first == "~" else str(path)


def expandvars(path):
    from string import Template

    return Template(str(path)).safe_substitute(os.environ)
