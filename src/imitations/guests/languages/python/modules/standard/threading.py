"""Python's `threading` module. Threads take turns whenever one waits."""
import _program
from _program import Called, Task, steps_of, waits
from _site import ask


class _main:
    name, ident, daemon = "MainThread", 0x7F3C1A2B4B80, False


class Thread:
    count = 0

    def __init__(self, group=None, target=None, name=None, args=(), kwargs=None, daemon=False):
        Thread.count += 1
        work = target or self.run
        self.work = work.work if isinstance(work, Called) else work
        self.name = name or "Thread-%d (%s)" % (Thread.count, getattr(self.work, "__name__", "run"))
        self.given = (args, kwargs or {})
        self.daemon = daemon
        self.task = None
        self.ident = _main.ident - Thread.count * 0x801000
        self.join = waits(self._join)

    def start(self):
        values, named = self.given
        self.task = Task(steps_of(self.work, *values, **named), self.name, self.daemon)
        self.task.thread = self
        ask("thread")

    def setDaemon(self, daemonic):
        self.daemon = daemonic

    def getName(self):
        return self.name

    def _join(self, timeout=None):
        yield from self.task.wait(timeout)

    def is_alive(self):
        return self.task is not None and not self.task.is_done


class Timer(Thread):
    def __init__(self, interval, function, args=None, kwargs=None):
        super().__init__()
        self.name = "Thread-%d" % Thread.count
        self.interval, self.function, self.args, self.kwargs = interval, function, args or (), kwargs or {}
        self.finished = Event()
        self._is_due = False

    def run(self):
        if not self.finished.is_set():
            yield ("sleep", self.interval)
            self._is_due = True
            yield from steps_of(self.function, *self.args, **self.kwargs)
        self.finished.set()

    def cancel(self):
        self.finished.set()
        if self.task and not self._is_due:
            self.task.cancel()


class Semaphore:
    """A semaphore that never blocks. Only a non-blocking `acquire` can fail."""

    def __init__(self, value=1):
        self._free = value

    def acquire(self, blocking=True, timeout=-1):
        if not blocking and self.locked():
            return False
        self._free -= 1
        return True

    def release(self):
        self._free += 1

    def locked(self):
        return self._free < 1

    def __enter__(self):
        return self.acquire()

    def __exit__(self, *rest):
        self.release()


Lock = BoundedSemaphore = Semaphore


class RLock(Semaphore):
    def locked(self):
        return False


class Event:
    def __init__(self):
        self.is_told = False
        self.wait = waits(self._wait)

    def is_set(self):
        return self.is_told

    def set(self):
        self.is_told = True

    def clear(self):
        self.is_told = False

    def _wait(self, timeout=None):
        waited = 0
        while not self.is_told and (timeout is None or waited < timeout):
            pause = 0.1 if timeout is None else min(0.1, timeout - waited)
            yield ("sleep", pause)
            waited += pause
        return self.is_told


class local:
    """Imitates `threading.local`, but all threads share the values."""


def main_thread():
    return _main


def current_thread():
    return _main if _program._site.sent else getattr(_program._at_work, "thread", _main)


def get_ident():
    return current_thread().ident


def active_count():
    return 1 + len([one for one in _program._tasks if hasattr(one, "thread")])
