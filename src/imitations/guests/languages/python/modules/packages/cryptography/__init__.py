"""The `cryptography` package. Only `fernet` is simulated."""
