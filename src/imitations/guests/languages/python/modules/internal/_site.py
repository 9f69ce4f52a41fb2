"""Starts a container's web application, and passes incoming requests to it."""
import builtins
import io
import json
import sys

import _host


# MicroPython's own `open`, saved before it is replaced.
_file = open


class Serving(BaseException):
    """Unwinds the program at the point where a real server would wait for requests."""


class Unknown(BaseException):
    """Raised for an unsimulated feature. The application's real response is then unknown."""


class Failure(Exception):
    """An error that the program would also get outside the simulation."""


def is_of_application(error):
    """Returns True if an error is the application's own. Other errors are more likely gaps in the simulation."""
    if type(error) is RuntimeError:
        return "recursion" not in str(error)
    # Permission errors and missing secrets would occur in reality too, because the simulation knows all permissions
    # and secrets.
    if isinstance(error, OSError) and str(error).startswith("[Errno "):
        if error.errno in (13, 30) or (error.errno == 2 and "'/run/secrets/" in str(error)):
            return True
    return isinstance(error, Failure) or type(error) in (Exception, ZeroDivisionError)


def traceback_of(error):
    """Returns the traceback of an error in a request handler. Raises `Unknown` if the simulation may be the cause."""
    from _program import report

    told = ask("traceback", report(error))
    if not told["isRaised"] and not is_of_application(error):
        raise Unknown(told["text"].rstrip().rsplit("\n", 1)[-1])
    return told["text"]


def _titled(name):
    return "-".join(part[:1].upper() + part[1:].lower() for part in name.split("-"))


class Headers(dict):
    """Request headers. Names are stored in the form `User-Agent`, and looked up case-insensitively."""

    def __init__(self, given):
        super().__init__((_titled(name), value) for name, value in given.items())

    def get(self, name, default=None):
        return super().get(_titled(name), default)

    def __contains__(self, name):
        return self.get(name) is not None

    def __str__(self):
        return "".join("%s: %s\r\n" % pair for pair in self.items()) + "\r\n"

    def __getitem__(self, name):
        return self.get(name)


def add_cookie(headers, cookie):
    headers["Set-Cookie"] = headers["set-cookie"] + ", " + cookie if "set-cookie" in headers else cookie


# True if the program slept during startup where it can't be suspended, so its clock is ahead of the swarm's.
is_ahead = False
loads_at_once = False


def ask(kind, value=None):
    """Makes a host call to the simulation, and returns its decoded JSON result."""
    global is_ahead
    is_ahead = is_ahead or (kind == "sleep" and not requests)
    return json.loads(_host.ask(kind, json._own.dumps(value)))


def ask_server(kind, host, port, headers, body, path="/", idle=0):
    """Sends a request to a server that isn't a web server, such as a database. Returns `(failure, response)`."""
    told = ask("server", {"host": host, "port": port, "kind": kind, "path": path, "headers": headers, "body": body, "idle": idle})
    if told.get("failure"):
        return told["failure"], None
    if told["type"] != "application/" + kind:
        raise Unknown()
    return None, json.loads(told["body"])


_answer = None
# The handlers of ports that the program serves while it does other work, by port.
beside = {}
requests = 0
# The result when a server closes the connection without responding.
nothing = (500, {}, None)
# A function that returns what the current request's client has received so far. None between requests.
sent = None
# `is_changing` is True if the current request may write to a database, and `has_missed` if such a request was cut
# short.
is_changing = has_missed = False
is_doubtful = False
_turns = 0


def _turn(weight=1):
    """Counts one iteration of a `while` loop, and raises at the limit. An endless loop would stall the simulation."""
    global _turns
    _turns += weight
    if _turns > 200000:
        raise Unknown("it computes for longer than the simulation follows (a limit of 200,000 turns without a pause)")
    return True


def _turns_of(items):
    """Counts the iterations of a `for` loop over a range, at a lower weight because they are cheap."""
    if isinstance(items, range):
        _turn(len(items) / 50)
    return items


builtins._turn = _turn
builtins._turns_of = _turns_of
builtins.IOError = builtins.EnvironmentError = OSError


class FileNotFoundError(OSError):
    errno = 2


class FileExistsError(OSError):
    errno = 17


class ConnectionError(OSError):
    errno = 111


class ConnectionRefusedError(ConnectionError):
    pass


class PermissionError(OSError):
    errno = 13


class ProcessLookupError(OSError):
    errno = 3


class TimeoutError(OSError):
    errno = 110


for _error in (FileExistsError, FileNotFoundError, ConnectionError, ConnectionRefusedError, PermissionError, ProcessLookupError, TimeoutError):
    setattr(builtins, _error.__name__, _error)


def check(refusal, path):
    """Raises the matching OSError if the system refused a file operation."""
    if refusal:
        _, number, words = refusal
        kind = {2: FileNotFoundError, 13: PermissionError}.get(number) or type("OSError", (OSError,), {"errno": number})
        error = kind("[Errno %d] %s: '%s'" % (number, words, path))
        error.strerror, error.filename = words, str(path)
        raise error


def miss(path):
    """Raises the error for a file that is missing or unreadable."""
    is_denied = ask("denies", [str(path), 4])
    check(("EACCES", 13, "Permission denied") if is_denied else ("ENOENT", 2, "No such file or directory"), path)


_types = {}


def _typed(fields):
    """Returns a decorator that records the names, types and defaults of a function or class, which MicroPython
    discards.
    """

    def note(one):
        _types[one] = fields
        return one

    return note


def marked(marks, default):
    """Returns the default of a parameter or field whose `Annotated` type has the metadata `marks`."""
    for mark in marks:
        if hasattr(type(mark), "with_default"):
            return mark if default is ... else mark.with_default(default)
    return default


builtins._typed = _typed
builtins._marked = marked
# The type aliases that the program has defined with `Annotated`, by name.
builtins._aliases = aliases = {}


def types_of(one):
    return _types.get(unwrapped(one), [])


_wrapped = {}


def wraps(inner, *rest):
    """Records which function a wrapper stands for, because MicroPython can't rename functions."""

    def note(outer):
        # Keeps a reference to the wrapper, so that its `id` isn't reused.
        _wrapped[id(outer)] = unwrapped(inner), outer
        return outer

    return note


def unwrapped(one):
    return _wrapped.get(id(one), [one])[0]


def class_named(name, base):
    for one in _types:
        if isinstance(one, type) and one.__name__ == name and issubclass(one, base):
            return one


def serve(port, answer, host="", logs=False):
    """Opens a port and waits for requests. `logs` is True if the server handles its own access log, or writes none."""
    global _answer, is_doubtful
    _answer, is_doubtful = answer, False
    ask("port", [int(port), host, logs])
    raise Serving()


class Writer:
    """A file that is open for writing. It is saved when it is closed, or when the program waits or exits."""

    open = []

    def __init__(self, path, text):
        self.path = self.name = path
        self.text, self.written = text, None
        self.flush()
        Writer.open.append(self)

    def write(self, text):
        self.text += text.decode() if isinstance(text, bytes) else text
        return len(text)

    def fileno(self):
        return 3

    def writelines(self, lines):
        for line in lines:
            self.write(line)

    def flush(self):
        if self.text is not self.written:
            check(ask("write", [self.path, self.text]), self.path)
        self.written = self.text

    def close(self):
        if self in Writer.open:
            Writer.open.remove(self)
            self.flush()

    def __enter__(self):
        return self

    def __exit__(self, *rest):
        self.close()


class Reader:
    """A text file that is open for reading."""

    def __init__(self, text, name="<stdin>"):
        self.own, self.name = io.StringIO(text), name
        self.read, self.readline, self.seek, self.tell = self.own.read, self.own.readline, self.own.seek, self.own.tell

    def __next__(self):
        return next(self.own)

    def readlines(self):
        return list(self)

    def __iter__(self):
        line = self.own.readline()
        while line:
            yield line
            line = self.own.readline()

    def close(self):
        pass

    def __enter__(self):
        return self

    def __exit__(self, *rest):
        pass


def write_files():
    for one in Writer.open:
        one.flush()


def open_file(file, mode="r", *_, **options):
    """Opens a file in the container. MicroPython's own file system holds only the program's source."""
    path = str(file)
    write_files()
    text = None if "w" in mode else ask("read", path)
    if "r" in mode and text is None:
        miss(path)
    if "x" in mode and text is not None:
        raise FileExistsError("[Errno 17] File exists: '%s'" % path)
    if "+" in mode and "b" not in mode:
        return module_named("_more.files").Editor(path, text or "", "a" in mode)
    if "r" not in mode:
        return Writer(path, text or "")
    return io.BytesIO(text.encode()) if "b" in mode else Reader(text, path)


def module_named(name):
    __import__(name)
    return sys.modules[name]


def application_of(path, name=None):
    """Imports a module, and returns the named application or the one that Flask would find."""
    from _program import at_start, importing, steps_of

    yield from importing([path])
    module = module_named(path)
    for one in [name] if name else ["app", "application"] + dir(module) + ["create_app", "make_app"]:
        found = getattr(module, one.replace("()", ""), None)
        if one.endswith("()") or one in ("create_app", "make_app"):
            found = found and (yield from at_start(steps_of(found)))
        if hasattr(found, "answer") and not isinstance(found, type):
            return found
    raise Unknown()


def _main(given):
    """Runs the main file, which may block at its top level."""
    file = given["file"]
    title = given.get("title") or file
    scope = {"__name__": "__main__", "__file__": file}
    with _file(file) as source:
        text = source.read()
    try:
        code = compile(text, title, "exec")
    except SyntaxError:
        code = compile(given.get("plain") or ask("read", file), title, "exec")
    exec(code, scope)
    if "_program" in scope:
        yield from scope["_program"]()


def _application(given):
    """Serves an application object from a module, with the server that the command names."""
    loading = application_of(given["module"], given.get("name"))
    server = given.get("server")
    if server:
        yield from __import__(server).serving(loading, given["host"], given["port"], **(given.get("options") or {}))
    application = yield from loading
    application.greet(given["host"], given["port"], given["debug"], given["title"])
    serve(given["port"], application.answer, given["host"])


def start():
    global loads_at_once
    given = ask("program")
    loads_at_once = given.get("loadsAtOnce")
    import _system

    _system.prepare(given)
    import _program
    import _stand_in

    if given.get("standsIn"):
        _stand_in.install()
    if given.get("hasPrompt"):
        return _program.run(module_named("_prompt").converse())
    _program.run(_application(given) if "module" in given else _program.with_threads(_main(given)))


def go_on(signal):
    global _turns, is_ahead
    _turns, is_ahead = 0, False
    import _program

    _program.hear(signal) if signal else _program.go_on()


def _send(status, headers, body):
    ask("answer", {"status": status, "headers": dict(headers.items()), "spellings": getattr(headers, "spellings", ()), "body": body})


def leave(status):
    """Exits the process. A waiting client gets whatever was already sent to it."""
    if sent and sent() is not nothing:
        _send(*sent())
    ask("exit", status)


def answer():
    global _turns, is_doubtful, requests, is_changing, has_missed, is_ahead, sent
    _turns, is_doubtful, is_ahead = 0, False, False
    given = ask("request")
    if not _answer and given.get("port") not in beside:
        module_named("_program").hurry()
        is_ahead = False
        if not _answer:
            return
    requests += 1
    is_changing = given["method"] not in ("GET", "HEAD")
    before, sent = sent, lambda: nothing
    try:
        _send(*beside.get(given.get("port"), _answer)(given))
    except Unknown:
        has_missed |= is_changing
        raise
    finally:
        sent = before
