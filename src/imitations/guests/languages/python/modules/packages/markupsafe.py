"""Texts that are safe in HTML."""
from _templates import Markup, escape
