"""Runs a program that may wait: the simulation goes on meanwhile, and comes back to it."""
import builtins
import io
import sys

import _site
import _stand_in
from _site import Serving, Unknown, ask, is_of_application, serve, write_files

_generator = type((one for one in ()))
_may_wait = False
_tasks = []
_at_work = None


def waits(work):
    """A function that waits, made of a generator that yields what it waits for: `("sleep", seconds)`, `("message", seconds)`, a command or a request."""

    def _call_that_waits(*values, **named):
        global _may_wait
        if _may_wait:
            _may_wait = False
            return work(*values, **named)
        return driven(work(*values, **named))

    return _call_that_waits


def driven(value):
    """The result of a function that can't be left while it waits."""
    if type(value) is not _generator:
        return value
    try:
        answer = None
        while True:
            kind, wanted = value.send(answer)
            if kind == "serve":
                raise Serving()
            if kind == "message":
                raise Unknown("it waits for a message in a place where it can't wait")
            if kind in ("command", "job", "port"):
                answer = ask("at once", wanted) if kind == "command" else None
                if answer is None:
                    raise Unknown("it starts a command or connection in a place where it can't wait")
            else:
                answer = ask(kind, wanted)
    except StopIteration as end:
        return end.value


def sleep(seconds):
    yield ("sleep", float(seconds))


def serving(port, answer, host="", logs=False):
    """Waits for requests."""
    try:
        serve(port, answer, host, logs)
    except Serving:
        pass
    yield ("serve", None)


def _waiting(work, *values, **named):
    global _may_wait
    _may_wait = True
    try:
        value = work(*values, **named)
    finally:
        _may_wait = False
    return (yield from value) if type(value) is _generator else value


def steps_of(work, *values, **named):
    """Calls a function that a program has handed in, and waits where it does."""
    work = work.work if isinstance(work, Called) else work
    if getattr(work, "__name__", "") == "_call_that_waits":
        return (yield from _waiting(work, *values, **named))
    value = work(*values, **named)
    return (yield from value) if type(value) is _generator else value


def _at_once(work, *values, **named):
    return driven(work(*values, **named))


class Called:
    """A function that waits, for those who know nothing of that."""

    def __init__(self, work):
        self.work = work

    def __call__(self, *values, **named):
        return driven(self.work(*values, **named))


def _called(value):
    return Called(value) if type(value).__name__ in ("generator", "closure", "bound_method") else value


def at_start(steps):
    """Does a part of a program's start. A server that has run before has to be back at once."""
    return driven(steps) if _site.loads_at_once else (yield from steps)


# The own levels of the modules that `importing` is loading, by their names.
_levels = {}


def _load(scope):
    """Ends each file whose own level has become a function. That runs now, unless the importer can wait for it."""
    ask("moved", scope["__file__"])
    if scope["__name__"] in _levels:
        _levels[scope["__name__"]] = scope["_program"]
    elif scope["__name__"] != "__main__":
        driven(scope["_program"]())


def _import(name):
    _levels[name] = None
    try:
        __import__(name)
    except ImportError:
        # The program's own import reports that.
        return
    finally:
        level = _levels.pop(name, None)
    try:
        if level:
            yield from at_start(level())
    except Exception:
        sys.modules.pop(name, None)
        raise


def importing(names, scope=None):
    """Loads modules and their packages ahead of an import, and waits where they do."""
    for name in names:
        parts = name.lstrip(".").split(".")
        dots = len(name) - len(name.lstrip("."))
        if dots:
            own = scope["__name__"].split(".") + ["__init__"] * ("__path__" in scope)
            parts = own[:-dots] + parts
        for at, part in enumerate(parts):
            whole, outer = ".".join(parts[: at + 1]), sys.modules.get(".".join(parts[:at]))
            if whole in sys.modules:
                continue
            if at and (outer is None or part in outer.__dict__):
                break
            yield from _import(whole)


builtins._load = _load
builtins._importing = importing
builtins._waiting = _waiting
builtins._at_once = _at_once
builtins._called = _called


class Task:
    """A part of the program that runs beside others."""

    def __init__(self, work, name="", is_daemon=False):
        self.work = work
        self.name = name
        self.due = ask("clock")
        self.is_daemon = is_daemon
        self.is_late = _site.requests > 0
        self.is_done = False
        # It waits for a message, which may have come whenever the program goes on.
        self.listens = False
        self.result = None
        self.error = None
        _tasks.append(self)

    def wait(self, timeout=None):
        last = None if timeout is None else ask("clock") + timeout
        while not self.is_done and (last is None or ask("clock") < last):
            yield ("sleep", 0.01)

    def cancel(self):
        self.is_done = True
        if self in _tasks:
            _tasks.remove(self)

    def __iter__(self):
        yield from self.wait()
        if self.error:
            raise self.error
        return self.result


def is_in_main():
    return not _site.sent and _at_work.name == "main"


def report(error):
    """Python's words for an error that ended the program. The simulation adds the lines of the program."""
    text = io.StringIO()
    sys.own.print_exception(error, text)
    if isinstance(error, KeyError) and error.args:
        return text.getvalue().rstrip().rsplit("\n", 1)[0] + "\nKeyError: " + repr(error.args[0])
    return text.getvalue()


def end(status):
    """Ends the program with what `sys.exit` was given."""
    if status is not None and not isinstance(status, (int, bool)):
        sys.stderr.write(str(status) + "\n")
        status = 1
    if "atexit" in sys.modules:
        sys.modules["atexit"]._run_exitfuncs()
    sys.stdout.flush()
    write_files()
    _site.leave(int(status or 0))
    _tasks.clear()


def _fail(error):
    """Ends the program with an error. Where only a part of a package is simulated, the fault may be the simulation's."""
    text = report(error)
    if _stand_in.is_partial and not is_of_application(error):
        ask("lacks", "a part of a package")
        before, _, last = text.rstrip().rpartition("\n")
        text = text if isinstance(error, ImportError) else before + "\nNotImplementedError: " + last.replace("Unknown: ", "")
    sys.stdout.flush()
    ask("failed", text)
    end(1)


def run(work):
    """Begins with the program's own level: a generator where that waits."""
    Task(work, "main")
    go_on()


def _after_others():
    _tasks.remove(_at_work)
    _tasks.append(_at_work)
    yield ("sleep", 0)


def with_threads(main):
    """Runs a program's own level. That may end in a stand-in where it would wait for work, and a thread of it may be the server."""
    try:
        yield from main
    except Unknown as error:
        if _stand_in.is_used:
            yield from _after_others()
        if not (_stand_in.is_used and ask("serves")):
            raise error
    if _stand_in.is_used:
        yield from _after_others()


def _step(task, answer):
    """Lets a task work until it waits; gives what it waits for."""
    global _at_work
    _at_work = task
    try:
        if type(task.work) is _generator:
            return task.work.send(answer)
        task.result = task.work()
    except StopIteration as last:
        task.result = last.value
    except KeyboardInterrupt as error:
        sys.stdout.flush()
        ask("failed", report(error))
        end(130)
    except SystemExit as last:
        if task.name == "main":
            end(last.args[0] if last.args else None)
    except Serving:
        sys.stdout.flush()
        sys.stdout.keeps = False
    except Unknown as error:
        if task.name == "main" and _stand_in.is_partial and not ask("serves"):
            return _fail(error)
        # A server goes on without a thread that needs a package, or that a request has started.
        if task.name == "main" or not (_stand_in.is_used or task.is_late):
            raise
        _site._turns = 0
    except Exception as error:
        task.error = error
        if ask("serves"):
            # A program that catches everything goes on behind its server, which it doesn't before it is stopped.
            pass
        elif task.name == "main":
            _fail(error)
        elif task.name and not _stand_in.is_used:
            sys.stderr.write("Exception in thread %s:\n%s" % (task.name, report(error)))
    task.is_done = True
    if task in _tasks:
        _tasks.remove(task)


def _interrupted(handler, rest, pause):
    """Does what a signal brings, and then the rest of the program. An error ends the program's wait."""
    wanted = ("sleep", pause)
    try:
        try:
            if type(handler) is _generator:
                yield from handler
        except BaseException as error:
            wanted = rest.throw(error)
        while True:
            wanted = rest.send((yield wanted))
    except StopIteration as end:
        return end.value


def hear(number):
    """Does what the program does with a signal."""
    import signal

    for task in _tasks:
        if task.name == "main":
            task.work = _interrupted(signal.heard(number), task.work, max(0, task.due - ask("clock")))
            task.due = 0
            break
    else:
        # The program only serves by now.
        Task(signal.heard(number), "main")
    go_on()


def hurry():
    """Does the rest of a server's start at once, because a client waits for it."""
    for task in [one for one in _tasks if one.name == "main"]:
        ask("sleep", max(0, task.due - ask("clock")))
        rest = task.work
        task.work = lambda: driven(rest)
        _step(task, None)


def go_on():
    """Goes on with the tasks that are due, and says how long nothing is."""
    answer = ask("came")
    task = _at_work if answer != "nothing" else None
    answer = answer if task else None
    for one in _tasks:
        if one.listens:
            one.due = 0
    while _tasks:
        if task is None:
            task = min(_tasks, key=lambda one: one.due)
            pause = task.due - ask("clock")
            if pause > 0:
                ask("wait", ["sleep", pause])
                return
        wanted = _step(task, answer)
        write_files()
        answer = None
        task.listens = wanted and wanted[0] == "message"
        if wanted and wanted[0] == "serve":
            sys.stdout.flush()
            sys.stdout.keeps = False
            _tasks.remove(task)
        elif wanted and wanted[0] in ("sleep", "message"):
            task.due = ask("clock") + max(0, wanted[1])
        elif wanted:
            ask("wait", wanted)
            return
        task = None
        if not ask("serves") and not [one for one in _tasks if not one.is_daemon]:
            end(0)
