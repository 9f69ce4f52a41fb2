"""Python's `socketserver` module, for `http.server` handlers only. Other protocols aren't simulated."""
from http.server import HTTPServer as TCPServer, ThreadingHTTPServer as ThreadingTCPServer, ThreadingMixIn
