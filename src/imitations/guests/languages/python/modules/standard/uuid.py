"""Python's `uuid` module: random and name-based UUIDs."""
from os import urandom


class UUID:
    def __init__(self, hex, version=None):
        text = hex.replace("-", "").strip("{}").lower()
        if len(text) != 32 or text.strip("0123456789abcdef"):
            raise ValueError("badly formed hexadecimal UUID string")
        self.hex = "%s%d%s%x%s" % (text[:12], version, text[13:16], int(text[16], 16) & 3 | 8, text[17:]) if version else text
        self.int, self.bytes, self.version = int(self.hex, 16), bytes.fromhex(self.hex), int(self.hex[12], 16)

    def __str__(self):
        text = self.hex
        return "-".join([text[:8], text[8:12], text[12:16], text[16:20], text[20:]])

    def __repr__(self):
        return "UUID('%s')" % self

    def __eq__(self, other):
        return isinstance(other, UUID) and self.hex == other.hex

    def __hash__(self):
        return hash(self.hex)


NAMESPACE_DNS, NAMESPACE_URL = [UUID("6ba7b81%d-9dad-11d1-80b4-00c04fd430c8" % one) for one in (0, 1)]


def uuid1():
    return UUID(urandom(16).hex(), 1)


def uuid4():
    return UUID(urandom(16).hex(), 4)


def uuid5(namespace, name):
    return UUID(__import__("hashlib").sha1(namespace.bytes + name.encode()).hexdigest()[:32], 5)
