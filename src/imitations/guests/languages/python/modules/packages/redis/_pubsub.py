"""Subscriptions to Redis channels."""
from threading import Thread

from _program import Called, driven, waits
from _site import _turn, ask
from redis import PubSubError, ResponseError


class PubSub:
    count = 0

    def __init__(self, client, ignores):
        PubSub.count += 1
        self._id = PubSub.count
        self._client = client
        self.ignore_subscribe_messages = ignores
        self.get_message = waits(self._get)
        self.next_message = waits(self._next)
        self.close()

    def close(self):
        ask("hang up", self._id)
        # The subscribed channels and patterns, each with its handler or None.
        self.channels, self.patterns = {}, {}
        self._came = []
        self._misses = self._missed = 0

    reset = close

    def __enter__(self):
        return self

    def __exit__(self, *error):
        self.close()

    @property
    def subscribed(self):
        return bool(self.channels or self.patterns or self._came)

    def _names(self, given):
        return [self._client._word(name) for one in given for name in (one if isinstance(one, (list, tuple, set)) else [one])]

    def _send(self, command, names):
        try:
            self._came += self._client.execute_command(command, *names, subscriber=self._id)
        except ResponseError as error:
            raise NotImplementedError(str(error)) if "simulated" in str(error) else error

    def _fetch(self):
        """Fetches new messages. If the server has stopped, subscribes again, which fails until it is back."""
        came = ask("messages", self._id)
        if came is not False:
            self._came += self._client._shown(came)
            return
        for command, names in (("subscribe", self.channels), ("psubscribe", self.patterns)):
            if names:
                self._send(command, names)

    def _join(self, command, known, given, handlers):
        names = {name: None for name in self._names(given)}
        names.update(handlers)
        self._fetch()
        self._send(command, names)
        known.update(names)

    def _leave(self, command, known, given):
        names = self._names(given) or list(known)
        self._fetch()
        self._came += self._client._shown(ask("unsubscribe", [self._id, command, names]))
        for name in names:
            known.pop(name, None)

    def subscribe(self, *names, **handlers):
        self._join("subscribe", self.channels, names, handlers)

    def psubscribe(self, *names, **handlers):
        self._join("psubscribe", self.patterns, names, handlers)

    def unsubscribe(self, *names):
        self._leave("unsubscribe", self.channels, names)

    def punsubscribe(self, *names):
        self._leave("punsubscribe", self.patterns, names)

    def _get(self, ignore_subscribe_messages=False, timeout=0):
        _turn()
        last = None if timeout is None else ask("clock") + timeout
        while not self._came:
            self._fetch()
            if self._came:
                break
            left = 1 if last is None else last - ask("clock")
            if left <= 0:
                # A tight polling loop would slow the simulation down, so after many misses it waits for the next
                # message.
                self._misses = self._misses + 1 if last - self._missed < 0.05 else 0
                if self._misses > 500:
                    yield ("message", 0.5)
                self._missed = ask("clock")
                return None
            yield ("message", min(left, 1))
        self._misses = 0
        words = self._came.pop(0)
        word = self._client._word
        kind = word(words[0])
        message = {"type": kind, "pattern": words[1] if kind == "pmessage" else None, "channel": words[-2], "data": words[-1]}
        if not kind.endswith("message"):
            return None if ignore_subscribe_messages or self.ignore_subscribe_messages else message
        handler = (self.channels if kind == "message" else self.patterns).get(word(words[1]))
        if not handler:
            return message
        value = (handler.work if isinstance(handler, Called) else handler)(message)
        if hasattr(value, "send"):
            yield from value

    def _next(self):
        """Returns the next message. `calls.ts` rewrites `for message in pubsub.listen()` to call this."""
        while self.subscribed:
            message = yield from self._get(timeout=None)
            if message:
                return message

    def listen(self):
        while message := driven(self._next()):
            yield message

    def run_in_thread(self, sleep_time=0, daemon=False, exception_handler=None):
        for kind, known in (("Channel", self.channels), ("Pattern", self.patterns)):
            for name in known:
                if not known[name]:
                    raise PubSubError("%s: '%s' has no handler registered" % (kind, self._client._shown(name)))
        thread = _Worker(self, daemon, exception_handler)
        thread.start()
        return thread


class _Worker(Thread):
    def __init__(self, pubsub, daemon, on_error):
        super().__init__(daemon=daemon)
        self.pubsub, self.on_error = pubsub, on_error
        self.is_stopped = False

    def run(self):
        while not self.is_stopped:
            try:
                yield from self.pubsub._get(True, 1)
            except Exception as error:
                if not self.on_error:
                    raise
                self.on_error(error, self.pubsub, self)
                yield ("sleep", 0.1)

    def stop(self):
        self.is_stopped = True
        self.pubsub.close()
