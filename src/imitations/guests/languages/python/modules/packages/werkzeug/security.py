"""Password hashes with Werkzeug 3's default method. Other methods are too slow to compute, and get a stand-in."""
import secrets

from _site import ask
from _stand_in import lacking

_usual = "scrypt:32768:8:1"


def generate_password_hash(password, method="scrypt", salt_length=16):
    if method not in ("scrypt", _usual) or not isinstance(password, str):
        return lacking("werkzeug.security")()
    salt = secrets.token_hex(salt_length)[:salt_length]
    return "$".join([_usual, salt, ask("scrypt", [password, salt])])


def check_password_hash(pwhash, password):
    if not (isinstance(pwhash, str) and isinstance(password, str) and pwhash.startswith(_usual + "$")):
        return lacking("werkzeug.security")()
    salt, _, wanted = pwhash[len(_usual) + 1 :].partition("$")
    return ask("scrypt", [password, salt]) == wanted
