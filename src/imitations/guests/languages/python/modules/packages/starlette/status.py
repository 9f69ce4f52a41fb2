from fastapi import status as _status


def __getattr__(name):
    if not name.startswith("HTTP_"):
        raise AttributeError(name)
    return getattr(_status, name)
