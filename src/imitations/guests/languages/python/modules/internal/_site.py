"""Starts the web application of a container, and hands it the requests that come."""
import builtins
import io
import json
import sys

import _host


# The interpreter's own.
_file = open


class Serving(BaseException):
    """Ends the program where a real server would wait for requests."""


class Unknown(BaseException):
    """Something that isn't simulated: nobody knows the application's answer."""


class Failure(Exception):
    """What a program meets in the simulation as it would elsewhere."""


def is_of_application(error):
    """Other errors are more likely something that is missing here than a fault of the application."""
    if type(error) is RuntimeError:
        return "recursion" not in str(error)
    # The simulation knows a container's secrets, and who may use which file.
    if isinstance(error, OSError) and str(error).startswith("[Errno "):
        if error.errno in (13, 30) or (error.errno == 2 and "'/run/secrets/" in str(error)):
            return True
    return isinstance(error, Failure) or type(error) in (Exception, ZeroDivisionError)


def traceback_of(error):
    """Python's words for the error of a page. The page is unknown where the simulation may be the cause."""
    from _program import report

    told = ask("traceback", report(error))
    if not told["isRaised"] and not is_of_application(error):
        raise Unknown(told["text"].rstrip().rsplit("\n", 1)[-1])
    return told["text"]


def _titled(name):
    return "-".join(part[:1].upper() + part[1:].lower() for part in name.split("-"))


class Headers(dict):
    """Headers of a request, whose names are written as `User-Agent` and found in any case."""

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


# The program has slept at its start where it can't wait, so the swarm is still at an earlier time.
is_ahead = False
loads_at_once = False


def ask(kind, value=None):
    """Asks the simulation, which answers with JSON."""
    global is_ahead
    is_ahead = is_ahead or (kind == "sleep" and not requests)
    return json.loads(_host.ask(kind, json._own.dumps(value)))


def ask_server(kind, host, port, headers, body, path="/", idle=0):
    """Asks a server that isn't a web server. Gives why it can't be asked, or its answer."""
    told = ask("server", {"host": host, "port": port, "kind": kind, "path": path, "headers": headers, "body": body, "idle": idle})
    if told.get("failure"):
        return told["failure"], None
    if told["type"] != "application/" + kind:
        raise Unknown()
    return None, json.loads(told["body"])


_answer = None
# What answers on the ports that a program has open while it does other work.
beside = {}
requests = 0
# The answer of a server that closes the connection without a word.
nothing = (500, {}, None)
# Gives what the client of the present request has got so far; None between requests.
sent = None
# The present request may be meant to change a database, and whether such a request has ended in the middle.
is_changing = has_missed = False
is_doubtful = False
_turns = 0


def _turn(weight=1):
    """Each turn of a `while` asks it: a program that never ends would hold the simulation."""
    global _turns
    _turns += weight
    if _turns > 200000:
        raise Unknown("it computes for longer than the simulation follows (a limit of 200,000 turns without a pause)")
    return True


def _turns_of(items):
    """Counts the turns of a `for`, which cost little."""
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
    """Raises the error of a file that the system refuses."""
    if refusal:
        _, number, words = refusal
        kind = {2: FileNotFoundError, 13: PermissionError}.get(number) or type("OSError", (OSError,), {"errno": number})
        error = kind("[Errno %d] %s: '%s'" % (number, words, path))
        error.strerror, error.filename = words, str(path)
        raise error


def miss(path):
    """Raises the error of a file that can't be read."""
    is_denied = ask("denies", [str(path), 4])
    check(("EACCES", 13, "Permission denied") if is_denied else ("ENOENT", 2, "No such file or directory"), path)


_types = {}


def _typed(fields):
    """Notes the names, types and defaults of a function or class, which the interpreter forgets."""

    def note(one):
        _types[one] = fields
        return one

    return note


def marked(marks, default):
    """The default of a parameter or field whose type is `Annotated` with these marks."""
    for mark in marks:
        if hasattr(type(mark), "with_default"):
            return mark if default is ... else mark.with_default(default)
    return default


builtins._typed = _typed
builtins._marked = marked
# The types that a program has made with `Annotated`, by their names.
builtins._aliases = aliases = {}


def types_of(one):
    return _types.get(unwrapped(one), [])


_wrapped = {}


def wraps(inner, *rest):
    """Notes which function another one stands for: the interpreter's functions keep their names."""

    def note(outer):
        # It keeps the outer one, so that no other value gets its `id`.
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
    """Waits for requests. `logs`: the server writes lines about them itself, or none."""
    global _answer, is_doubtful
    _answer, is_doubtful = answer, False
    ask("port", [int(port), host, logs])
    raise Serving()


class Writer:
    """A file of the container that is written when it is closed, or the program waits or ends."""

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
    """Text of a file that is read."""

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
    """Opens files of the container: the interpreter itself has only the program's own."""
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
    """Loads a module. Gives the application that was named, or the one that Flask would find."""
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
    """The program itself, which may wait at its own level."""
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
    """An application of a module, which a server of its own runs."""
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
    """Ends the process. A client keeps what it has got."""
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
