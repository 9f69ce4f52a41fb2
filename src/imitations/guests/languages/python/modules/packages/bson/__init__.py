"""The `bson` package: `ObjectId`, the ID of a MongoDB document."""
import os
import sys
import time


class InvalidId(Exception):
    pass


class errors:
    InvalidId = InvalidId


class ObjectId:
    def __init__(self, oid=None):
        self._hex = "%08x" % int(time.time()) + os.urandom(8).hex() if oid is None else str(oid).lower()
        if not ObjectId.is_valid(self._hex):
            raise InvalidId("%r is not a valid ObjectId, it must be a 12-byte input or a 24-character hex string" % oid)

    @staticmethod
    def is_valid(oid):
        return len(str(oid)) == 24 and not str(oid).lower().strip("0123456789abcdef")

    def __str__(self):
        return self._hex

    def __repr__(self):
        return "ObjectId('%s')" % self._hex

    def __eq__(self, other):
        return isinstance(other, ObjectId) and self._hex == other._hex

    def __hash__(self):
        return hash(self._hex)


class objectid:
    ObjectId = ObjectId


sys.modules.update({"bson.errors": errors, "bson.objectid": objectid})

from bson import json_util  # noqa: E402
