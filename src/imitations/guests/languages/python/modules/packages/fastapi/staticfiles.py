"""A folder that an application of FastAPI shows."""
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
        # A build may have made the folder, and a folder of pages has redirects and a page for errors.
        if self.has_pages or not os.path.isdir(self.folder):
            raise Unknown()
        raise HTTPException(404, "Not Found")

    def view(self):
        return _typed([("rest", "str", None)])(lambda rest: self.file_at(rest))
