"""Python's `logging.config` module, with only `dictConfig`."""
import logging
import sys

from _site import module_named
from _stand_in import lacking, stand_ins_for

__getattr__ = stand_ins_for(__name__)


def _made(settings, usual=None):
    settings = dict(settings)
    kind = settings.pop("()", None) or settings.pop("class", usual)
    if isinstance(kind, str):
        module, _, name = kind.rpartition(".")
        try:
            kind = getattr(module_named(module), name)
        except (AttributeError, ImportError, KeyError):
            return lacking(kind)
    if "format" in settings:
        settings["fmt"] = settings.pop("format")
    if isinstance(settings.get("stream"), str):
        settings["stream"] = sys.stdout if settings["stream"].endswith("stdout") else sys.stderr
    return kind(**settings)


def dictConfig(config):
    part = lambda name: config.get(name, {}).items()
    formatters = {name: _made(one, logging.Formatter) for name, one in part("formatters")}
    filters = {name: _made(one, logging.Filter) for name, one in part("filters")}
    handlers = {}

    def set_up(one, settings):
        one.setLevel(settings.get("level", one.level))
        for name in settings.get("filters", ()):
            one.addFilter(filters[name])

    for name, one in part("handlers"):
        handlers[name] = _made({key: one[key] for key in one if key not in ("formatter", "level", "filters")})
        handlers[name].setFormatter(formatters.get(one.get("formatter")))
        set_up(handlers[name], one)
    for name, one in list(part("loggers")) + [("", config.get("root"))] * ("root" in config):
        logger = logging.getLogger(name)
        logger.handlers, logger.propagate = [handlers[key] for key in one.get("handlers", ())], one.get("propagate", True)
        set_up(logger, one)
