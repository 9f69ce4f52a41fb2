"""Fernet tokens: AES in CBC mode, signed with HMAC."""
import base64
import hashlib
import hmac
import os
import time

from _site import Failure, ask


class InvalidToken(Failure):
    pass


class Fernet:
    def __init__(self, key):
        if not isinstance(key, (str, bytes)):
            raise TypeError("argument should be a bytes-like object or ASCII string, not '%s'" % type(key).__name__)
        try:
            self._key = base64.urlsafe_b64decode(key)
        except Exception:
            self._key = b""
        if len(self._key) != 32:
            raise ValueError("Fernet key must be 32 url-safe base64-encoded bytes.")

    @staticmethod
    def generate_key():
        return base64.urlsafe_b64encode(os.urandom(32))

    def _signature(self, data):
        return hmac.new(self._key[:16], data, hashlib.sha256).digest()

    def _cipher(self, way, start, data):
        return bytes.fromhex(ask(way, [self._key[16:].hex(), start.hex(), data.hex()]))

    def encrypt(self, data):
        if not isinstance(data, bytes):
            raise TypeError("data must be bytes")
        start = os.urandom(16)
        token = b"\x80" + int(time.time()).to_bytes(8, "big") + start + self._cipher("encrypt", start, data)
        return base64.urlsafe_b64encode(token + self._signature(token))

    def decrypt(self, token, ttl=None):
        try:
            data = base64.urlsafe_b64decode(token)
        except Exception:
            data = b""
        is_old = ttl is not None and int.from_bytes(data[1:9], "big") + ttl < int(time.time())
        if is_old or self._signature(data[:-32]) != data[-32:]:
            raise InvalidToken()
        return self._cipher("decrypt", data[9:25], data[25:-32])
