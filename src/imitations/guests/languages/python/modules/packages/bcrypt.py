"""The `bcrypt` package. Hashes with more than 12 rounds are too slow to compute, and get a stand-in."""
import base64
import os

from _site import ask
from _stand_in import lacking, stand_ins_for


def gensalt(rounds=12, prefix=b"2b"):
    return ("$%s$%02d$%s." % (prefix.decode(), rounds, base64.b64encode(os.urandom(16)).decode()[:21].replace("+", "."))).encode()


def hashpw(password, salt):
    # Passwords over 72 bytes aren't simulated, because bcrypt's releases treat them differently.
    is_usual = type(password) is bytes and type(salt) is bytes and len(password) <= 72
    made = is_usual and ask("bcrypt", [password.decode(), salt.decode()])
    return made.encode() if made else lacking("bcrypt")()


def checkpw(password, hashed_password):
    return hashpw(password, hashed_password) == hashed_password


__getattr__ = stand_ins_for("bcrypt")
