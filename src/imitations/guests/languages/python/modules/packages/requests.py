"""The `requests` package, an HTTP client for the simulated web servers."""
import sys
from datetime import timedelta
from json import JSONDecodeError, dumps, loads

from _program import waits
from _site import Failure, Headers


class RequestException(Failure):
    response = None


class ConnectionError(RequestException):
    pass


class HTTPError(RequestException):
    pass


class Timeout(RequestException):
    pass


class exceptions:
    HTTPError = HTTPError
    Timeout = ConnectTimeout = ReadTimeout = Timeout
    RequestException = RequestException
    ConnectionError = ConnectionError
    JSONDecodeError = JSONDecodeError


sys.modules["requests.exceptions"] = exceptions


class Response:
    encoding = "utf-8"
    reason = property(lambda self: __import__("http").phrases.get(self.status_code, ""))
    elapsed = property(lambda self: timedelta(seconds=self._seconds))

    def __init__(self, told, url=""):
        self.url = url + "/" * (url.count("/") == 2)
        self.status_code = told["status"]
        self.ok = self.status_code < 400
        self.text = told["body"]
        self.content = self.text.encode()
        self.headers = Headers(told["headers"])
        self._seconds = told.get("took", 0) / 1e6

    def json(self):
        return loads(self.text)

    def __bool__(self):
        return self.ok

    def __repr__(self):
        return "<Response [%d]>" % self.status_code

    def close(self):
        pass

    def raise_for_status(self):
        if not self.ok:
            side = "Client" if self.status_code < 500 else "Server"
            error = HTTPError("%d %s Error: %s for url: %s" % (self.status_code, side, self.reason, self.url))
            error.response = self
            raise error


def _request(method, url, data="", json=None, headers=None, params=None, auth=None, session=None, **options):
    from binascii import b2a_base64
    from urllib.parse import urlencode

    headers = _dict_of(headers or {})
    data = data.decode() if isinstance(data, bytes) else data
    if auth:
        headers["Authorization"] = "Basic " + b2a_base64(("%s:%s" % tuple(auth)).encode()).decode().strip()
    if json is not None:
        data = dumps(json)
        headers["content-type"] = "application/json"
    elif isinstance(data, dict):
        data = urlencode(data)
        headers["content-type"] = "application/x-www-form-urlencoded"
    url += ("&" if "?" in url else "?") + urlencode(params) if params else ""
    told = yield ("http", {"method": method.upper(), "url": url, "headers": headers, "body": data or "", "session": session})
    if "failure" in told:
        raise ConnectionError(_reason(url, told["failure"]))
    return Response(told, url)


def _reason(url, failure):
    """Returns urllib3's message for a failed connection."""
    from urllib.parse import urlparse

    place = urlparse(url)
    kind = place.scheme.upper()
    connection = "<urllib3.connection.%sConnection object at 0x7f3c1a2b4d10>" % kind
    if failure.startswith("Failed to resolve"):
        cause = 'NameResolutionError("%s: %s ([Errno -2] Name or service not known)")' % (connection, failure)
    elif failure.endswith("refused"):
        cause = "NewConnectionError('%s: Failed to establish a new connection: [Errno 111] Connection refused')" % connection
    else:
        return failure
    port = place.port or (443 if kind == "HTTPS" else 80)
    path = (place.path or "/") + ("?" + place.query if place.query else "")
    pool = "%sConnectionPool(host='%s', port=%s)" % (kind, place.hostname, port)
    return "%s: Max retries exceeded with url: %s (Caused by %s)" % (pool, path, cause)


request = waits(_request)


def _methods(send):
    def one(method):
        return waits(lambda url, *values, **options: send(method, url, *values, **options))

    return [one(method) for method in ("get", "post", "put", "patch", "delete", "head")]


get, post, put, patch, delete, head = _methods(_request)


class Session:
    _count = 0

    def __init__(self):
        self.close()
        self.headers = {}
        self.params = {}
        self.auth = None
        self.get, self.post, self.put, self.patch, self.delete, self.head = _methods(self._send)
        self.request = waits(self._send)

    def _send(self, method, url, *values, headers=None, params=None, auth=None, **options):
        both = {name.lower(): (name, value) for one in (self.headers, headers or {}) for name, value in one.items()}
        headers = {name: value for name, value in both.values() if value is not None}
        asked = dict(self.params)
        asked.update(params or {})
        return _request(method, url, *values, headers=headers, params=asked, auth=auth or self.auth, session=self._number, **options)

    def close(self):
        """Closes the session's connections, so that later requests open new ones."""
        Session._count += 1
        self._number = Session._count

    def __enter__(self):
        return self

    def __exit__(self, *rest):
        pass
