"""Python's `collections.abc`. Its names come from `typing`, which is imported lazily because it slows down
`isinstance`.
"""


def __getattr__(name):
    if name.startswith("_"):
        raise AttributeError(name)
    return getattr(__import__("typing"), name)
