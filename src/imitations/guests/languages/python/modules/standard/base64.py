"""MicroPython's `base64` module, plus the URL-safe functions."""
from _library import frozen_names

globals().update(frozen_names(__name__))


def urlsafe_b64encode(data):
    return b64encode(data).replace(b"+", b"-").replace(b"/", b"_")


def urlsafe_b64decode(text):
    return b64decode((text if isinstance(text, str) else text.decode()).replace("-", "+").replace("_", "/"))
