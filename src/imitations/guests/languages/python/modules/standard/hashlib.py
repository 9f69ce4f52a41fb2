"""Python's `hashlib` module: MD5, SHA-1, SHA-256 and SHA-512."""
from _site import ask


class new:
    def __init__(self, name, data=b""):
        self.name = name
        self.data = bytes(data)
        self.block_size = 128 if name == "sha512" else 64
        self.digest_size = {"md5": 16, "sha1": 20, "sha256": 32, "sha512": 64}[name]

    def update(self, data):
        self.data += data

    def copy(self):
        return new(self.name, self.data)

    def hexdigest(self):
        return ask("hash", [self.name, self.data.hex()])

    def digest(self):
        return bytes.fromhex(self.hexdigest())


md5, sha1, sha256, sha512 = [lambda data=b"", name=name, **options: new(name, data) for name in ("md5", "sha1", "sha256", "sha512")]
