"""The package of `futures`."""
