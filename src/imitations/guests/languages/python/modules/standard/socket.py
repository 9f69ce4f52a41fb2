"""Python's `socket` module: name lookups, addresses and port checks."""
from _program import waits
from _site import Unknown, ask

AF_UNSPEC = 0
AF_INET = 2
IPPROTO_TCP = 6
SOCK_STREAM = 1
SOCK_DGRAM = 2
SOL_SOCKET = 1
SO_REUSEADDR = 2
timeout = TimeoutError
error = OSError


class gaierror(OSError):
    pass


class herror(OSError):
    pass


def gethostname():
    return ask("program")["hostname"]


getfqdn = gethostname


def gethostbyname_ex(name):
    found = [name] if name.replace(".", "").isdigit() else ask("addresses", name)
    if not found:
        raise gaierror("[Errno -2] Name or service not known")
    return name, [], found


def gethostbyname(name):
    return gethostbyname_ex(name)[2][0]


def getaddrinfo(host, port, family=0, type=0, proto=0, flags=0):
    kinds = [one for one in ((1, 6), (2, 17), (3, 0)) if type in (0, one[0]) and proto in (0, one[1])]
    return [(AF_INET, kind, number, "", (address, int(port or 0))) for address in gethostbyname_ex(host)[2] for kind, number in kinds]


def _connected(address):
    """Tries to connect to a port. Returns 0 on success, or the error number."""
    host, port = address
    told = yield ("port", {"host": str(host), "port": int(port)})
    if told == "unknown":
        raise gaierror("[Errno -2] Name or service not known")
    return {"open": 0, "refused": 111, "absent": 113, "unrouted": 101}.get(told, 110)


class socket:
    """A socket that can only test whether a connection succeeds. Sending and receiving aren't simulated."""

    def __init__(self, family=AF_INET, type=SOCK_STREAM, proto=0):
        self.type = type
        self._peer = None
        self.connect = waits(self._connect)
        self.connect_ex = waits(_connected)

    def settimeout(self, seconds):
        pass

    def setsockopt(self, *_):
        pass

    def _connect(self, address):
        self._peer = address[0]
        # Connecting a UDP socket only selects its route.
        number = 0 if self.type == SOCK_DGRAM else (yield from _connected(address))
        if number == 111:
            raise ConnectionRefusedError("[Errno 111] Connection refused")
        if number in (101, 113):
            raise OSError("[Errno %d] %s" % (number, "No route to host" if number == 113 else "Network is unreachable"))
        if number:
            raise TimeoutError("timed out")

    def getsockname(self):
        address = self._peer and gethostbyname(self._peer)
        source = "127.0.0.1" if address and address.startswith("127.") else address and ask("source", address)
        if not source:
            raise Unknown("socket.getsockname")
        return source, 45678

    def close(self):
        pass

    def __enter__(self):
        return self

    def __exit__(self, *rest):
        pass

    def __getattr__(self, name):
        raise Unknown("socket." + name)


def _create_connection(address, timeout=None, **options):
    one = socket()
    yield from one._connect(address)
    return one


create_connection = waits(_create_connection)


def setdefaulttimeout(seconds):
    pass


def inet_aton(address):
    parts = address.split(".")
    if len(parts) != 4 or not all(one.isdigit() and int(one) < 256 for one in parts):
        raise OSError("illegal IP address string passed to inet_aton")
    return bytes([int(one) for one in parts])


def inet_ntoa(data):
    return ".".join([str(one) for one in data])
