"""Of this package, only `fernet` is there."""
