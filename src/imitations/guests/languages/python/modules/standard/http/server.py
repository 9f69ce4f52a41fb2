"""Python's `http.server` module, for programs with their own request handlers."""
import socket
import time

import _program
import _site
from _program import driven, serving, waits
from _site import Headers, Unknown, ask, traceback_of
from _web import ResponseHeaders


_errors = {
    400: ("Bad Request", "Bad request syntax or unsupported method"),
    401: ("Unauthorized", "No permission -- see authorization schemes"),
    403: ("Forbidden", "Request forbidden -- authorization will not help"),
    404: ("Not Found", "Nothing matches the given URI"),
    405: ("Method Not Allowed", "Specified method is invalid for this resource"),
    500: ("Internal Server Error", "Server got itself in trouble"),
    501: ("Not Implemented", "Server does not support this operation"),
    503: ("Service Unavailable", "The server cannot process the request due to a high load"),
}

_types = {"css": "text/css", "html": "text/html", "js": "text/javascript", "json": "application/json", "txt": "text/plain"}

_page = """<!DOCTYPE HTML>
<html lang="en">
    <head>
        <meta charset="utf-8">
        <title>Error response</title>
    </head>
    <body>
        <h1>Error response</h1>
        <p>Error code: %d</p>
        <p>Message: %s.</p>
        <p>Error code explanation: %d - %s.</p>
    </body>
</html>
"""


class _Output:
    def __init__(self):
        self.text = None

    def write(self, data):
        self.text = (self.text or b"") + data
        return len(data)

    def flush(self):
        pass


class _Connection(socket.socket):
    def __init__(self, client, port):
        super().__init__()
        self._peer, self._port = client[0], port
        self.getpeername = lambda: client

    def getsockname(self):
        return super().getsockname()[0], self._port


class _Input:
    def __init__(self, text):
        self.text = text

    def read(self, size=-1):
        return self.text if size < 0 else self.text[:size]


class BaseHTTPRequestHandler:
    protocol_version = "HTTP/1.0"
    request_version = "HTTP/1.1"

    def __init__(self, given):
        self.server = given["own server"]
        self.command = given["method"]
        self.path = given["path"]
        self.headers = Headers(given["headers"])
        self.client_address = (given["client"], 40000)
        self.connection = self.request = _Connection(self.client_address, self.server.server_address[1])
        self.rfile = _Input(given["body"].encode())
        self.wfile = _Output()
        self.status = 200
        self.is_probe = given.get("isProbe")
        self.requestline = "%s %s HTTP/1.1" % (self.command, self.path)
        self.sent = ResponseHeaders({"server": "BaseHTTP/0.6 " + given["python"]})
        _site.sent = lambda: _site.nothing if self.wfile.text is None else (self.status, self.sent, self.wfile.text.decode())
        work = getattr(self, "do_" + self.command, None)
        if work is None:
            self.send_error(501, "Unsupported method ('%s')" % self.command)
        else:
            driven(work())

    def send_error(self, code, message=None, explain=None):
        code = int(code)
        usual, why = _errors.get(code, (None, None))
        if usual is None:
            raise Unknown()
        driven(self.log_error("code %d, message %s", code, message or usual))
        self.send_response(code)
        self.sent["Content-Type"] = "text/html;charset=utf-8"
        self.wfile.write((_page % (code, message or usual, code, explain or why)).encode())

    def log_error(self, form, *words):
        if not self.is_probe:
            driven(self.log_message(form, *words))

    def send_response(self, code, message=None):
        self.status = int(code)
        if not self.is_probe:
            driven(self.log_request(self.status))

    def send_header(self, name, value):
        self.sent[name] = value

    def end_headers(self):
        self.wfile.write(b"")

    def date_time_string(self, timestamp=None):
        return time.strftime("%a, %d %b %Y %H:%M:%S GMT", time.gmtime(timestamp))

    def address_string(self):
        return self.client_address[0]

    def log_date_time_string(self):
        return time.strftime("%d/%b/%Y %H:%M:%S")

    def log_request(self, code="-", size="-"):
        driven(self.log_message('"%s" %s %s', self.requestline, str(code), str(size)))

    def log_message(self, form, *words):
        ask("print", [2, "%s - - [%s] %s\n" % (self.address_string(), self.log_date_time_string(), form % words)])


class SimpleHTTPRequestHandler(BaseHTTPRequestHandler):
    """Serves HTML and text files from the working directory. Directory listings and other file types aren't simulated.
    """

    def do_GET(self):
        path = self.path.split("?")[0]
        name = "." + path + ("index.html" if path.endswith("/") else "")
        kind = _types.get(name.rsplit(".", 1)[1])
        if kind is None or ".." in path or "%" in path:
            raise Unknown()
        try:
            with open(name) as file:
                text = file.read()
        except OSError:
            if path.endswith("/"):
                raise Unknown()
            return self.send_error(404, "File not found")
        self.send_response(200)
        self.send_header("Content-type", kind)
        self.wfile.write(text.encode())

    do_HEAD = do_GET


class HTTPServer:
    allow_reuse_address = True
    _is_in_main = False

    def __init__(self, address, handler):
        self.server_address = address
        self.server_port = address[1]
        self.handler = handler

        self.serve_forever = waits(self._serve)

    def _serve(self):
        self._is_in_main = _program.is_in_main() and not isinstance(self, ThreadingMixIn)
        yield from serving(self.server_address[1], self.answer, self.server_address[0], True)

    def server_close(self):
        pass

    def __enter__(self):
        return self

    def __exit__(self, *rest):
        pass

    def answer(self, given):
        # Skips the handler for a client that only checks whether the port is open, because such a client sends no
        # request.
        if given.get("isSurvey") or (given.get("isProbe") and not given["headers"]):
            return 200, {}, ""
        given["own server"] = self
        try:
            self.handler(given)
        except SystemExit as end:
            if self._is_in_main:
                _program.end(end.args[0] if end.args else None)
        except Exception as error:
            line = "-" * 40 + "\n"
            head = "Exception occurred during processing of request from %r\n" % ((given["client"], 40000),)
            ask("page fails", line + head + traceback_of(error) + line)
        return _site.sent()


class ThreadingMixIn:
    """Marks a server that has a thread per request, so `sys.exit` in a handler ends only that thread."""


class ThreadingHTTPServer(ThreadingMixIn, HTTPServer):
    pass
