"""Python's `urllib.parse` module, which splits, joins and quotes URLs."""
from _web import _unquoted as unquote_plus


def quote(text, safe="/"):
    return "".join([one if one.isalpha() and ord(one) < 128 or one.isdigit() or one in "_.-~" + safe else "".join(["%%%02X" % byte for byte in one.encode()]) for one in str(text)])


def quote_plus(text, safe=""):
    return quote(text, safe + " ").replace(" ", "+")


def unquote(text):
    return unquote_plus(text.replace("+", "%2B"))


def urlencode(query, doseq=False):
    each = lambda value: value if doseq and isinstance(value, (list, tuple)) else [value]
    pairs = query.items() if hasattr(query, "items") else query
    return "&".join([quote_plus(name) + "=" + quote_plus(one) for name, value in pairs for one in each(value)])


class urlparse:
    def __init__(self, url):
        self.scheme, _, rest = url.partition("://") if "://" in url else ("", "", url)
        rest, _, self.fragment = rest.partition("#")
        rest, _, self.query = rest.partition("?")
        self.netloc, slash, path = rest.partition("/") if self.scheme else ("", "", rest)
        self.path = slash + path
        place = self.netloc.split("@")[-1]
        self.hostname = place.split(":")[0] or None
        self.port = int(place.split(":")[1]) if ":" in place else None
        user = self.netloc.rpartition("@")[0]
        self.username = user.split(":")[0] or None
        self.password = user.split(":", 1)[1] if ":" in user else None
        self.geturl = lambda: url


urlsplit = urlparse


def urlunsplit(parts):
    scheme, netloc, path, query, fragment = parts
    return (scheme and scheme + ":") + (netloc and "//" + netloc) + path + (query and "?" + query) + (fragment and "#" + fragment)


def urljoin(base, url):
    from os.path import normpath

    old, new = urlparse(base), urlparse(url)
    if new.scheme or url.startswith("//"):
        return url if new.scheme else old.scheme + ":" + url
    path = old.path
    if new.path:
        path = new.path if new.path[0] == "/" else (path[: path.rfind("/") + 1] or "/" * bool(old.netloc)) + new.path
        path = normpath(path).rstrip("/") + "/" * (path.split("/")[-1] in ("", ".", ".."))
    return urlunsplit((old.scheme, old.netloc, path, new.query or ("" if new.path else old.query), new.fragment))


def parse_qsl(text, keep_blank_values=False):
    pairs = [pair.partition("=") for pair in text.split("&") if pair]
    return [(unquote_plus(name), unquote_plus(value)) for name, _, value in pairs if value or keep_blank_values]


def parse_qs(text, keep_blank_values=False):
    found = {}
    for name, value in parse_qsl(text, keep_blank_values):
        found.setdefault(name, []).append(value)
    return found
