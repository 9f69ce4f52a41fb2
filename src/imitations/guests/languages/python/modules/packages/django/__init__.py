"""The parts of Django that small applications use: URLs, views and templates. Models aren't simulated."""
import html
import os
import re
import sys
import time

from _site import Unknown, ask, traceback_of
from _templates import Page
from flask import Request, Response, Rule

VERSION = (5, 2, 4, "final", 0)


def get_version():
    return "5.2.4"


def setup():
    pass


class Settings:
    """The application's settings, which are loaded on first access."""

    def __getattr__(self, name):
        usual = {"DEBUG": False, "ALLOWED_HOSTS": [], "INSTALLED_APPS": [], "STATIC_URL": "/static/", "DATABASES": {}}
        module = os.environ.get("DJANGO_SETTINGS_MODULE")
        __import__(module)
        if name in usual:
            return getattr(sys.modules[module], name, usual[name])
        return getattr(sys.modules[module], name)


settings = Settings()


class Lacking:
    """A placeholder for an unsimulated part of Django. Referring to it works, but calling it raises `Unknown`."""

    def __getattr__(self, name):
        return self

    def __call__(self, *values, **named):
        raise Unknown()


class Field:
    """A model field or similar declaration. Its arguments are ignored."""

    def __init__(self, *values, **named):
        pass


class Http404(Exception):
    pass


class HttpRequest(Request):
    def take(self, given):
        super().take(given)
        self.GET = self.args
        self.POST = self.form
        self.COOKIES = self.cookies
        self.body = self.data
        self.META = {"REMOTE_ADDR": self.remote_addr, "REQUEST_METHOD": self.method, "PATH_INFO": self.path}
        self.META.update(self.environ)

    def get_host(self):
        return self.host

    def get_full_path(self):
        return self.full_path


class HttpResponse(Response):
    def __init__(self, content="", content_type=None, status=200, headers=None, **options):
        content = content if isinstance(content, (str, bytes)) else str(content)
        super().__init__(content, status, headers, content_type=content_type)

    def __setitem__(self, name, value):
        self.headers[name] = str(value)

    def write(self, text):
        self.data += text


def _parts(patterns, prefix=""):
    """Yields the route and view of each URL pattern, adding the prefix to those of included modules."""
    for route, view in patterns:
        if isinstance(view, list):
            for part in _parts(view, prefix + route):
                yield part
        else:
            yield prefix + route, view


def page(title, text):
    return (
        '\n<!doctype html>\n<html lang="en">\n<head>\n  <title>%s</title>\n</head>\n<body>\n  <h1>%s</h1><p>%s</p>\n</body>\n</html>\n'
        % (title, title, text)
    )


def _allows(host):
    name = host.rsplit(":", 1)[0]
    allowed = settings.ALLOWED_HOSTS or ([".localhost", "127.0.0.1", "[::1]"] if settings.DEBUG else [])
    return any(one in ("*", name) or one[:1] == "." and ("." + name).endswith(one) for one in allowed)


class Application:
    """A Django application, which handles the requests that a server passes to it."""

    def __init__(self):
        module = settings.ROOT_URLCONF
        __import__(module)
        self.parts = list(_parts(sys.modules[module].urlpatterns))

    def view(self, request):
        for ending in ("", "/"):
            for route, view in self.parts:
                if route.startswith("^"):
                    match = re.match(route, request.path[1:] + ending)
                    values = {} if match else None
                else:
                    values = Rule("/" + route, None, view).match(request.path + ending)
                if values is None:
                    continue
                if ending:
                    return HttpResponse(status=301, headers={"Location": request.path + ending})
                return view(request, **values)
        if settings.DEBUG and request.path == "/" and all(route.startswith("admin/") for route, _ in self.parts):
            title = "The install worked successfully! Congratulations!"
            return HttpResponse(page(title, "View release notes for Django 5.2"))
        raise Http404()

    def respond(self, request):
        if not _allows(request.host):
            return HttpResponse(page("Bad Request (400)", ""), status=400)
        try:
            return self.view(request)
        except Http404:
            title = "Page not found at " + request.path if settings.DEBUG else "Not Found"
            return HttpResponse(page(title, "The requested resource was not found on this server."), status=404)
        except Exception as error:
            told = traceback_of(error)
            if settings.DEBUG:
                ask("page fails", "Internal Server Error: %s\n%s" % (request.path, told))
            return HttpResponse(page("Server Error (500)", ""), status=500)

    def answer(self, given):
        request = HttpRequest()
        request.take(given)
        result = self.respond(request)
        result.headers["X-Frame-Options"] = "DENY"
        result.headers["Server"] = given["server"]
        return result.status_code, result.headers, result.data

    def answer_and_tell(self, given):
        """Handles a request and logs it, as Django's development server does."""
        status, headers, body = self.answer(given)
        headers["Server"] = "WSGIServer/0.2 C" + given["python"]
        at = time.strftime("%d/%b/%Y %H:%M:%S")
        ask("access", [2, '[%s] "%s %s HTTP/1.1" %d %d\n' % (at, given["method"], given["path"], ask("status", status), len(body.encode()))])
        return status, headers, body


def _source(name):
    """Returns the source of a template from the project or one of its apps."""
    folder = ask("program")["folder"]
    places = [one for given in settings.TEMPLATES for one in given.get("DIRS", [])]
    places += [folder + "/" + one.split(".")[0] + "/templates" for one in settings.INSTALLED_APPS]
    for place in places:
        try:
            with open(str(place) + "/" + name) as file:
                # Adds a newline for the Jinja renderer to strip, because Django keeps a template's final newline.
                return re.sub(r"{% *(load [^%]*|csrf_token) *%}", "", file.read()) + "\n"
        except OSError:
            pass
    raise Unknown()


def template(name, values):
    return Page(_source, lambda name: False, lambda value: html.escape(str(value))).render(_source(name), values)
