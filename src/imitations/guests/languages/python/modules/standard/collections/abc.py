"""Kinds of collections. `typing` makes `isinstance` slower, so it comes only when a program asks."""


def __getattr__(name):
    if name.startswith("_"):
        raise AttributeError(name)
    return getattr(__import__("typing"), name)
