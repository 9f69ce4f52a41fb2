"""Python's `queue` module: queues between threads."""
from _program import waits


class Empty(Exception):
    pass


class Full(Exception):
    pass


class Queue:
    def __init__(self, maxsize=0):
        self.items = []
        self.open = 0
        self.maxsize = maxsize
        self.get = waits(self._get)
        self.join = waits(self._join)

    def put(self, item, block=True, timeout=None):
        """Adds an item. Unlike the real method, it never blocks on a full queue."""
        if not block and self.full():
            raise Full()
        self.items.append(item)
        self.open += 1

    def put_nowait(self, item):
        self.put(item, False)

    def full(self):
        return 0 < self.maxsize <= len(self.items)

    def _next(self):
        return 0

    def _get(self, block=True, timeout=None):
        waited = 0
        while not self.items:
            if not block or (timeout is not None and waited >= timeout):
                raise Empty()
            yield ("sleep", 0.05)
            waited += 0.05
        return self.items.pop(self._next())

    def get_nowait(self):
        return self.get(False)

    def task_done(self):
        self.open -= 1

    def _join(self):
        while self.open > 0:
            yield ("sleep", 0.05)

    def qsize(self):
        return len(self.items)

    def empty(self):
        return not self.items


SimpleQueue = Queue


class LifoQueue(Queue):
    def _next(self):
        return -1


class PriorityQueue(Queue):
    def _next(self):
        return self.items.index(min(self.items))
