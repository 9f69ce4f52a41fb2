"""Python's `traceback` module. It prints a placeholder, because MicroPython doesn't expose the current exception."""
import sys


def format_exc(*_):
    return "Traceback (most recent call last):\n  (the simulation doesn't keep it)\n"


def print_exc(*_, **options):
    sys.stderr.write(format_exc())
