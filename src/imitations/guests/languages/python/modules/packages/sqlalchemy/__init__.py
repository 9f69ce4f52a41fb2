"""The parts of SQLAlchemy 2.0 that small applications use, for PostgreSQL, MySQL and SQLite."""
import sys

from sqlalchemy import exc, sql, engine, models, orm
from sqlalchemy.engine import create_engine
from sqlalchemy.sql import *

_places = {"ext": orm, "ext.declarative": orm, "future": sql, "orm.exc": exc, "schema": sql, "sql.expression": sql, "types": sql}
for _name, _module in _places.items():
    sys.modules["sqlalchemy." + _name] = _module
ext, types, orm.declarative, orm.exc = orm, sql, orm, exc
__getattr__ = lacking_in("sqlalchemy")
