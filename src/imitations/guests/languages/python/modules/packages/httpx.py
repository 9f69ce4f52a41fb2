"""The common functions of `httpx`, built on `requests`."""
from _program import driven, waits
from _site import Failure, Unknown, ask
import requests


class HTTPError(Failure):
    pass


class RequestError(HTTPError):
    pass


class ConnectError(RequestError):
    pass


class TimeoutException(RequestError):
    pass


class HTTPStatusError(HTTPError):
    def __init__(self, message, request=None, response=None):
        super().__init__(message)
        self.response = response


ConnectTimeout = ReadTimeout = TimeoutException


def Timeout(timeout=None, **parts):
    """Returns the read timeout in seconds, which stands in for httpx's `Timeout` object."""
    return parts.get("read", timeout)


class Response(requests.Response):
    def __init__(self, answer, url):
        super().__init__({"status": answer.status_code, "body": answer.text, "headers": answer.headers})
        self.url = url
        self.is_success = 200 <= self.status_code < 300
        self.is_error = self.status_code >= 400

    def raise_for_status(self):
        if not self.is_success:
            kind = "Server error" if self.status_code >= 500 else "Client error" if self.is_error else "Redirect response"
            raise HTTPStatusError("%s '%d' for url '%s'" % (kind, self.status_code, self.url), response=self)
        return self


_methods = ("get", "post", "put", "patch", "delete", "head")


class Client:
    def __init__(self, base_url="", headers=None, auth=None, params=None, timeout=5, **options):
        self._timeout = timeout
        self._base = base_url.rstrip("/")
        self._session = requests.Session()
        self.headers = self._session.headers = dict(headers or {})
        self._session.auth = auth
        self._session.params = params or {}
        self.request = self._made(self._send)
        for name in _methods:
            setattr(self, name, self._made(lambda url, _name=name, **given: self._send(_name, url, **given)))

    _made = staticmethod(waits)

    def _send(self, method, url, content=None, data="", **given):
        url = url if "://" in url else self._base + "/" + url.lstrip("/")
        if "files" in given:
            ask("lacks", "httpx.files")
            raise Unknown()
        try:
            answer = yield from self._session._send(method, url, content or data, **given)
        except requests.ConnectionError as error:
            is_unknown = "NameResolutionError" in str(error)
            raise ConnectError("[Errno -2] Name or service not known" if is_unknown else "[Errno 111] Connection refused")
        if answer._seconds > (given.get("timeout", self._timeout) or answer._seconds):
            raise TimeoutException("timed out")
        return Response(answer, url)

    def close(self):
        self._session.close()

    def __enter__(self):
        return self

    def __exit__(self, *rest):
        pass


class AsyncClient(Client):
    @staticmethod
    def _made(work):
        async def call(*values, **named):
            return driven(work(*values, **named))

        return call

    async def aclose(self):
        self.close()

    async def __aenter__(self):
        return self

    async def __aexit__(self, *rest):
        pass


def _alone(name):
    return waits(lambda url, **given: Client()._send(name, url, **given))


get, post, put, patch, delete, head = [_alone(name) for name in _methods]
