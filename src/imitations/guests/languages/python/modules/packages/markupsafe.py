"""The `markupsafe` package: strings that are safe in HTML."""
from _templates import Markup, escape
