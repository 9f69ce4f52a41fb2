"""MicroPython's `string` module, plus `Template`."""
from _library import frozen_names

globals().update(frozen_names(__name__))


class Template:
    """A string with `$name` and `${name}` placeholders."""

    def __init__(self, template):
        self.template = template

    def substitute(self, given=None, **values):
        return self._filled(_dict_of(given or {}, **values), True)

    def safe_substitute(self, given=None, **values):
        return self._filled(_dict_of(given or {}, **values), False)

    def _filled(self, values, is_strict):
        import re

        def value(match):
            name = match.group(1) or match.group(2)
            return "$" if name is None else str(values[name]) if is_strict or name in values else match.group()

        return re.sub("\\$(?:\\$|([A-Za-z_]\\w*)|\\{(\\w+)\\})", value, self.template)
