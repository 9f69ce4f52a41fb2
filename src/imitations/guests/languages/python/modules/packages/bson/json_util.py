"""Converts documents to and from Extended JSON, which the simulated MongoDB also uses."""
import json
from datetime import datetime, timezone

from bson import ObjectId


def default(value, is_short=True):
    if isinstance(value, ObjectId):
        return {"$oid": str(value)}
    if isinstance(value, datetime):
        value = value.astimezone(timezone.utc) if value.tzinfo else value
        rest = ".%03d" % (value.microsecond // 1000)
        return {"$date": value.strftime("%Y-%m-%dT%H:%M:%S") + ("" if is_short and rest == ".000" else rest) + "Z"}
    return list(value) if hasattr(value, "__iter__") else json._refused(value)


def dumps(value, **options):
    return json.dumps(value, default=default, **options)


def read(value):
    if isinstance(value, list):
        return [read(one) for one in value]
    if not isinstance(value, dict):
        return value
    if "$oid" in value:
        return ObjectId(value["$oid"])
    if "$date" in value:
        return datetime.fromisoformat(value["$date"].rstrip("Z"))
    return {name: read(one) for name, one in value.items()}


def loads(text):
    return read(json.loads(text))
