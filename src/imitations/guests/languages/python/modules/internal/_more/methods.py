"""Methods of strings, bytes and lists that MicroPython lacks, or that take no keyword arguments in it."""


def title(text):
    is_cased = lambda one: one.isalpha() or one > "\x7f"
    return "".join([one.lower() if is_cased(before) else one.upper() for before, one in zip(" " + text, text)])


def capitalize(text):
    return text[:1].upper() + text[1:].lower()


def casefold(text):
    return text.lower()


def swapcase(text):
    return "".join([one.lower() if one.isupper() else one.upper() for one in text])


def isalnum(text):
    return text != "" and all([one.isalpha() or one.isdigit() for one in text])


def isnumeric(text):
    return text.isdigit()


isdecimal = isnumeric


def isascii(text):
    return len(text) == len(text.encode())


def isidentifier(text):
    return isalnum(text.replace("_", "a")) and not text[0].isdigit()


def ljust(text, width, fill=" "):
    return text + fill * (width - len(text))


def rjust(text, width, fill=" "):
    return fill * (width - len(text)) + text


def zfill(text, width):
    sign = text[:1] if text[:1] in ("+", "-") else ""
    return sign + "0" * (width - len(text)) + text[len(sign) :]


def removeprefix(text, prefix):
    return text[len(prefix) :] if prefix and text.startswith(prefix) else text


def removesuffix(text, suffix):
    return text[: -len(suffix)] if suffix and text.endswith(suffix) else text


def split(text, sep=None, maxsplit=-1):
    return text.split(sep, maxsplit)


def rsplit(text, sep=None, maxsplit=-1):
    return text.rsplit(sep, maxsplit)


def encode(text, encoding="utf-8", errors="strict"):
    if encoding == "ascii" and errors in ("ignore", "replace"):
        text = "".join([one if one < "\x80" else "?" * (errors == "replace") for one in text])
    return text.encode()


def decode(data, encoding="utf-8", errors="strict"):
    try:
        return data.decode()
    except UnicodeError:
        if errors not in ("ignore", "replace"):
            raise
    parts, at = [], 0
    while at < len(data):
        size = 1 + (data[at] >= 0xC0) + (data[at] >= 0xE0) + (data[at] >= 0xF0)
        try:
            parts.append(data[at : at + size].decode())
            at += size
        except UnicodeError:
            parts.append("\ufffd" * (errors == "replace"))
            at += 1
    return "".join(parts)


def sort(items, key=None, reverse=False):
    items[:] = sorted(items, key=key, reverse=reverse)
