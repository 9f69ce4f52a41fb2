"""SQLAlchemy's types, columns and expressions. Each holds its SQL in PostgreSQL's dialect, where `GAP` marks an
unsimulated part.
"""
import datetime

from _sql import _literal
from _stand_in import Partial, lacking_in

GAP = "\0"


def sql_of(value):
    if isinstance(value, Expression):
        return value.sql
    if isinstance(value, datetime.datetime):
        return _literal(value.astimezone(datetime.UTC).replace(tzinfo=None) if value.tzinfo else value)
    return _literal(value) if value is None or type(value) in (bool, int, float, str, datetime.date) else GAP


def listed(values, between=", "):
    return between.join([one.sql if isinstance(one, Expression) else GAP for one in values])


class Type:
    def __init__(self, postgres, mysql, read=None):
        self.postgres, self.mysql, self.read = postgres, mysql, read

    def __call__(self, length=None, timezone=False, **options):
        if self is DateTime:
            return ZONED if timezone or length else self
        if options or (length and self is not String):
            return Type(GAP, GAP)
        return Type("VARCHAR(%s)" % sql_of(length), "VARCHAR(%s)" % sql_of(length), str) if length else self


Integer, BigInteger, SmallInteger = [Type(name, name, int) for name in ("INTEGER", "BIGINT", "SMALLINT")]
String = Unicode = VARCHAR = Type("VARCHAR", GAP, str)
Text = UnicodeText = Type("TEXT", "TEXT", str)
Boolean = Type("BOOLEAN", "BOOL", bool)
Float = Type("FLOAT", "FLOAT", float)
Date = Type("DATE", "DATE")
DateTime = TIMESTAMP = Type("TIMESTAMP WITHOUT TIME ZONE", "DATETIME")
ZONED = Type("TIMESTAMP WITH TIME ZONE", "DATETIME", lambda moment: moment.replace(tzinfo=datetime.UTC))


def _operator(word):
    return lambda self, other: Expression("(%s %s %s)" % (self.sql, word, self._beside(other)), self.table)


def _ending(words):
    return lambda self: Expression(self.sql + " " + words, self.table)


class Expression(Partial):
    _title = "sqlalchemy.expression"
    type, holds = None, True

    def __init__(self, sql, table=None, key=""):
        self.sql, self.table, self.key = sql, table, key

    def _beside(self, value):
        """Returns the SQL for an operand, or `GAP` if its type differs from the column's, which each server handles
        differently.
        """
        kind = self.type and self.type.read
        is_odd = (kind is int and type(value) is str and not value.isdigit()) or (kind is str and type(value) in (int, float))
        return GAP if is_odd else sql_of(value)

    __lt__, __le__, __gt__, __ge__, __and__, __or__, __sub__, __mul__ = map(_operator, "< <= > >= AND OR - *".split())
    like, ilike, _equal, _other, _plus = map(_operator, "LIKE ILIKE = <> +".split())
    asc, desc, _null, _not_null = map(_ending, ("ASC", "DESC", "IS NULL", "IS NOT NULL"))

    def __eq__(self, other):
        condition = self._null() if other is None else self._equal(other)
        # Python's lists and dictionaries also compare columns with `==`, so the result needs a truth value.
        condition.holds = self is other
        return condition

    def __bool__(self):
        return self.holds

    def __ne__(self, other):
        return self._not_null() if other is None else self._other(other)

    def __add__(self, other):
        return self._plus(other if type(other) in (int, float) else GAP)

    def __invert__(self):
        return Expression("(NOT %s)" % self.sql, self.table)

    def __hash__(self):
        return id(self)

    def in_(self, values):
        return Expression("%s IN (%s)" % (self.sql, ", ".join(map(self._beside, values)) or "NULL"), self.table)

    def label(self, name):
        return Expression(self.sql, self.table, name)


class TextClause(Expression):
    pass


class ForeignKey:
    def __init__(self, column, ondelete=None, **options):
        self.table, _, name = column.partition(".") if type(column) is str and not options else (GAP, "", "")
        self.sql = 'REFERENCES "%s" ("%s")%s' % (self.table, name, " ON DELETE " + ondelete if ondelete else "")


class Column(Expression):
    def __init__(self, *parts, primary_key=False, nullable=None, unique=False, default=None, server_default=None, onupdate=None, **options):
        first = lambda kind: ([one for one in parts if isinstance(one, kind)] + [None])[0]
        self.name, self.type, self.parent = first(str), first(Type), first(ForeignKey)
        self.primary_key, self.nullable, self.unique = primary_key, nullable, unique
        self.default, self.server_default, self.onupdate = default, server_default, onupdate
        self.counts = options.get("autoincrement", True)
        self.is_known = all(isinstance(one, (str, Type, ForeignKey)) for one in parts)
        self.is_known &= all(name in ("autoincrement", "comment", "doc", "index") for name in options)
        super().__init__(GAP)

    def __get__(self, row, model):
        """Loads a column's value. MicroPython calls this only if the instance doesn't already hold one."""
        state = getattr(row, "_sa_instance_state", None)
        return state.load(row, self.key) if state else None

    def definition(self, engine, is_only_key):
        is_mysql = engine.is_mysql
        counts = self.primary_key and is_only_key and self.counts and self.type.read is int and not self.parent and self.default is None
        kind = self.type.mysql if is_mysql else self.type.postgres
        if counts and not engine.is_sqlite:
            kind = kind + " AUTO_INCREMENT" if is_mysql else kind.replace("INTEGER", "INT").replace("INT", "SERIAL")
        usual = "" if self.server_default is None else " DEFAULT " + sql_of(self.server_default)
        return '"%s" %s%s%s' % (self.name, kind, usual, " NOT NULL" * (self.primary_key or self.nullable is False))


class _Functions:
    def __getattr__(self, name):
        def call(*values):
            is_known = name in ("count", "current_timestamp", "lower", "max", "min", "now", "upper")
            inner = ", ".join(map(sql_of, values)) or "*" * (name == "count")
            tables = [one.table for one in values if isinstance(one, Expression)] + [None]
            return Expression("%s(%s)" % (name.replace("current_timestamp", "now"), inner) if is_known else GAP, tables[0], name)

        return call


func = _Functions()
text = lambda text: TextClause(text if type(text) is str else GAP)
and_ = lambda *parts: Expression("(%s)" % listed(parts, " AND "))
or_ = lambda *parts: Expression("(%s)" % listed(parts, " OR "))
asc = lambda column: Expression(listed([column]) + " ASC")
desc = lambda column: Expression(listed([column]) + " DESC")


class Select(Partial):
    """A query on one table. `wanted` is a model, or a list of expressions."""

    _title = "sqlalchemy.select"

    def __init__(self, *wanted):
        self.wanted, self.conditions, self.order, self.most, self.skipped = wanted, (), (), None, None
        tables = [one.table if isinstance(one, Expression) else getattr(one, "__table__", None) for one in wanted]
        self.table = ([one for one in tables if one is not None] + [None])[0]
        self.model = wanted[0] if len(wanted) == 1 and isinstance(wanted[0], type) else None

    def _with(self, **changes):
        other = type(self)()
        for name, value in dict(self.__dict__, **changes).items():
            setattr(other, name, value)
        return other

    def where(self, *conditions):
        return self._with(conditions=self.conditions + conditions)

    filter = where

    def filter_by(self, **values):
        return self.where(*[getattr(self.table.model, name, Expression(GAP)) == value for name, value in values.items()])

    def order_by(self, *columns):
        return self._with(order=self.order + columns)

    def limit(self, count):
        return self._with(most=count)

    def offset(self, count):
        return self._with(skipped=count)

    def select_from(self, model):
        return self._with(table=model.__table__)

    def _where(self):
        return " WHERE " + listed(self.conditions, " AND ") if self.conditions else ""

    def _shown(self):
        return self.table.columns if self.model else self.wanted

    def _sql(self):
        sql = "SELECT " + listed(self._shown()) + (" FROM " + self.table.sql if self.table else "") + self._where()
        sql += " ORDER BY " + listed(self.order) if self.order else ""
        if self.most is None and self.skipped is None:
            return sql
        return sql + " LIMIT %d OFFSET %d" % (2**30 if self.most is None else int(self.most), int(self.skipped or 0))


select = Select
__getattr__ = lacking_in("sqlalchemy")
