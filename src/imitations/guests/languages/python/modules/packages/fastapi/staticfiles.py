"""FastAPI's `StaticFiles`, which serves a folder."""
import os

from _site import Unknown, _typed

from fastapi import HTTPException
from fastapi.responses import FileResponse


class StaticFiles:
    def __init__(self, directory=None, html=False, **options):
        self.folder, self.has_pages = str(directory), html

    def file_at(self, rest):
        path = os.path.join(self.folder, rest)
        if ".." in rest.split("/") or rest.startswith("/"):
            raise HTTPException(404, "Not Found")
        if self.has_pages and rest[-1:] in ("", "/"):
            path += "index.html"
        if os.path.isfile(path):
            return FileResponse(path)
        # The response is unknown where a real server might not answer 404: a build may have created the missing
        # folder, and HTML mode has redirects and an error page.
        if self.has_pages or not os.path.isdir(self.folder):
            raise Unknown()
        raise HTTPException(404, "Not Found")

    def view(self):
        return _typed([("rest", "str", None)])(lambda rest: self.file_at(rest))
