"""Servers for the handlers of http.server. Other protocols aren't simulated."""
from http.server import HTTPServer as TCPServer, ThreadingHTTPServer as ThreadingTCPServer, ThreadingMixIn
