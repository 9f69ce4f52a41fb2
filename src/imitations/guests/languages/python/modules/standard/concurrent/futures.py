"""Python's `concurrent.futures` module. A thread pool runs its jobs one after another."""
import sys

from _program import steps_of, waits

TimeoutError = TimeoutError  # noqa: PLW0127


class Future:
    _value = _error = None

    def __init__(self, work, values, named):
        self._left = [(work, values, named)]
        self.result = waits(self._result)
        self.exception = waits(lambda timeout=None: self._finish())

    def _finish(self):
        if self._left:
            work, values, named = self._left.pop()
            try:
                self._value = yield from steps_of(work, *values, **named)
            except Exception as error:
                self._error = error
        return self._error

    def _result(self, timeout=None):
        if (yield from self._finish()):
            raise self._error
        return self._value


def _finished(futures, form=iter, timeout=None):
    futures = list(futures)
    for one in futures:
        yield from one._finish()
    return form(futures)


as_completed = waits(_finished)
wait = waits(lambda futures, timeout=None: _finished(futures, lambda done: (set(done), set())))


class ThreadPoolExecutor:
    def __init__(self, max_workers=None, thread_name_prefix=""):
        if max_workers != 1:
            sys.stderr.write("# The simulation does a pool's work one piece after the other\n")
        self._later, self._max_workers = None, max_workers
        self.map = waits(lambda work, *lists, **options: _finished([Future(work, one, {}) for one in zip(*lists)], _results))

    def submit(self, work, *values, **named):
        """Submits a job. Inside `with`, the job runs only when its result is needed: jobs are often submitted in a
        comprehension, which can't be suspended to wait for a command.
        """
        future = Future(work, values, named)
        if self._later is None:
            wait([future])
        else:
            self._later.append(future)
        return future

    def __enter__(self):
        self._later = []
        return self

    def shutdown(self, *rest, **options):
        wait(self._later or [])

    __exit__ = shutdown


def _results(futures):
    return map(lambda one: one.result(), futures)
