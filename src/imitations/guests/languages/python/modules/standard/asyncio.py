"""Python's `asyncio` module. Tasks take turns whenever one waits."""
import queue
import threading

import _site
from _program import Task, steps_of as to_thread, waits
from _site import ask

CancelledError = type("CancelledError", (BaseException,), {})
TimeoutError = TimeoutError  # noqa: PLW0127


def _run(work, **options):
    return (yield from work)


run = waits(_run)


class _Loop:
    def __init__(self):
        self.run_until_complete = waits(_run)

    def create_task(self, work):
        return Task(work)

    def run_in_executor(self, executor, work, *values):
        return _beside(to_thread(work, *values))

    def time(self):
        return ask("clock")

    def close(self):
        pass


def get_event_loop():
    return _Loop()


new_event_loop = get_running_loop = get_event_loop


def set_event_loop(loop):
    pass


def sleep(seconds, result=None):
    yield ("sleep", seconds)
    return result


def create_task(work, **options):
    return work if isinstance(work, Task) else Task(work)


ensure_future = create_task


def _beside(work):
    """Starts a coroutine as a task. During a request no tasks run, so the coroutine instead runs when it is awaited."""
    return work if _site.sent else create_task(work)


def gather(*works, return_exceptions=False):
    results = []
    for task in [_beside(one) for one in works]:
        try:
            results.append((yield from task))
        except Exception as error:
            if not return_exceptions:
                raise
            results.append(error)
    return results


def wait_for(work, timeout):
    task, start = _beside(work), ask("clock")
    if not isinstance(task, Task):
        result = yield from task
        if timeout is not None and ask("clock") - start > timeout:
            raise TimeoutError()
        return result
    yield from task.wait(timeout)
    if not task.is_done:
        task.cancel()
        raise TimeoutError()
    return (yield from task)


def _until(is_reached):
    while not is_reached():
        yield ("sleep", 0.05)
    return True


class Semaphore(threading.Semaphore):
    async def acquire(self):
        await _until(lambda: self._free > 0)
        return threading.Semaphore.acquire(self)

    __aenter__ = acquire

    async def __aexit__(self, *rest):
        self.release()


Lock = BoundedSemaphore = Semaphore


class Event(threading.Event):
    def __init__(self):
        super().__init__()
        self.wait = lambda: _until(self.is_set)


QueueEmpty, QueueFull = queue.Empty, queue.Full


class Queue(queue.Queue):
    def __init__(self, maxsize=0):
        super().__init__(maxsize)
        self.get, self.join = self._get, self._join

    async def put(self, item):
        await _until(lambda: not self.full())
        self.put_nowait(item)

    def put_nowait(self, item):
        super().put(item, False)

    def get_nowait(self):
        return waits(self._get)(False)
