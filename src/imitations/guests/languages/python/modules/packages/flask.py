"""The parts of Flask that small applications use."""
import hashlib
import html
import json
import os
import re
import sys
import time

import _site
from _program import serving, waits
from _site import Unknown, add_cookie, ask, module_named, traceback_of, unwrapped
from _stand_in import StandIn, lacked
from _templates import Markup, Page, escape
from _web import BadRequestKeyError, HTTPException, Request, ResponseHeaders, abort, errors_by_code

_text = "text/html; charset=utf-8"
_kinds = {"css": "text/css", "html": "text/html", "js": "text/javascript", "json": "application/json", "txt": "text/plain"}


def _for_json(value):
    if hasattr(type(value), "strftime"):
        return value.strftime("%a, %d %b %Y %H:%M:%S GMT")
    if hasattr(type(value), "__dataclass_fields__"):
        return module_named("dataclasses").asdict(value)
    return str(value) if type(value).__name__ in ("UUID", "Decimal") else json._refused(value)


request = Request()
session = {}


class _Globals:
    def get(self, name, default=None):
        return getattr(self, name, default)

    def pop(self, name, default=None):
        value = self.get(name, default)
        if name in self:
            delattr(self, name)
        return value

    def __contains__(self, name):
        return name in self.__dict__


class _CurrentApp:
    def __getattr__(self, name):
        return getattr(Flask.serving, name)

    def _get_current_object(self):
        return Flask.serving


g, current_app = _Globals(), _CurrentApp()


def _with_charset(kind):
    return kind + "; charset=utf-8" * kind.startswith("text/")


class Response:
    content_type = property(lambda self: self.headers["content-type"], lambda self, kind: self.headers.set("Content-Type", kind))
    content_length = property(lambda self: len(self.get_data()))

    def __init__(self, response="", status=200, headers=None, mimetype=None, content_type=None):
        self.data = response.decode() if isinstance(response, bytes) else response
        self.status_code = int(str(status).split()[0])
        self.mimetype = None
        kind = content_type or (mimetype and _with_charset(mimetype))
        self.headers = ResponseHeaders({"content-type": kind or _text})
        for name, value in (headers.items() if isinstance(headers, dict) else headers or []):
            self.headers[name] = str(value)

    def get_data(self, as_text=False):
        return self.data if as_text else self.data.encode()

    def set_cookie(self, name, value="", **options):
        add_cookie(self.headers, name + "=" + str(value) + "; Path=/")

    def delete_cookie(self, name, **options):
        add_cookie(self.headers, name + "=; Expires=Thu, 01 Jan 1970 00:00:00 GMT; Max-Age=0; Path=/")


def make_response(*given):
    value = given[0] if len(given) == 1 else given
    status, headers = None, None
    if isinstance(value, tuple):
        for more in value[1:]:
            if isinstance(more, (int, str)):
                status = int(str(more).split()[0])
            else:
                headers = more
        value = value[0]
    if isinstance(value, (dict, list)):
        value = jsonify(value)
    if isinstance(value, HTTPException):
        value = _page(value)
    if not isinstance(value, Response):
        if not isinstance(value, (str, bytes)):
            raise TypeError("the view function did not return a valid response")
        value = Response(value)
    if status:
        value.status_code = status
    for name, more in (headers.items() if isinstance(headers, dict) else headers or []):
        value.headers[name] = str(more)
    return value


def jsonify(*values, **fields):
    value = fields or (values[0] if len(values) == 1 else values)
    return Response(json.dumps(value, separators=(",", ":"), sort_keys=True, default=_for_json) + "\n", mimetype="application/json")


def redirect(location, code=302):
    name = html.escape(location)
    page = (
        "<!doctype html>\n<html lang=en>\n<title>Redirecting...</title>\n<h1>Redirecting...</h1>\n"
        "<p>You should be redirected automatically to the target URL: "
    )
    return Response(page + '<a href="' + name + '">' + name + "</a>. If not, click the link.\n", code, {"location": location})


def flash(message, category="message"):
    session["_flashes"] = session.get("_flashes", []) + [[category, message]]


def get_flashed_messages(with_categories=False):
    g._flashes = g.get("_flashes") or session.pop("_flashes", [])
    return [tuple(one) if with_categories else one[1] for one in g._flashes]


def _template(name):
    try:
        with open(os.path.join(current_app.root_path, current_app.template_folder, name.lstrip("/"))) as file:
            return file.read()
    except OSError:
        raise Unknown()


def _may_lack(name):
    """Returns True if a template variable would also be missing in real Flask, where Flask and the application can add
    their own.
    """
    return not Flask.gives_names and name not in ("config", "current_user")


def render_template_string(source, **names):
    usual = {"request": request, "session": session, "g": g, "url_for": url_for, "get_flashed_messages": get_flashed_messages}
    return Page(_template, _may_lack).render(source, dict(usual, **names))


def url_for(endpoint, filename=None, **values):
    from urllib.parse import quote, urlencode

    if endpoint == "static":
        return Flask.serving.static_url_path + "/" + filename
    values.update({"filename": filename} if filename else {})
    start = request.host_url[:-1] if values.pop("_external", False) else ""
    for rule in Flask.serving.rules:
        names = re.findall("<(?:[a-z]+:)?([^>]+)>", rule.path)
        if rule.endpoint == endpoint and all(name in values for name in names):
            path = re.sub("<(?:[a-z]+:)?([^>]+)>", lambda one: quote(str(values.pop(one.group(1)))), rule.path)
            return start + path + ("?" + urlencode(values) if values else "")
    raise Unknown()


def render_template(template_name_or_list, **names):
    return render_template_string(_template(template_name_or_list), **names)


def send_file(path, mimetype=None, **options):
    with open(os.path.join(current_app.root_path, path)) as file:
        return Response(file.read(), mimetype=mimetype or _kinds.get(str(path).rsplit(".", 1)[-1], "application/octet-stream"))


def send_from_directory(directory, path, **options):
    if ".." in str(path).split("/") or str(path).startswith("/"):
        abort(404)
    try:
        return send_file(os.path.join(directory, path), **options)
    except OSError:
        abort(404)


def _page(error):
    code, title, text = error.code, error.name, escape(str(error.description))
    return Response(
        "<!doctype html>\n<html lang=en>\n<title>%d %s</title>\n<h1>%s</h1>\n<p>%s</p>\n" % (code, title, title, text), code
    )


def _sealed(data, key):
    """Returns a session cookie: the data, signed with the application's key. The format differs from Flask's."""
    return data + "." + hashlib.sha1(repr((key, data)).encode()).hexdigest()


class Rule:
    kinds = {"int": int, "float": float}
    endpoint, defaults = "static", {}

    def __init__(self, path, methods, view):
        self.path = path
        self.parts = path.split("/")
        self.methods = methods
        self.view = view

    rule = property(lambda self: self.path)

    def __str__(self):
        return self.path

    def note(self):
        """Reports that this rule handles the request. Catch-all rules don't count, as they may hide an unsimulated
        package's routes.
        """
        if "<" not in "".join(self.parts[:2]) and "<path:" not in self.path and not _site.has_missed:
            ask("routed")

    def match(self, path):
        values = {}
        given = path.split("/")
        for at, part in enumerate(self.parts):
            if at >= len(given):
                return None
            name = re.match("^<(?:([a-z]+):)?([^>]+)>$", part)
            if not name:
                if part != given[at]:
                    return None
            elif name.group(1) == "path":
                values[name.group(2)] = "/".join(given[at:])
                return values
            elif not given[at]:
                return None
            else:
                try:
                    values[name.group(2)] = self.kinds.get(name.group(1), str)(given[at])
                except ValueError:
                    return None
        return values if len(given) == len(self.parts) else None


class Config(dict):
    def from_mapping(self, mapping=None, **values):
        self.update(mapping or {}, **values)

    def from_pyfile(self, filename, silent=False):
        path, names = os.path.join(self.root_path, filename), {"__file__": filename}
        if silent and not os.path.isfile(path):
            return False
        exec(open(path).read(), names)
        self.update({name: value for name, value in names.items() if name.isupper()})
        return True

    def from_envvar(self, variable_name, silent=False):
        if not os.getenv(variable_name) and not silent:
            raise RuntimeError("The environment variable %r is not set and as such configuration could not be loaded." % variable_name)
        return bool(os.getenv(variable_name)) and self.from_pyfile(os.getenv(variable_name), silent)

    def from_prefixed_env(self, prefix="FLASK"):
        for name, value in os.environ.items():
            if name.startswith(prefix + "_"):
                try:
                    value = json.loads(value)
                except ValueError:
                    pass
                self[name[len(prefix) + 1 :]] = value

    def from_object(self, given):
        if isinstance(given, str):
            module, _, name = given.rpartition(".")
            given = getattr(module_named(module), name) if module else module_named(name)
        self.update({name: getattr(given, name) for name in dir(given) if name.isupper()})


class _Context:
    """Flask's application context. It does nothing, because the application is always available here."""

    def push(self, *error):
        pass

    pop = __enter__ = __exit__ = push


class Flask:
    app_context = _Context
    gives_names = False
    serving = None
    response_class = Response

    def __init__(self, import_name="", *_, url_prefix="", static_folder="static", static_url_path=None, template_folder="templates", **options):
        self.name = import_name
        file = getattr(sys.modules.get(import_name), "__file__", "")
        self.root_path = os.path.dirname(file) if file.startswith("/") else ask("program")["folder"]
        # The instance folder is next to the program's top-level package or module.
        outer = os.path.normpath(self.root_path + "/.." * (import_name.count(".") + file.endswith("/__init__.py")))
        self.instance_path = options.get("instance_path") or os.path.join(outer, "instance")
        self.template_folder = template_folder
        self.static_folder = static_folder and os.path.join(self.root_path, static_folder)
        self.static_url_path = "/" + str(static_folder).rstrip("/").split("/")[-1] if static_url_path is None else static_url_path.rstrip("/")
        self.prefix = url_prefix
        self.config = Config()
        self.config.root_path = self.root_path
        self.rules = []
        self.before = []
        self.after = []
        self.last = []
        self.handlers = {}
        self.debug = False
        self.secret_key = None
        self.run = waits(self._run)
        if type(self) is not Blueprint:
            Flask.serving = self

    def _title(self):
        return ask("program")["file"].split("/")[-1][:-3] if self.name == "__main__" else self.name

    def _logger(self):
        import logging

        logger = logging.getLogger(self._title())
        if self.debug and not logger.level:
            logger.setLevel(logging.DEBUG)
        if not logger.hasHandlers():
            logger.addHandler(logging.handler_with("[%(asctime)s] %(levelname)s in " + logger.name.split(".")[-1] + ": %(message)s"))
        return logger

    def __getattr__(self, name):
        if name == "logger":
            self.logger = self._logger()
            return self.logger
        if name == "begin":
            raise AttributeError(name)
        if "template" in name or "jinja" in name or "context_processor" in name:
            Flask.gives_names = True
        return StandIn("flask." + name)

    def register_blueprint(self, part, url_prefix=None, **options):
        prefix = (part.prefix if url_prefix is None else url_prefix).rstrip("/")
        for rule in part.rules:
            options = {"endpoint": part.name + "." + rule.endpoint, "defaults": rule.defaults, "strict_slashes": rule.is_strict}
            self.route(prefix + rule.path, rule.methods, **options)(part.guarded(rule.view))

    def send_static_file(self, filename):
        return send_from_directory(self.static_folder, filename)

    def guarded(self, view):
        def whole(**values):
            value = None
            for work in self.before:
                value = value or work()
            return view(**values) if value is None else value

        return whole

    def route(self, path, methods=None, endpoint=None, defaults=None, strict_slashes=True, **options):
        def add(view):
            rule = Rule(path, [one.upper() for one in methods or ["GET"]], view)
            rule.endpoint = endpoint or str(getattr(unwrapped(view), "__name__", ""))
            rule.defaults, rule.is_strict = defaults or {}, strict_slashes
            self.rules.append(rule)
            return view

        return add

    def add_url_rule(self, path, endpoint=None, view_func=None, methods=None, **options):
        self.route(path, methods, endpoint, **options)(view_func)

    def get(self, path, **options):
        return self.route(path, ["GET"], **options)

    def post(self, path, **options):
        return self.route(path, ["POST"], **options)

    def put(self, path, **options):
        return self.route(path, ["PUT"], **options)

    def patch(self, path, **options):
        return self.route(path, ["PATCH"], **options)

    def delete(self, path, **options):
        return self.route(path, ["DELETE"], **options)

    def before_request(self, work):
        self.before.append(work)
        return work

    def before_first_request(self, work):
        """Registers a function to run before the first request, retrying until it succeeds. Only Flask before 2.3 has
        this.
        """
        left = [work]

        def once():
            if left:
                work()
                left.clear()

        self.before.insert(0, once)
        return work

    def after_request(self, work):
        self.after.append(work)
        return work

    def teardown_request(self, work):
        self.last.insert(0, work)
        return work

    teardown_appcontext = teardown_request

    def errorhandler(self, code):
        def add(view):
            self.handlers[code.code if isinstance(code, type) and code in errors_by_code.values() else code] = view
            return view

        return add

    def register_error_handler(self, code, view):
        self.errorhandler(code)(view)

    def _run(self, host=None, port=None, debug=None, **options):
        host = host or "127.0.0.1"
        port = int(port or 5000)
        self.greet(host, port, debug or self.debug, self._title())
        if options.get("use_reloader", self.debug or (debug is None and os.getenv("FLASK_DEBUG") in ("1", "true"))):
            ask("reloads")
        yield from serving(port, self.answer, host)

    def greet(self, host, port, debug, name):
        """Prints Flask's startup messages."""
        _site.is_doubtful = False
        self.debug = bool(debug)
        print(" * Serving Flask app '%s'\n * Debug mode: %s" % (name, "on" if debug else "off"), flush=True)
        lines = [
            "WARNING: This is a development server. Do not use it in a production deployment. Use a production WSGI server instead."
        ]
        places = [host]
        if host == "0.0.0.0":
            lines.append(" * Running on all addresses (0.0.0.0)")
            places = ["127.0.0.1", ask("machine").get("outer") or "127.0.0.1"]
        lines += [" * Running on http://%s:%d" % (place, port) for place in places] + ["Press CTRL+C to quit"]
        if debug:
            lines += [" * Restarting with stat", " * Debugger is active!", " * Debugger PIN: 110-432-563"]
        ask("print", [2, "\n".join(lines) + "\n"])

    def _routed(self):
        """Records the rule that matches the request, and returns the function that handles it."""
        request.endpoint = request.url_rule = request.view_args = None
        files = [Rule(self.static_url_path + "/<path:filename>", ["GET"], self.send_static_file)] * bool(self.static_folder)
        found = [(rule, rule.match(request.path)) for rule in files * (not request.path.endswith("/")) + self.rules]
        found = [(rule, values) for rule, values in found if values is not None]
        other = request.path[:-1] if request.path.endswith("/") else request.path + "/"
        for rule in [] if found else self.rules:
            if rule.match(other) is not None and not rule.is_strict:
                found.append((rule, rule.match(other)))
            elif rule.match(other) is not None and other.endswith("/"):
                return lambda: redirect(request.base_url + "/" + request.url[len(request.base_url) :], 308)
        method = "GET" if request.method == "HEAD" else request.method
        # Literal segments take precedence over integers, integers over strings, and strings over paths.
        weight = lambda part: 0 if "<" not in part else 1 if "<int:" in part else 3 if "<path:" in part else 2
        for rule, values in sorted(found, key=lambda one: [weight(part) for part in one[0].parts]):
            if method in rule.methods:
                request.endpoint, request.url_rule, request.view_args = rule.endpoint, rule, values
                rule.note()
                return lambda: rule.view(**dict(rule.defaults, **values))
        for rule, values in found:
            # A route with the method `*` gets all other methods, and its view rejects them itself.
            if "*" in rule.methods and method != "OPTIONS":
                return lambda: rule.view(**values)
        return lambda: "" if found and method == "OPTIONS" else abort(405 if found else 404)

    def _viewed(self):
        view, value = self._routed(), None
        try:
            for work in self.before:
                value = value or work()
            return view() if value is None else value
        except BadRequestKeyError:
            if self.debug:
                raise
            abort(400)

    def _tidy(self):
        for work in self.last:
            try:
                work(None)
            except (Exception, Unknown):
                # The response doesn't depend on teardown functions, so their errors are only recorded.
                lacked.add("flask.teardown")

    def answer(self, given):
        Flask.serving = self
        request.take(given)
        for name in list(g.__dict__):
            g.pop(name)
        key = self.secret_key or self.config.get("SECRET_KEY")
        cookie = request.cookies.get("session", "")
        data = cookie.partition(".")[0]
        before = bytes.fromhex(data).decode() if cookie and cookie == _sealed(data, key) else "{}"
        session.clear()
        session.update(json.loads(before))
        try:
            result = make_response(self._viewed())
        except HTTPException as error:
            handler = ([self.handlers[key] for key in (error.code, type(error), HTTPException, Exception) if key in self.handlers] + [None])[0]
            result = make_response(handler(error)) if handler else _page(error)
        except Exception as error:
            told = traceback_of(error)
            kinds = [key for key in self.handlers if isinstance(key, type) and key is not Exception and isinstance(error, key)]
            handlers = [self.handlers[key] for key in [type(error)] + kinds + [Exception, 500] if key in self.handlers]
            request.has_failed = not handlers
            if len(handlers) == (500 in self.handlers):
                at = time.strftime("%Y-%m-%d %H:%M:%S") + ",%03d" % int(time.time() % 1 * 1000)
                heading = "[%s] ERROR in app: Exception on %s [%s]\n" % (at, request.path, request.method)
                ask("page fails", told if self.debug else heading + told)
            result = make_response(handlers[0](error) if handlers else errors_by_code[500]())
        if session != json.loads(before):
            result.set_cookie("session", _sealed(json.dumps(session).encode().hex(), key))
        for work in self.after:
            result = work(result)
        self._tidy()
        result.headers["Server"] = given["server"]
        if result.mimetype:
            result.headers["Content-Type"] = _with_charset(result.mimetype)
        return result.status_code, result.headers, result.data


class Blueprint(Flask):
    pass
