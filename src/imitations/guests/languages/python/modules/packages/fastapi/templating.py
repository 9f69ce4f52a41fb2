"""Jinja templates for FastAPI applications."""
import os

from _site import Unknown
from _stand_in import StandIn
from _templates import Page

from fastapi.responses import HTMLResponse


class Jinja2Templates:
    def __init__(self, directory=None, **options):
        self.folder = str(directory)
        self.is_plain = not options

    @property
    def env(self):
        self.is_plain = False
        return StandIn("jinja2.Environment")

    def _template(self, name):
        try:
            return open(os.path.join(self.folder, name)).read()
        except OSError:
            raise Unknown()

    def TemplateResponse(self, *given, **named):
        """Renders a template. Older programs pass the name first, and the request inside the context."""
        order = ["request", "name", "context", "status_code", "headers"]
        named.update(zip(order[1:] if given and isinstance(given[0], str) else order, given))
        names = dict({"request": named.get("request")}, **(named.get("context") or {}))
        page = Page(self._template, lambda name: self.is_plain and name != "url_for")
        return HTMLResponse(page.render(self._template(named["name"]), names), named.get("status_code", 200), named.get("headers"))
