"""The exceptions of `urllib`."""


class URLError(OSError):
    def __init__(self, reason):
        super().__init__("<urlopen error %s>" % reason)
        self.reason = reason


class HTTPError(URLError):
    def __init__(self, url, code, body=""):
        super().__init__("HTTP Error %d" % code)
        self.url = url
        self.code = code
        self.body = body

    def read(self):
        return self.body.encode()
