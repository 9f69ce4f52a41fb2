"""Python's `pwd` module, which reads the users from /etc/passwd."""
from collections import namedtuple

from _site import ask

struct_passwd = namedtuple("struct_passwd", "pw_name pw_passwd pw_uid pw_gid pw_gecos pw_dir pw_shell")


def getpwall():
    rows = [line.split(":") for line in (ask("read", "/etc/passwd") or "").splitlines()]
    return [struct_passwd(*row[:2] + [int(row[2]), int(row[3])] + row[4:]) for row in rows if len(row) == 7]


def getpwuid(uid):
    for one in getpwall():
        if one.pw_uid == uid:
            return one
    raise KeyError("getpwuid(): uid not found: %d" % uid)


def getpwnam(name):
    return {one.pw_name: one for one in getpwall()}[name]
