"""Redis clients that ask Sentinel for their server's address before each command."""
from redis import ConnectionError, Redis, ResponseError


class MasterNotFoundError(ConnectionError):
    pass


class _Found(Redis):
    def __init__(self, find, options):
        super().__init__(**options)
        self.find = find

    def execute_command(self, *words, **headers):
        self.place["host"], self.place["port"] = self.find()
        return super().execute_command(*words, **headers)


class Sentinel:
    def __init__(self, sentinels, min_other_sentinels=0, sentinel_kwargs=None, **options):
        own = dict(sentinel_kwargs or {}, decode_responses=True)
        self.sentinels = [Redis(host, port, **own) for host, port in sentinels]
        self.options = options

    def _well(self, kind, name):
        """Returns the addresses of the servers that are up, according to the first sentinel that knows any."""
        for sentinel in self.sentinels:
            try:
                found = sentinel.execute_command("SENTINEL", kind, name)
            except (ConnectionError, ResponseError):
                continue
            servers = [dict(zip(one[::2], one[1::2])) for one in ([found] if kind == "master" else found)]
            places = [(one["ip"], int(one["port"])) for one in servers if "_down" not in one["flags"]]
            if places:
                return places
        return []

    def discover_master(self, name):
        for place in self._well("master", name):
            return place
        raise MasterNotFoundError("No master found for %r" % name)

    def discover_slaves(self, name):
        return self._well("slaves", name)

    def master_for(self, name, **options):
        return _Found(lambda: self.discover_master(name), dict(self.options, **options))

    def slave_for(self, name, **options):
        return _Found(lambda: (self.discover_slaves(name) or [self.discover_master(name)])[0], dict(self.options, **options))
