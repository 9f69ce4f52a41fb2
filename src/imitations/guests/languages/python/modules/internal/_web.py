"""Flask's request object and HTTP errors."""
import json

from _site import Headers, Unknown, ask, module_named

_titles = {
    400: ("Bad Request", "The browser (or proxy) sent a request that this server could not understand."),
    401: ("Unauthorized", "The server could not verify that you are authorized to access the URL requested."),
    403: ("Forbidden", "You don't have the permission to access the requested resource."),
    404: (
        "Not Found",
        "The requested URL was not found on the server. If you entered the URL manually please check your spelling and try again.",
    ),
    405: ("Method Not Allowed", "The method is not allowed for the requested URL."),
    409: (
        "Conflict",
        "A conflict happened while processing the request. The resource might have been modified while the request was being processed.",
    ),
    415: ("Unsupported Media Type", "The server does not support the media type transmitted in the request."),
    422: ("Unprocessable Entity", "The request was well-formed but was unable to be followed due to semantic errors."),
    429: ("Too Many Requests", "This user has exceeded an allotted request count. Try again later."),
    503: (
        "Service Unavailable",
        "The server is temporarily unable to service your request due to maintenance downtime or capacity problems. Please try again later.",
    ),
    500: (
        "Internal Server Error",
        "The server encountered an internal error and was unable to complete your request. Either the server is overloaded or there is an error in the application.",
    ),
}


class HTTPException(Exception):
    code = description = None

    def __init__(self, description=None):
        self.name, usual = _titles.get(self.code) or (module_named("http").phrases.get(self.code, "Unknown Error"), "")
        self.description = description or self.description or usual

    def __str__(self):
        return "%s %s: %s" % (self.code, self.name, self.description)

    def get_response(self):
        return module_named("flask").make_response(self)


errors_by_code = {code: type(name.replace(" ", ""), (HTTPException,), {"code": code}) for code, (name, _) in _titles.items()}


def abort(code, description=None):
    raise (errors_by_code.get(code) or type("HTTPException", (HTTPException,), {"code": code}))(description)


def _unquoted(text):
    parts = text.replace("+", " ").split("%")
    data = parts[0].encode()
    for part in parts[1:]:
        data += bytes([int(part[:2], 16)]) + part[2:].encode()
    return data.decode()


def _fields(text):
    pairs = [pair.split("=", 1) for pair in text.split("&") if pair]
    return Fields([(_unquoted(pair[0]), _unquoted(pair[1]) if len(pair) > 1 else "") for pair in pairs])


def cookies_in(headers):
    return [one.strip().split("=", 1) for one in headers.get("cookie", "").split(";") if "=" in one]


class BadRequestKeyError(KeyError):
    pass


class Fields(dict):
    def __init__(self, pairs=()):
        super().__init__(reversed(pairs))
        self.pairs = pairs

    def getlist(self, name):
        return [value for one, value in self.pairs if one == name]

    def to_dict(self):
        return dict(self.items())

    def get(self, name, default=None, type=None):
        value = super().get(name, default)
        try:
            return type(value) if type and name in self else value
        except ValueError:
            return default

    def __getitem__(self, name):
        if name not in self:
            raise BadRequestKeyError(name)
        return self.get(name)


class RequestHeaders(Headers):
    def __iter__(self):
        return iter(self.items())


class ResponseHeaders(dict):
    spellings = ()

    def __setitem__(self, name, value):
        self.spellings += (name,)
        self.update({name.lower(): str(value)})

    add = set = __setitem__

    def get(self, name, default=None):
        return super().get(name.lower(), default)

    def __getitem__(self, name):
        if name not in self:
            raise KeyError(name)
        return self.get(name)

    def __contains__(self, name):
        return self.get(name) is not None


class _Login:
    def __init__(self, header):
        kind, _, self.token = header.partition(" ")
        self.type, self.username, self.password = kind.lower(), None, None
        if self.type == "basic":
            self.username, _, self.password = module_named("base64").b64decode(self.token).decode().partition(":")
            self.token = None


class _Agent(str):
    string = property(str)


class Request:
    scheme = "http"
    is_secure = False
    endpoint = url_rule = view_args = None
    authorization = property(lambda self: _Login(self.headers["authorization"]) if "authorization" in self.headers else None)
    json = property(lambda self: self.get_json())
    form = property(lambda self: self.files or self._form)

    @property
    def files(self):
        if "multipart" in self.mimetype:
            raise Unknown()
        return Fields()

    def take(self, given):
        path, _, query = given["path"].partition("?")
        self.method = given["method"]
        self.has_failed = False
        self.path = _unquoted(path)
        self.full_path = given["path"]
        self.headers = RequestHeaders(given["headers"])
        self.host = self.headers.get("host", "localhost")
        self.host_url = self.url_root = "http://" + self.host + "/"
        self.base_url = "http://" + self.host + path
        self.url = "http://" + self.host + given["path"]
        self.remote_addr = given["client"]
        self.environ = {"HTTP_" + name.upper().replace("-", "_"): value for name, value in given["headers"].items()}
        self.environ.update({"REMOTE_ADDR": self.remote_addr, "REQUEST_METHOD": self.method, "PATH_INFO": self.path})
        self.access_route = [one.strip() for one in self.headers.get("x-forwarded-for", self.remote_addr).split(",")]
        self.user_agent = _Agent(self.headers.get("user-agent", ""))
        self.referrer = self.headers.get("referer")
        self.content_type = self.headers.get("content-type")
        self.mimetype = (self.content_type or "").split(";")[0]
        self.content_length = len(given["body"].encode()) or None
        self.is_json = "json" in (self.content_type or "")
        self.query_string = query.encode()
        self.args = _fields(query)
        self.data = given["body"].encode()
        is_form = "x-www-form-urlencoded" in self.headers.get("content-type", "")
        self._form = _fields(given["body"]) if is_form else Fields()
        self.values = self._form or self.args
        self.cookies = Fields(cookies_in(self.headers))
        self._json = None

    def get_json(self, force=False, silent=False, cache=True):
        # For non-JSON content, Flask before 2.1 returns None instead of raising. Old programs rely on that in GET
        # requests even if they don't pin Flask, so GET and HEAD always return None.
        is_quiet = silent or self.method in ("GET", "HEAD")
        if not (force or self.is_json):
            why = "Did not attempt to load JSON data because the request Content-Type was not 'application/json'."
            return None if is_quiet or ask("is old", "flask") else abort(415, why)
        try:
            self._json = self._json or json.loads(self.data)
            return self._json
        except ValueError:
            return None if is_quiet else abort(400)

    def get_data(self, as_text=False):
        return self.data.decode() if as_text else self.data
