"""The `flask_bcrypt` package: password hashes that use a Flask application's settings."""
import bcrypt

_bytes = lambda text: text.encode() if type(text) is str else text


class Bcrypt:
    _settings = {}

    def __init__(self, app=None):
        if app is not None:
            self.init_app(app)

    def init_app(self, app):
        self._settings = app.config

    def generate_password_hash(self, password, rounds=None, prefix=None):
        if not password:
            raise ValueError("Password must be non-empty.")
        rounds, prefix = rounds or self._settings.get("BCRYPT_LOG_ROUNDS", 12), prefix or self._settings.get("BCRYPT_HASH_PREFIX", "2b")
        return bcrypt.hashpw(_bytes(password), bcrypt.gensalt(rounds, _bytes(prefix)))

    def check_password_hash(self, pw_hash, password):
        return bcrypt.checkpw(_bytes(password), _bytes(pw_hash))


generate_password_hash, check_password_hash = Bcrypt().generate_password_hash, Bcrypt().check_password_hash
