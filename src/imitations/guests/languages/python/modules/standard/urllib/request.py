"""Python's `urllib.request` module, an HTTP client for the simulated web servers."""
import io

from _program import waits
from urllib.error import HTTPError, URLError


class Request:
    def __init__(self, url, data=None, headers=None, method=None):
        self.url = url
        self.data = data
        self.headers = headers or {}
        self.method = method or ("GET" if data is None else "POST")


def _urlopen(request, data=None, timeout=None, **options):
    request = request if isinstance(request, Request) else Request(request, data)
    body = (request.data or b"").decode()
    told = yield ("http", {"method": request.method, "url": request.url, "headers": request.headers, "body": body})
    if "failure" in told:
        refused = "refused" in told["failure"]
        raise URLError("[Errno 111] Connection refused" if refused else "[Errno -2] Name or service not known")
    if told["status"] >= 400:
        raise HTTPError(request.url, told["status"], told["body"])
    return Answer(told)


urlopen = waits(_urlopen)


class Answer:
    def __init__(self, told):
        self.status = self.code = told["status"]
        self.headers = told["headers"]
        self.file = io.BytesIO(told["body"].encode())
        self.read = self.file.read

    def getcode(self):
        return self.status

    def __iter__(self):
        return iter(self.file.read().splitlines(True))

    def __enter__(self):
        return self

    def __exit__(self, *rest):
        pass
