"""Additions to MicroPython's built-in modules and types."""
