"""Errors as Python shows them. The interpreter doesn't tell which one is at hand."""
import sys


def format_exc(*_):
    return "Traceback (most recent call last):\n  (the simulation doesn't keep it)\n"


def print_exc(*_, **options):
    sys.stderr.write(format_exc())
