"""The parent package of `concurrent.futures`."""
