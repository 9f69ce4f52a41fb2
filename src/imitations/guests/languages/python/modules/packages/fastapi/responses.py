"""FastAPI's response classes."""
from _site import add_cookie
from _web import ResponseHeaders
from flask import _kinds
from pydantic import json_of


class Response:
    media_type = None

    def __init__(self, content="", status_code=200, headers=None, media_type=None, **options):
        self.status_code = status_code
        self.body = self.render(content)
        kind = media_type or self.media_type
        self.headers = ResponseHeaders()
        if kind:
            self.headers["content-type"] = kind + "; charset=utf-8" * (kind.startswith("text/") and "charset=" not in kind)
        for name, value in (headers or {}).items():
            self.headers[name.lower()] = str(value)

    def render(self, content):
        return content.decode() if isinstance(content, bytes) else content or ""

    def set_cookie(self, key, value="", **options):
        add_cookie(self.headers, key + "=" + value + "; Path=/; SameSite=lax")


class HTMLResponse(Response):
    media_type = "text/html"


class PlainTextResponse(Response):
    media_type = "text/plain"

    def render(self, content):
        return str(content)


class JSONResponse(Response):
    media_type = "application/json"

    def render(self, content):
        return json_of(content)


class FileResponse(Response):
    def __init__(self, path, status_code=200, headers=None, media_type=None, **options):
        super().__init__(open(path).read(), status_code, headers, media_type or _kinds.get(str(path).rsplit(".", 1)[-1], "text/plain"))


class RedirectResponse(Response):
    def __init__(self, url, status_code=307, **options):
        super().__init__("", status_code, {"location": url})
