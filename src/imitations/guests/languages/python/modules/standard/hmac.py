"""Python's `hmac` module: keyed hashes."""
import hashlib
from secrets import compare_digest


class HMAC(hashlib.new):
    def __init__(self, key, msg=None, digestmod="md5"):
        super().__init__(digestmod if isinstance(digestmod, str) else digestmod().name, msg or b"")
        key = hashlib.new(self.name, key).digest() if len(key) > self.block_size else key
        self.key = key + bytes(self.block_size - len(key))

    def copy(self):
        return HMAC(self.key, self.data, self.name)

    def hexdigest(self):
        inner, outer = [bytes([one ^ pad for one in self.key]) for pad in (0x36, 0x5C)]
        return hashlib.new(self.name, outer + hashlib.new(self.name, inner + self.data).digest()).hexdigest()


new = HMAC


def digest(key, msg, digest):
    return HMAC(key, msg, digest).digest()
