"""The parts of FastAPI that small applications use."""
import builtins
import json
import re
import sys

from _program import Called, at_start, driven
from _site import Unknown, aliases, ask, is_of_application, marked, module_named, traceback_of, types_of
from _stand_in import StandIn, lacked
from _web import ResponseHeaders, _fields, _unquoted, cookies_in
from flask import Rule
from pydantic import BaseModel, Field, ValidationError, below, converted, fault, model_named, plain

from fastapi.responses import HTMLResponse, JSONResponse, PlainTextResponse, RedirectResponse, Response


class HTTPException(Exception):
    def __init__(self, status_code, detail=None, headers=None):
        self.status_code = status_code
        self.detail = detail
        self.headers = headers or {}

    @staticmethod
    def of(status_code, detail=None, headers=None):
        """Creates the exception. Programs are rewritten to call this, because MicroPython's exceptions take no keyword
        arguments.
        """
        return HTTPException(status_code, detail, headers)


class _Refused(ValidationError):
    """Raised if a request fails validation. Any other `ValidationError` is a server error."""


class _Status:
    def __getattr__(self, name):
        return int(name.split("_")[1])


status = _Status()


class _Given(Field):
    """A default value that says where in the request a parameter comes from, such as `Query` or `Header`."""


class Query(_Given):
    place = "query"


class Path(_Given):
    place = "path"


class Header(_Given):
    place = "header"


class Body(_Given):
    place = "body"


class Form(_Given):
    place = "form"


class Cookie(_Given):
    place = "cookie"


class Depends:
    def __init__(self, dependency=None, use_cache=True, **options):
        self.work, self.is_kept = dependency, use_cache

    def with_default(self, default):
        return self


Security = Depends


class BackgroundTasks:
    """FastAPI's background tasks, which run immediately here."""

    def add_task(self, work, *values, **named):
        _first(work(*values, **named))


class _Address:
    def __init__(self, host):
        self.host = host
        self.port = 40000


class _Url:
    scheme = "http"

    def __init__(self, netloc, rest):
        self.netloc, self.hostname, self._rest = netloc, netloc.split(":")[0], rest
        self.path, _, self.query = rest.partition("?")

    def __str__(self):
        return "http://" + self.netloc + self._rest


class _State:
    pass


class Request:
    def __init__(self, given, app):
        self.method, self.app, self.state = given["method"], app, _State()
        self.headers = ResponseHeaders(given["headers"])
        self.cookies = dict(cookies_in(self.headers))
        self.client = _Address(given["client"])
        self.url, self.base_url = [_Url(self.headers.get("host", "localhost"), one) for one in (given["path"], "/")]
        self.query_params = _fields(given["path"].partition("?")[2])
        self.text = given["body"]

    async def body(self):
        return self.text.encode()

    async def json(self):
        return json.loads(self.text)


class APIRouter:
    def __init__(self, prefix="", dependencies=None, on_startup=None, lifespan=None, **options):
        self.prefix = prefix
        self.dependencies = list(dependencies or ())
        self.views = []
        self.starts = [lambda: lifespan(self)] if lifespan else list(on_startup or ())

    def __getattr__(self, name):
        if name == "answer":
            raise AttributeError(name)
        return StandIn("fastapi." + name)

    def add_event_handler(self, name, work):
        if name == "startup":
            self.starts.append(work)
        return work

    def on_event(self, name):
        return lambda work: self.add_event_handler(name, work)

    def add_api_route(self, path, endpoint, **options):
        self.api_route(path, **options)(endpoint)

    def api_route(self, path, methods=("GET",), dependencies=None, **options):
        def add(view):
            whole = re.sub("{([^}:]+):([a-z]+)}", "<\\2:\\1>", self.prefix + path) if ":" in path else self.prefix + path
            rule = Rule(whole.replace("{", "<").replace("}", ">"), methods, view)
            rule.options, rule.dependencies = options, self.dependencies + list(dependencies or ())
            self.views.append(rule)
            return view

        return add

    def get(self, path, **options):
        return self.api_route(path, ("GET",), **options)

    def post(self, path, **options):
        return self.api_route(path, ("POST",), **options)

    def put(self, path, **options):
        return self.api_route(path, ("PUT",), **options)

    def patch(self, path, **options):
        return self.api_route(path, ("PATCH",), **options)

    def delete(self, path, **options):
        return self.api_route(path, ("DELETE",), **options)

    def head(self, path, **options):
        return self.api_route(path, ("HEAD",), **options)

    def options(self, path, **options):
        return self.api_route(path, ("OPTIONS",), **options)

    def include_router(self, router, prefix="", dependencies=None, **options):
        if isinstance(router, StandIn):
            return
        self.starts += router.starts
        for rule in router.views:
            self.api_route(prefix + rule.path, rule.methods, list(dependencies or ()) + rule.dependencies, **rule.options)(rule.view)


def _value(name, type, default, given):
    """Returns a parameter's value from the request. Raises FastAPI's validation error if it is missing or invalid."""
    request = given["request"]
    if type in aliases:
        type, default = aliases[type].item[0], marked(aliases[type].item[1:], default)
    if type == "Request":
        return request
    if type == "Response":
        return given["response"]
    if type == "BackgroundTasks":
        return BackgroundTasks()
    if isinstance(default, Depends):
        return _dependency(default, given, type)
    place = getattr(default, "place", None) or ("path" if name in given["path"] else "body" if model_named(type) else "query")
    field = default if isinstance(default, _Given) else Field()
    if place == "body":
        body = json.loads(request.text) if request.text else None
        if isinstance(default, Body) and model_named(type) is None and isinstance(body, dict) and type not in ("dict", "Dict"):
            body = body.get(name)
        if body is None and default in (..., None):
            raise ValidationError(fault("missing", "Field required", None, "body"))
        return _converted(field, body, type, "body")
    values = given.get(place) or {}
    key = getattr(default, "alias", None) or (name.replace("_", "-") if place == "header" else name)
    if isinstance(default, _Given):
        default = default.default
    if key in values:
        return _converted(field, values[key], type, place, key)
    if default is ...:
        raise ValidationError(fault("missing", "Field required", None, place, key))
    return default


def _dependency(depends, given, type=""):
    """Returns the value of a dependency, which runs once per request."""
    work = depends.work
    if work is None and type != "OAuth2PasswordRequestForm":
        raise Unknown()
    work = work or module_named("fastapi.security").OAuth2PasswordRequestForm
    if isinstance(work, StandIn):
        return work()
    if id(work) not in given["made"] or not depends.is_kept:
        given["made"][id(work)] = _called(work, given)
    return given["made"][id(work)]


def _parameters(work):
    """Returns the parameters of a function, a class or a callable object."""
    if isinstance(work, Called):
        return types_of(work.work)
    if isinstance(work, type):
        return types_of(getattr(work, "__init__", None))
    return types_of(work) or types_of(getattr(type(work), "__call__", None))


def _converted(field, value, type, *places):
    try:
        return field.checked(value, type)
    except ValidationError as error:
        for place in reversed(places):
            error.faults = below(place, error)
        raise error


def _called(work, given, dependencies=()):
    """Calls a function with the parameters that it takes from the request, and returns its result."""
    values = {}
    faults = []
    for one in dependencies:
        try:
            _dependency(one, given)
        except ValidationError as error:
            faults += error.faults
    for name, type, default in _parameters(work):
        if name == "return":
            continue
        try:
            values[name] = _value(name, type, default() if default else ..., given)
        except ValidationError as error:
            faults += error.faults
    if faults:
        raise _Refused(*faults)
    value = work(**values)
    if hasattr(value, "send"):
        given["open"].append(value)
    return _first(value)


def _finish(steps):
    """Runs the code after a dependency's `yield`, which may commit. Ignores errors that unsimulated cleanup may cause.
    """
    try:
        _first(steps)
    except Exception as error:
        if is_of_application(error):
            raise


def _first(value):
    return driven(_until_first(value))


def _until_first(value):
    """Waits for a function's result, or for the first value that it yields, as dependencies and a `lifespan` do."""
    if not hasattr(value, "send"):
        return value
    try:
        given = value.send(None)
        while isinstance(given, tuple):
            if given[0] not in ("sleep", "http", "command", "job", "port"):
                raise Unknown()
            given = value.send((yield given))
        return given
    except StopIteration as end:
        return end.value


class FastAPI(APIRouter):
    def __init__(self, title="FastAPI", version="0.1.0", description="", **options):
        super().__init__(**options)
        self.title, self.version, self.description = title, version, description
        self.state = _State()
        self.middlewares, self.handlers = [], {}

    def mount(self, path, app, name=None):
        if not hasattr(type(app), "file_at"):
            return StandIn("fastapi.mount")
        self.api_route(path.rstrip("/") + "/{rest:path}", ("GET", "HEAD"))(app.view())

    def add_middleware(self, kind, **options):
        if isinstance(kind, type) and kind.__name__ != "CORSMiddleware":
            lacked.add("fastapi.middleware")

    def middleware(self, kind):
        return lambda work: self.middlewares.insert(0, work) or work

    def exception_handler(self, kind):
        return lambda work: self.handlers.update({kind: work}) or work if isinstance(kind, (type, int)) else work

    def begin(self):
        """Runs the application's startup handlers."""
        for work in self.starts:
            yield from at_start(_until_first((work.work if isinstance(work, Called) else work)()))

    def _found(self, method, path):
        """Returns a request's route and path parameters. Raises 404 or 405 if no route matches."""
        found = [(rule, rule.match(path)) for rule in self.views]
        found = [(rule, values) for rule, values in found if values is not None]
        for rule, values in found:
            if method in rule.methods:
                rule.note()
                return rule, values
        raise HTTPException(405, "Method Not Allowed") if found else HTTPException(404, "Not Found")

    def _response(self, given, request):
        path, _, query = given["path"].partition("?")
        if given["method"] == "GET" and path == "/docs":
            return HTMLResponse("<!DOCTYPE html>\n<html>\n<head>\n<title>%s - Swagger UI</title>\n</head>\n</html>\n" % self.title)
        if path in ("/openapi.json", "/redoc"):
            raise Unknown()
        other = path[:-1] if path.endswith("/") else path + "/"
        has = lambda path: any(rule.match(_unquoted(path)) is not None for rule in self.views)
        if not has(path) and has(other):
            return RedirectResponse(_Url(request.url.netloc, other + (query and "?" + query)))
        rule, values = self._found(given["method"], _unquoted(path))
        places = {"path": values, "query": _fields(query), "header": given["headers"], "cookie": request.cookies, "request": request, "open": [], "made": {}}
        places["response"] = more = Response(status_code=rule.options.get("status_code", 200))
        if "x-www-form-urlencoded" in given["headers"].get("content-type", ""):
            places["form"] = _fields(given["body"])
        value = _called(rule.view, places, rule.dependencies)
        response = value if isinstance(value, Response) else self._shown(rule, value, more)
        for steps in reversed(places["open"]):
            _finish(steps)
        return response

    def _shown(self, rule, value, more):
        model = rule.options.get("response_model")
        model = getattr(model, "item", model)
        if isinstance(model, type) and issubclass(model, BaseModel):
            value = [model.model_validate(one) for one in value] if isinstance(value, list) else model.model_validate(value)
        elif "sqlalchemy" in sys.modules:
            # The return annotation selects which columns of an SQLAlchemy row are sent.
            for name, kind, _ in types_of(rule.view):
                value = converted(value, kind) if name == "return" else value
        return rule.options.get("response_class", JSONResponse)(plain(value, True), more.status_code, headers=more.headers)

    def _handled(self, given, request):
        try:
            return self._response(given, request)
        except _Refused as error:
            return JSONResponse({"detail": error.faults}, 422)
        except Exception as error:
            handler = self.handlers.get(getattr(error, "status_code", None)) or self.handlers.get(type(error))
            if isinstance(error, HTTPException) and not handler:
                return JSONResponse({"detail": error.detail}, error.status_code, error.headers)
            if not handler or type(error) is Exception:
                raise
            # `traceback_of` raises `Unknown` if the simulation may have caused this built-in exception.
            if hasattr(builtins, type(error).__name__):
                traceback_of(error)
            return _first(handler(request, error))

    def _through(self, middlewares, given, request):
        """Passes a request through the middlewares and returns the response. Skips a middleware that needs an
        unsimulated feature.
        """
        if not middlewares:
            return self._handled(given, request)
        inner = []

        async def call_next(_):
            inner.append(None)
            inner[0] = self._through(middlewares[1:], given, request)
            return inner[0]

        try:
            return _first(middlewares[0](request, call_next))
        except Exception as error:
            if inner == [None] or is_of_application(error) or isinstance(error, HTTPException):
                raise
            lacked.add("fastapi.middleware")
            return inner[0] if inner else _first(call_next(request))

    def answer(self, given):
        request = Request(given, self)
        try:
            response = self._through(self.middlewares, given, request)
        except Exception as error:
            ask("page fails", "ERROR:    Exception in ASGI application\n" + traceback_of(error))
            handler = self.handlers.get(Exception) or self.handlers.get(500)
            response = _first(handler(request, error)) if handler else PlainTextResponse("Internal Server Error", 500)
        response.headers["server"] = "uvicorn"
        response.headers.spellings = tuple(response.headers.keys()) + ("date", "content-length")
        return response.status_code, response.headers, response.body
