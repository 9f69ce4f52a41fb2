"""Runs a program that may block. The program is suspended while the simulation runs, and resumed later."""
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
    """Makes a blocking function from a generator that yields what it waits for: `("sleep", seconds)`, `("message",
    seconds)`, a command or a request.
    """

    def _call_that_waits(*values, **named):
        global _may_wait
        if _may_wait:
            _may_wait = False
            return work(*values, **named)
        return driven(work(*values, **named))

    return _call_that_waits


def driven(value):
    """Runs a blocking call to completion and returns its result. Used where the program can't be suspended."""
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
    """Opens a port and waits for requests."""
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
    """Calls a callback of the program, and suspends wherever the callback blocks."""
    work = work.work if isinstance(work, Called) else work
    if getattr(work, "__name__", "") == "_call_that_waits":
        return (yield from _waiting(work, *values, **named))
    value = work(*values, **named)
    return (yield from value) if type(value) is _generator else value


def _at_once(work, *values, **named):
    return driven(work(*values, **named))


class Called:
    """Wraps a blocking function for callers that don't expect a generator."""

    def __init__(self, work):
        self.work = work

    def __call__(self, *values, **named):
        return driven(self.work(*values, **named))


def _called(value):
    return Called(value) if type(value).__name__ in ("generator", "closure", "bound_method") else value


def at_start(steps):
    """Runs a part of the program's startup. Skips its waits if the server was already running and is only being
    restored.
    """
    return driven(steps) if _site.loads_at_once else (yield from steps)


# The top-level functions of the modules that `importing` is loading, by module name.
_levels = {}


def _load(scope):
    """Runs a file's top-level code, which was wrapped in a function so that it can block. If `importing` is loading the
    file, hands it that function instead. Each wrapped file ends with this call.
    """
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
        # Ignores the ImportError here, because the program's own import statement raises it again.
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
    """Loads modules and their parent packages before an import statement, and suspends wherever they block."""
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
    """A part of the program that runs concurrently, such as a thread."""

    def __init__(self, work, name="", is_daemon=False):
        self.work = work
        self.name = name
        self.due = ask("clock")
        self.is_daemon = is_daemon
        self.is_late = _site.requests > 0
        self.is_done = False
        # True if the task waits for a message, so it must check for one whenever the program resumes.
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
    """Returns the traceback of an error. The simulation adds the program's source lines later."""
    text = io.StringIO()
    sys.own.print_exception(error, text)
    if isinstance(error, KeyError) and error.args:
        return text.getvalue().rstrip().rsplit("\n", 1)[0] + "\nKeyError: " + repr(error.args[0])
    return text.getvalue()


def end(status):
    """Exits the program. `status` is the argument of `sys.exit`."""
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
    """Exits the program with an error. If it uses a partly simulated package, the simulation may be the cause."""
    text = report(error)
    if _stand_in.is_partial and not is_of_application(error):
        ask("lacks", "a part of a package")
        before, _, last = text.rstrip().rpartition("\n")
        text = text if isinstance(error, ImportError) else before + "\nNotImplementedError: " + last.replace("Unknown: ", "")
    sys.stdout.flush()
    ask("failed", text)
    end(1)


def run(work):
    """Starts the program's top level, which is a generator if it blocks."""
    Task(work, "main")
    go_on()


def _after_others():
    _tasks.remove(_at_work)
    _tasks.append(_at_work)
    yield ("sleep", 0)


def with_threads(main):
    """Runs a program's top level, then lets its threads run. The top level may end early because an unsimulated call
    didn't block, while a thread still serves requests.
    """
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
    """Runs a task until it blocks, and returns what it waits for."""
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
        # An error in a thread doesn't end the server if the program uses an unsimulated package, or if a request
        # started the thread.
        if task.name == "main" or not (_stand_in.is_used or task.is_late):
            raise
        _site._turns = 0
    except Exception as error:
        task.error = error
        if ask("serves"):
            # Ignores errors after the server has started. A bare `except` can make the simulated program run past its
            # serve call, which a real program does only at shutdown.
            pass
        elif task.name == "main":
            _fail(error)
        elif task.name and not _stand_in.is_used:
            sys.stderr.write("Exception in thread %s:\n%s" % (task.name, report(error)))
    task.is_done = True
    if task in _tasks:
        _tasks.remove(task)


def _interrupted(handler, rest, pause):
    """Runs a signal handler, then the rest of the program. An exception from the handler is raised at the point where
    the program waits.
    """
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
    """Runs the program's handler for a signal."""
    import signal

    for task in _tasks:
        if task.name == "main":
            task.work = _interrupted(signal.heard(number), task.work, max(0, task.due - ask("clock")))
            task.due = 0
            break
    else:
        # The main task has ended, and the program only serves requests.
        Task(signal.heard(number), "main")
    go_on()


def hurry():
    """Finishes a server's startup at once, because a client is waiting."""
    for task in [one for one in _tasks if one.name == "main"]:
        ask("sleep", max(0, task.due - ask("clock")))
        rest = task.work
        task.work = lambda: driven(rest)
        _step(task, None)


def go_on():
    """Runs the tasks that are due, and reports to the simulation what the program waits for next."""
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
