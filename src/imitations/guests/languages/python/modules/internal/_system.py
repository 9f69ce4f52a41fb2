"""Gives a program its view of the simulated machine: output streams, files, environment variables and clock."""
from ucollections import namedtuple
import builtins
import datetime
import io
import os
import sys
import time

import _library
import _site
from _site import Reader, ask, check, miss, open_file


class Environ(dict):
    def __getitem__(self, name):
        if name not in self:
            raise KeyError(name)
        return self.get(name)

    def get(self, key, default=None):
        return super().get(key, default)

    def copy(self):
        return dict(self.items())


class Stream:
    """An output stream of the program. Python buffers it unless it goes to a terminal."""

    encoding = "utf-8"

    def __init__(self, number, keeps):
        self.number = number
        self.keeps = keeps
        self.kept = ""
        self.buffer = self

    def write(self, text):
        text = text.decode() if isinstance(text, bytes) else text
        self.kept += "" if _site.is_doubtful else text
        if not self.keeps or len(self.kept) > 8192:
            self.flush()
        return len(text)

    def writelines(self, lines):
        for line in lines:
            self.write(line)

    def flush(self):
        if self.kept:
            ask("print", [self.number, self.kept])
        self.kept = ""

    def isatty(self):
        return ask("program").get("tty", False)

    def fileno(self):
        return self.number

    def reconfigure(self, line_buffering=False, **options):
        self.keeps = self.keeps and not line_buffering


def _print(*values, sep=" ", end="\n", file=None, flush=False):
    file = file or sys.stdout
    file.write((" " if sep is None else sep).join([str(one) for one in values]) + ("\n" if end is None else end))
    if flush and hasattr(file, "flush"):
        file.flush()


def _input(prompt=""):
    sys.stdout.write(str(prompt))
    sys.stdout.flush()
    line = sys.stdin.readline()
    if not line:
        raise EOFError("EOF when reading a line")
    return line.rstrip("\n")


class Version(tuple):
    major = property(lambda self: self[0])
    minor = property(lambda self: self[1])
    micro = property(lambda self: self[2])


class System:
    """Replaces the `sys` module, because MicroPython's doesn't allow replacing its streams."""

    def __init__(self, own, given):
        self.own = own
        self.argv = own.argv
        version = given.get("python", "3.12.3")
        self.version = version + " (main, May 22 2025, 01:18:10) [GCC 12.2.0]"
        self.version_info = Version([int(part) for part in version.split(".")] + ["final", 0])
        self.platform = "linux"
        self.executable = "/usr/local/bin/python3"
        self.prefix = self.base_prefix = "/usr/local"
        self.stdin = Reader(given.get("input") or "")
        self.stdout = self.__stdout__ = Stream(1, given.get("keeps", False))
        self.stderr = self.__stderr__ = Stream(2, False)

    def __getattr__(self, name):
        return getattr(self.own, name)

    def exit(self, status=None):
        raise SystemExit(status)

    def exc_info(self):
        return (None, None, None)


def _ids(user):
    """Returns the numeric user ID and group ID for `user[:group]`."""
    name, _, group = user.partition(":")
    for line in (ask("read", "/etc/passwd") or "").split("\n"):
        fields = line.split(":")
        if len(fields) > 3 and name in (fields[0], fields[2]):
            return int(fields[2]), int(group if group.isdigit() else fields[3])
    return (int(name) if name.isdigit() else 0), (int(group) if group.isdigit() else 0)


def _random(size):
    from random import getrandbits

    return bytes(ask("entropy", size) or [getrandbits(8) for _ in range(size)])


_Stat = namedtuple("stat_result", "st_mode st_ino st_dev st_nlink st_uid st_gid st_size st_atime st_mtime st_ctime")


def _stat(path="."):
    found = ask("stat", str(path))
    if found is None:
        miss(path)
    return _Stat(found["mode"], 0, 0, 1, 0, 0, found["size"], found["time"], found["time"], found["time"])


def _access(path, mode):
    """Returns True if a file exists and permits the access in `mode`. Root may read and write every file."""
    found = ask("stat", str(path))
    if ask("denies", [str(path), mode]):
        return False
    return found is not None and (found["mode"] >> 6 | (0 if os.getuid() else 6)) & mode == mode


def _until(function, end):
    while True:
        value = function()
        if value == end:
            return
        yield value


def _names(path="."):
    _stat(path)
    return ask("list", str(path))


def _folders(path, mode=0, exist_ok=False):
    if not exist_ok and ask("exists", str(path)):
        raise FileExistsError("[Errno 17] File exists: '%s'" % path)
    check(ask("folder", str(path)), path)


def _remove(path):
    _stat(path)
    check(ask("remove", str(path)), path)


def _strptime(text, form):
    """Parses a date like `strptime`, supporting only the common numeric directives."""
    import re

    parts = {"Y": "(\\d{4})", "f": "(\\d{1,6})", "z": "(Z|[+-]\\d\\d:?\\d\\d)"}
    names = re.findall("%(.)", form)
    pattern = re.sub("%(.)", lambda one: parts.get(one.group(1), "(\\d{1,2})"), re.sub("([.+?()])", "\\\\\\1", form))
    found = re.fullmatch(pattern, text)
    if found is None:
        raise ValueError("time data %r does not match format %r" % (text, form))
    given = dict(zip(names, found.groups()))
    values = [int(given.get(name, usual)) for name, usual in (("Y", 1900), ("m", 1), ("d", 1), ("H", 0), ("M", 0), ("S", 0))]
    return datetime.datetime(*values + [int((given.get("f", "0") + "00000")[:6])], tzinfo=_zone(given["z"]) if "z" in given else None)


_plain_strftime = time.strftime
_forms = {"c": "%a %b %e %T %Y", "x": "%m/%d/%y", "D": "%m/%d/%y", "F": "%Y-%m-%d", "X": "%T", "T": "%H:%M:%S", "R": "%H:%M"}


def _strftime(form, moment=None, microseconds=0, offset=datetime.timedelta(0)):
    """Formats a date like `strftime`, including the directives that MicroPython lacks. `offset` is None for a date
    without a time zone.
    """
    import re

    moment = moment or time.localtime()
    minutes = 0 if offset is None else int(offset.total_seconds()) // 60
    zone = "" if offset is None else "%s%02d%02d" % ("-" if minutes < 0 else "+", abs(minutes) // 60, abs(minutes) % 60)
    own = {"e": "%2d" % moment[2], "f": "%06d" % microseconds, "p": "PM" if moment[3] > 11 else "AM", "z": zone, "%": "%"}
    own.update({"I": "%02d" % (moment[3] % 12 or 12), "Z": zone and ("UTC%s:%s" % (zone[:3], zone[3:]) if minutes else "UTC")})

    def written(match):
        letter = match.group(2)
        if letter in _forms:
            return _strftime(_forms[letter], moment)
        text = own[letter] if letter in own else _plain_strftime("%" + letter, moment)
        return text.lstrip("0 ") or "0" if match.group(1) else text

    return re.sub("%(-?)(.)", written, form)


def _shown(moment):
    numbers = list(moment.timetuple()[:6]) + [moment.microsecond]
    size = 7 if numbers[6] else 6 if numbers[5] else 5
    zone = ", tzinfo=" + ("datetime.timezone.utc" if not moment.utcoffset() else repr(moment.tzinfo)) if moment.tzinfo else ""
    return "datetime.datetime(%s%s)" % (repr(numbers[:size])[1:-1], zone)


def _zone(text):
    minutes = 0 if text == "Z" else int(text[1:3]) * 60 + int(text[-2:])
    return datetime.timezone(datetime.timedelta(minutes=-minutes if text[0] == "-" else minutes))


def _join(first, *parts):
    path = str(first)
    for part in map(str, parts):
        path = part if part.startswith("/") or not path else path + "/" * (not path.endswith("/")) + part
    return path


def _splitext(path):
    at = path.rfind(".")
    return (path[:at], path[at:]) if at > path.rfind("/") + 1 else (path, "")


def _walk(top):
    names = _names(top)
    folders = [one for one in names if _stat(top + "/" + one)[0] & 0x4000]
    yield top, folders, [one for one in names if one not in folders]
    for one in folders:
        yield from _walk(top + "/" + one)


def _grouped(number, digits):
    whole, point, rest = ("%.*f" % (digits, abs(number))).partition(".")
    return "-" * (number < 0) + "{:,}".format(int(whole)) + point + rest


def _exit(status):
    _site.leave(status)
    # Suppresses the output of `finally` clauses, which a real `os._exit` would skip.
    _site.is_doubtful = True
    raise SystemExit(status)


def _kill(pid, number):
    import _program
    import signal

    # Process IDs are unknown under Gunicorn and uWSGI, because their worker processes aren't simulated.
    if pid < 1 or ask("program").get("server") in ("gunicorn", "uwsgi"):
        raise _site.Unknown("os.kill")
    if pid != os.getpid():
        refusal = ask("kill", [pid, number])
        if refusal:
            raise ProcessLookupError("[Errno 3] No such process") if refusal == 3 else PermissionError("[Errno 1] Operation not permitted")
    elif number == signal.SIGINT or signal.getsignal(number) != signal.SIG_DFL:
        _program.driven(signal.heard(number)) if _program.is_in_main() else ask("raise", number)
    elif pid != 1 and number not in (0, 17, 18, 23, 28):
        _exit(128 + number)


def prepare(given):
    """Patches the built-in modules, so that the program sees the simulated machine instead of the interpreter's."""
    global sys
    sys.path.insert(0, given["folder"])
    sys.argv[:] = given["argv"]
    sys = sys.modules["sys"] = System(sys, given)
    _library.complete()
    builtins.open = open_file
    builtins.print = _print
    builtins.input = _input
    builtins.quit = builtins.exit = sys.exit
    builtins._grouped = _grouped
    os._exit = _exit
    os.kill = _kill
    # PID 1 doesn't receive its own SIGABRT, so the C library crashes it with a segmentation fault.
    os.abort = lambda: _exit(139 if os.getpid() == 1 else 134)
    os.environ = Environ(given["env"])
    os.getenv = os.environ.get
    system = namedtuple("uname_result", "sysname nodename release version machine")
    os.uname = lambda: system("Linux", given["hostname"], "6.1.0", "#1 SMP", "x86_64")
    os.getuid = os.geteuid = lambda: _ids(given["user"])[0]
    os.getgid = os.getegid = lambda: _ids(given["user"])[1]
    os.urandom = _random
    os.O_RDONLY = 0
    os.open = lambda path, flags=0: _random if path == "/dev/urandom" else open_file(path, "rb").read
    os.read = lambda file, size: file(size)
    os.getpid = lambda: given.get("pid", 1)
    os.getcwd = lambda: ask("cwd")
    os.chdir = lambda path: ask("enter", str(path))
    os.cpu_count = lambda: ask("machine")["cpus"]
    os.stat = _stat
    os.F_OK, os.X_OK, os.W_OK, os.R_OK = 0, 1, 2, 4
    os.access = _access
    os.listdir = _names
    os.ilistdir = lambda path=".": iter([(one, _stat(str(path) + "/" + one)[0] & 0xF000, 0) for one in _names(path)])
    os.mkdir = os.makedirs = _folders
    os.remove = os.unlink = os.rmdir = _remove
    os.walk = _walk
    os.linesep = "\n"
    os.name = "posix"
    os.path.getsize = lambda path: _stat(path)[6]
    os.path.getmtime = lambda path: _stat(path)[8]
    os.path.join = _join
    os.path.splitext = _splitext
    os.path.isabs = lambda path: path.startswith("/")
    time.monotonic = time.perf_counter = time.process_time = lambda: ask("clock")
    time.monotonic_ns = time.perf_counter_ns = lambda: int(ask("clock") * 1e9)
    time.tzname, time.timezone = ("UTC", "UTC"), 0
    time.ctime = lambda seconds=None: _strftime("%c", time.localtime(seconds))
    time.asctime = lambda moment=None: _strftime("%c", moment)
    time.strftime = _strftime
    datetime.datetime.strftime = lambda self, form: _strftime(form, self.timetuple(), self.microsecond, self.utcoffset())
    datetime.date.strftime = lambda self, form: _strftime(form, self.timetuple(), 0, None)
    datetime.datetime.__repr__ = _shown
    datetime.date.__repr__ = lambda self: "datetime.date(%d, %d, %d)" % self.timetuple()[:3]
    datetime.UTC = datetime.timezone.utc
    builtins._merged = lambda *parts: {name: part[name] for part in parts for name in (part.keys() if hasattr(part, "keys") else part)}
    builtins._joined_list = joined = lambda *parts: [one for part in parts for one in part]
    builtins._joined_tuple = lambda *parts: tuple(joined(*parts))
    builtins._joined_set = lambda *parts: set(joined(*parts))
    plain_iter = iter
    builtins.iter = lambda source, *end: _until(source, end[0]) if end else plain_iter(source)
    datetime.datetime.utcnow = datetime.datetime.today = datetime.datetime.now
    datetime.datetime.utcfromtimestamp = datetime.datetime.fromtimestamp
    datetime.datetime.ctime = lambda self: self.strftime("%c")
    if sys.version_info[:2] >= (3, 11):
        from_iso = datetime.datetime.fromisoformat
        datetime.datetime.fromisoformat = lambda text: from_iso(text.replace("Z", "+00:00"))
    datetime.datetime.strptime = _strptime

    import _program

    time.sleep = _program.waits(_program.sleep)
    os.sys = sys
    os.system = _program.waits(_system)
    os.popen = _program.waits(_popen)


def _popen(command):
    import subprocess

    return Reader((yield from subprocess._run(command, shell=True, stdout=subprocess.PIPE, text=True)).stdout)


def _system(command):
    import subprocess

    return (yield from subprocess._run(command, shell=True)).returncode << 8
