"""The `pydantic_settings` package: models that read their values from environment variables."""
import json
import os

from dotenv import dotenv_values
from pydantic import BaseModel, Field, _fields

SettingsConfigDict = dict


class BaseSettings(BaseModel):
    _knows_aliases = True

    def __init__(self, **values):
        options = getattr(self, "model_config", None) or getattr(self, "Config", BaseSettings).__dict__
        given = {name.lower(): value for part in (dotenv_values(options.get("env_file", "")), os.environ) for name, value in part.items()}
        found = {}
        for name, kind, default in _fields(self.__class__):
            field = default and default()
            variable = (isinstance(field, Field) and field.alias or options.get("env_prefix", "") + name).lower()
            if variable in given:
                found[name] = json.loads(given[variable]) if kind.lower().split("[")[0] in ("list", "dict") else given[variable]
        super().__init__(**dict(found, **values))
