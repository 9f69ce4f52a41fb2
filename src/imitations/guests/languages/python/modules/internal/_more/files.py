"""A file that is open for reading and writing."""
from _site import Writer


class Editor(Writer):
    def __init__(self, path, text, appends):
        super().__init__(path, text)
        self.appends = appends
        self.at = len(text) if appends else 0

    def write(self, text):
        at = len(self.text) if self.appends else self.at
        self.text, self.at = self.text[:at] + text + self.text[at + len(text) :], at + len(text)
        return len(text)

    def read(self, size=-1):
        text = self.text[self.at : None if size < 0 else self.at + size]
        self.at += len(text)
        return text

    def readline(self):
        return self.read(self.text.find("\n", self.at) + 1 - self.at if "\n" in self.text[self.at :] else -1)

    def readlines(self):
        return list(self)

    def __iter__(self):
        return iter(self.readline, "")

    def seek(self, offset, whence=0):
        self.at = offset + (0, self.at, len(self.text))[whence]
        return self.at

    def tell(self):
        return self.at

    def truncate(self, size=None):
        self.text = self.text[: self.at if size is None else size]
