"""The `redis` package, a client for the simulated Redis."""
import json
import os
import sys

from _program import waits
from _site import Failure, ask_server


class RedisError(Failure):
    pass


class ConnectionError(RedisError):
    pass


class TimeoutError(RedisError):
    pass


class AuthenticationError(ConnectionError):
    pass


class ResponseError(RedisError):
    pass


class WatchError(RedisError):
    pass


class PubSubError(RedisError):
    pass


class exceptions:
    PubSubError = PubSubError
    WatchError = WatchError
    RedisError = RedisError
    ConnectionError = ConnectionError
    TimeoutError = TimeoutError
    ResponseError = ResponseError
    AuthenticationError = AuthenticationError


sys.modules["redis.exceptions"] = exceptions
# The result types of commands whose replies need converting.
_types = {"expire": bool, "hexists": bool, "setnx": bool, "smembers": set, "zincrby": float, "zscore": float}


def _number(text):
    try:
        return float(text) if "." in text else int(text)
    except ValueError:
        return text


class ConnectionPool:
    def __init__(self, **options):
        self.connection_kwargs = options

    @classmethod
    def from_url(cls, url, **options):
        return cls(**dict(options, **Redis.from_url(url, **options).place))


class Redis:
    def __init__(self, host="localhost", port=6379, db=0, password=None, decode_responses=False, connection_pool=None, **options):
        if connection_pool:
            return Redis.__init__(self, **connection_pool.connection_kwargs)
        self.place = {"host": host, "port": int(port), "password": password or ""}
        # Python 2 programs always get decoded replies, because Python 2 doesn't distinguish bytes from strings.
        self.decodes = decode_responses or os.environ.get("PYTHON_VERSION", "").startswith("2.")
        self.blpop = waits(lambda keys, timeout=0: self._popped("LPOP", keys, timeout))
        self.brpop = waits(lambda keys, timeout=0: self._popped("RPOP", keys, timeout))

    @classmethod
    def from_url(cls, url, **options):
        place = url.split("://", 1)[-1].split("/")[0]
        password = None
        if "@" in place:
            user, place = place.rsplit("@", 1)
            password = user.split(":", 1)[-1]
        host, _, port = place.partition(":")
        return cls(host, port or 6379, password=password, **options)

    def _shown(self, value):
        if isinstance(value, list):
            return [self._shown(one) for one in value]
        if isinstance(value, dict):
            if "error" in value:
                code, _, words = value["error"].partition(" ")
                raise AuthenticationError(words) if code in ("NOAUTH", "WRONGPASS") else ResponseError(value["error"])
            return True
        return value.encode() if isinstance(value, str) and not self.decodes else value

    def execute_command(self, *words, **headers):
        host, port = self.place["host"], self.place["port"]
        headers["authorization"] = self.place["password"]
        failure, value = ask_server("redis", host, port, headers, json.dumps([self._word(one) for one in words]))
        if failure:
            number, text = (-2, "Name or service not known") if failure == "unknown" else (111, "Connection refused")
            raise ConnectionError("Error %d connecting to %s:%d. %s." % (number, host, port, text))
        return self._shown(value)

    def _word(self, value):
        if hasattr(type(value), "total_seconds"):
            value = int(value.total_seconds())
        return value.decode() if isinstance(value, bytes) else str(value)

    def _popped(self, command, keys, timeout):
        """Implements a blocking pop by polling the lists until one has an item."""
        waited = 0
        while True:
            for name in [keys] if isinstance(keys, (str, bytes)) else keys:
                value = self.execute_command(command, name)
                if value is not None:
                    return self._shown(self._word(name)), value
            if timeout and waited >= timeout:
                return None
            yield ("sleep", 0.1)
            waited += 0.1

    def set(self, name, value, ex=None, px=None, nx=False, xx=False):
        more = ["EX", ex] if ex else ["PX", px] if px else []
        return self.execute_command("SET", name, value, *(more + ["NX"] * nx + ["XX"] * xx))

    def hset(self, name, key=None, value=None, mapping=None):
        fields = [] if key is None else [key, value]
        for one in mapping or {}:
            fields += [one, mapping[one]]
        return self.execute_command("HSET", name, *fields)

    def hmset(self, name, mapping):
        return self.execute_command("HMSET", name, *[word for pair in mapping.items() for word in pair])

    def mset(self, mapping):
        return self.execute_command("MSET", *[word for pair in mapping.items() for word in pair])

    def zadd(self, name, mapping):
        return self.execute_command("ZADD", name, *[word for one in mapping for word in (mapping[one], one)])

    def setex(self, name, time, value):
        return self.execute_command("SETEX", name, time, value)

    def hincrby(self, name, key, amount=1):
        return self.execute_command("HINCRBY", name, key, amount)

    def mget(self, keys, *more):
        return self.execute_command("MGET", *([keys] if isinstance(keys, (str, bytes)) else list(keys)) + list(more))

    def keys(self, pattern="*"):
        return self.execute_command("KEYS", pattern)

    def scan_iter(self, match="*", count=None):
        return map(lambda one: one, self.keys(match))

    def zrange(self, name, start, end, desc=False, withscores=False):
        found = self.execute_command("ZREVRANGE" if desc else "ZRANGE", name, start, end, *["WITHSCORES"] * withscores)
        return list(zip(found[::2], map(float, found[1::2]))) if withscores else found

    def zrevrange(self, name, start, end, withscores=False):
        return self.zrange(name, start, end, True, withscores)

    def info(self, section=None):
        found = {}
        for line in self._word(self.execute_command("INFO", *[section] * bool(section))).splitlines():
            name, colon, value = line.partition(":")
            if colon:
                pairs = [one.split("=", 1) for one in value.split(",") if "=" in one]
                found[name] = {key: _number(one) for key, one in pairs} if len(pairs) > 1 else _number(value)
        return found

    def close(self):
        pass

    def hgetall(self, name):
        found = self.execute_command("HGETALL", name)
        return {found[at]: found[at + 1] for at in range(0, len(found), 2)}

    def incr(self, name, amount=1):
        return self.execute_command("INCRBY", name, amount)

    def decr(self, name, amount=1):
        return self.execute_command("DECRBY", name, amount)

    def pipeline(self, transaction=True):
        return Pipeline(self)

    def pubsub(self, ignore_subscribe_messages=False, **options):
        from redis._pubsub import PubSub

        return PubSub(self, ignore_subscribe_messages)

    def __getattr__(self, name):
        if name.startswith("_"):
            raise AttributeError(name)
        if name == "lock":
            raise NotImplementedError("redis." + name)
        typed = lambda value: _types[name](value) if name in _types and value is not None else value
        return lambda *words: typed(self.execute_command(*{"delete": "DEL"}.get(name, name.upper()).split("_") + list(words)))


class Pipeline:
    """Queues commands until `execute`, then runs them without interruption by other clients."""

    def __init__(self, client):
        self.client = client
        self.calls = []
        self.is_watching = False

    def __enter__(self):
        return self

    def __exit__(self, *error):
        self.calls = []

    def watch(self, *names):
        self.is_watching = True

    def multi(self):
        self.is_watching = False

    unwatch = multi

    def execute(self):
        self.is_watching = False
        calls, self.calls = self.calls, []
        return [getattr(self.client, name)(*words, **options) for name, words, options in calls]

    def __getattr__(self, name):
        if self.is_watching:
            return getattr(self.client, name)
        return lambda *words, **options: self.calls.append((name, words, options)) or self


StrictRedis = Redis
from_url = Redis.from_url


def Sentinel(*words, **options):
    from redis import sentinel

    return sentinel.Sentinel(*words, **options)
