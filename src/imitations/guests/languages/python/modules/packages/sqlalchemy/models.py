"""SQLAlchemy's declarative models and their tables."""
import builtins

import _site
from _stand_in import Partial, StandIn, lacking

from sqlalchemy import sql
from sqlalchemy.engine import Connection, created, guarded, postponed
from sqlalchemy.sql import GAP, Column

_annotated = {"int": sql.Integer, "str": sql.String, "bool": sql.Boolean, "float": sql.Float, "datetime": sql.DateTime, "date": sql.Date}
# The names of relationships, which aren't simulated.
related = set()


class relationship(Partial):
    _title = "sqlalchemy.relationship"
    has_tables = False

    def __init__(self, *given, backref=None, secondary=None, **options):
        related.add(backref)
        relationship.has_tables |= secondary is not None

    def __get__(self, row, model):
        # Marks the row, because changes that the program makes to the relationship's list are never saved.
        row._sa_is_related = True
        return lacking(self._title)()


def _members(model):
    """Returns the members of a class, followed by those of its bases."""
    return list(model.__dict__.items()) + [one for base in model.__bases__ if base is not object for one in _members(base)]


class _Columns(list):
    keys = lambda self: [one.name for one in self]


class Table(Partial):
    _title = "sqlalchemy.table"

    def __init__(self, model, name):
        self.model, self.name, self.columns = model, name, _Columns()
        members = _members(model)
        given = dict(reversed(members))
        for key in [key[8:] if key.startswith("_mapped_") else key for key, _ in members]:
            value, note = given.pop(key, None), given.pop("_mapped_" + key, None)
            if isinstance(value, relationship):
                related.add(key)
            elif isinstance(value, Column) or (note and value is None):
                self._add(key, value or Column(), note)
            elif isinstance(value, StandIn) and key != "query":
                self._add(key, Column(value), None)
        self.keys = [one for one in self.columns if one.primary_key]
        is_derived = any(key in ("__table__", "__mapper_args__", "__bind_key__") for key, _ in members)
        self.has_rules = any(key == "__table_args__" and (type(value) is not dict or "schema" in value) for key, value in members)
        self.sql = '"%s"' % name if self.keys and type(name) is str and not is_derived and not self.has_rules else GAP

    def _add(self, key, given, note):
        """Adds a copy of a column to the table, since several models may inherit the same column."""
        column = Column()
        for name, value in given.__dict__.items():
            setattr(column, name, value)
        if note:
            words = note.replace("[", " ").replace("]", " ").replace("|", " ").replace(".", " ").split()
            kinds = [word for word in words if word not in ("None", "Optional", "typing")]
            column.type = column.type or (_annotated.get(kinds[-1]) if len(kinds) == 1 or kinds[0] == "datetime" else None)
            column.nullable = len(kinds) < len(words) if column.nullable is None else column.nullable
        if not (column.type and column.is_known):
            column.type = sql.Type(GAP, GAP)
        column.key, column.name, column.table = key, column.name or key, self
        column.sql = GAP if column.type.postgres == GAP else '"%s"."%s"' % (self.name, column.name)
        self.columns.append(column)
        setattr(self.model, key, column)

    def _create(self, connection):
        parts = [one.definition(connection.engine, len(self.keys) == 1) for one in self.columns]
        parts.append("PRIMARY KEY (%s)" % ", ".join(['"%s"' % one.name for one in self.keys]))
        parts += ['UNIQUE ("%s")' % one.name for one in self.columns if one.unique]
        parts += ['FOREIGN KEY ("%s") %s' % (one.name, one.parent.sql) for one in self.columns if one.parent]
        connection._run("CREATE TABLE IF NOT EXISTS %s (%s)" % (self.sql, ", ".join(parts)))
        created.add(self.name)

    def _drop(self, connection):
        connection._run("DROP TABLE IF EXISTS " + self.sql)


class MetaData(Partial):
    _title = "sqlalchemy.metadata"

    def __init__(self, *given, **options):
        self.tables = {}

    def _depth(self, table, seen=()):
        """Returns a table's depth in the foreign keys, so that it sorts after the tables that it references."""
        parents = [one.parent.table for one in table.columns if one.parent and one.parent.table not in seen]
        return max([0] + [1 + self._depth(self.tables[name], seen + (name,)) for name in parents if name in self.tables])

    def _each(self, bind, work, reverse):
        connection = bind if isinstance(bind, Connection) else Connection(bind)
        for table in sorted(self.tables.values(), key=self._depth, reverse=reverse):
            try:
                work(table, connection)
            except _site.Unknown:
                # If a table can't be created, the program continues, because only the pages that use the table are
                # affected.
                if reverse:
                    raise
                lacking(Table._title)
            if connection is not bind:
                connection.commit()

    def create_all(self, bind=None, **options):
        work = guarded(lambda: self._each(bind, Table._create, False))
        if work() is not None and _site.is_ahead:
            postponed.append(work)

    drop_all = guarded(lambda self, bind, checkfirst=True: self._each(bind, Table._drop, True), True)


class DeclarativeBase:
    query = None

    def __init__(self, **values):
        for name, value in values.items():
            if not hasattr(type(self), name) and name not in related:
                lacking("sqlalchemy.model")()
            setattr(self, name, value)

    def __getattr__(self, name):
        if name not in related:
            raise AttributeError(name)
        return relationship().__get__(self, None)


def declarative_base(cls=object, **options):
    return type("Base", (DeclarativeBase,) if cls is object else (cls, DeclarativeBase), {"metadata": MetaData()})


def _class(body, name, *bases, build=builtins.__build_class__):
    """Intercepts each class definition to set up models, because MicroPython has no metaclasses."""
    if not any(isinstance(one, type) and issubclass(one, DeclarativeBase) for one in bases):
        return build(body, name, *bases)
    if any(isinstance(one, StandIn) for one in bases):
        return lacking("sqlalchemy.model")
    model = build(body, name, *bases)
    if DeclarativeBase in bases:
        model.metadata = MetaData()
    elif not model.__dict__.get("__abstract__"):
        is_start = lambda at: at and name[at].isupper() and (not name[at - 1].isupper() or name[at + 1 : at + 2].islower())
        usual = "".join([("_" if is_start(at) else "") + sign.lower() for at, sign in enumerate(name)])
        model.__tablename__ = model.__dict__.get("__tablename__", usual)
        model.__table__ = model.metadata.tables[model.__tablename__] = Table(model, model.__tablename__)
        if model.query is not None:
            model.query = model.query._of(model)
    return model


builtins.__build_class__ = _class
