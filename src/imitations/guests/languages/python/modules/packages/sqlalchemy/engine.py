"""SQLAlchemy's engines, connections, transactions and results."""
import re
from contextlib import contextmanager
from urllib.parse import unquote

import _site
import _sql
import psycopg2
import pymysql
import sqlite3
from _site import Failure, Unknown
from _stand_in import Partial, StandIn, lacked, lacking, lacking_in

from sqlalchemy import exc
from sqlalchemy.sql import GAP, ZONED, Date, DateTime, Select, TextClause, sql_of

# Unsimulated features that change data. Once one is used, the tables may differ from the real ones.
_changes = "bulk_ declared_attr event exec hybrid lost merge nested raw_connection validates".split()
# The names of the tables that this program created.
created = set()
# Functions that run when the first connection succeeds.
postponed = []


def lose():
    """Records that a write didn't reach the database."""
    lacked.add("sqlalchemy.lost")


def _is_unsure():
    return _site.has_missed or any(word in name for name in lacked if name.startswith("sqlalchemy") for word in _changes)


def guarded(work, writes=False):
    """Wraps a function so that it returns a stand-in if it needs an unsimulated feature, and the program continues."""

    def call(*values, **named):
        try:
            return work(*values, **named)
        except Failure:
            raise
        except (Exception, Unknown):
            if writes:
                lose()
            return lacking("sqlalchemy")()

    return call


def writing(work):
    return guarded(work, True)


def _failure(error, driver):
    """Converts a driver's error to SQLAlchemy's. Returns `Unknown` for errors that the simulation or a missing
    migration may have caused.
    """
    message = str(error)
    table = re.search("^relation \"(\\w+)\" does not exist|^Table '.*\\.(\\w+)' doesn't exist", message)
    if message.startswith("no such table: ") and message[15:] not in created:
        return Unknown()
    if isinstance(error, _sql.OperationalError) and "simulated" not in message:
        kind, page = exc.OperationalError, "e3q8"
    elif re.search("violates|^Duplicate entry|cannot be null|constraint fail", message):
        kind, page = exc.IntegrityError, "gkpj"
    elif " too long for " in message:
        kind, page = exc.DataError, "9h9h"
    elif table and (table.group(1) or table.group(2)) in created:
        kind, page = exc.ProgrammingError, "f405"
    else:
        return Unknown()
    failure = kind("(%s.%s) %s\n(Background on this error at: https://sqlalche.me/e/20/%s)" % (driver, kind.__name__, message, page))
    failure.orig, _site.is_changing = error, False
    return failure


# SQL functions that may return a timestamp. SQLite stores timestamps as strings.
_of_times = ("current_timestamp", "max", "min", "now")
_moment = lambda value: _sql._time(value) if re.match("\\d{4}-\\d\\d-\\d\\d", str(value)) else value


class Row(tuple):
    def __getattr__(self, name):
        if name in self._fields:
            return self._mapping[name]
        raise AttributeError(name)

    _mapping = property(lambda self: dict(zip(self._fields, self)))
    _asdict = lambda self: self._mapping


def _row(names, values):
    row = Row(values)
    row._fields = names
    return row


class Result(Partial):
    _title = "sqlalchemy.result"

    def __init__(self, names, rows, rowcount=-1, lastrowid=0):
        self.names, self.rows, self.rowcount, self.lastrowid = names, rows, rowcount, lastrowid

    def all(self):
        rows, self.rows = self.rows, []
        return rows

    def fetchone(self):
        return self.rows.pop(0) if self.rows else None

    def one_or_none(self):
        if len(self.rows) > 1:
            raise exc.MultipleResultsFound("Multiple rows were found when one or none was required")
        return self.fetchone()

    def one(self):
        if not self.rows:
            raise exc.NoResultFound("No row was found when one was required")
        return self.one_or_none()

    fetchall, first = all, fetchone
    __iter__ = lambda self: iter(self.all())
    keys = lambda self: list(self.names)
    scalars = lambda self: Result(self.names, [row[0] for row in self.all()])
    mappings = lambda self: Result(self.names, [row._mapping for row in self.all()])
    scalar = lambda self: self.scalars().first()
    scalar_one = lambda self: self.scalars().one()
    scalar_one_or_none = lambda self: self.scalars().one_or_none()


@contextmanager
def committing(owner, closes=False):
    try:
        yield owner
        owner.commit()
    finally:
        owner.rollback()
        if closes:
            owner.close()


class Connection(Partial):
    """A connection whose transaction starts with its first write, so until then it sees what others commit."""

    _title = "sqlalchemy.connection"

    def __init__(self, engine):
        if not isinstance(engine, Engine):
            raise Unknown()
        self.engine, self.is_open = engine, False
        try:
            self.own = engine.open()
        except _sql.Error as error:
            # A failed connection counts as unknown if the database is outside the swarm or may still be starting,
            # because the real one might answer.
            is_outside = "." in engine.place.get("host", "") and not re.match("127\\.|tasks\\.", engine.place["host"])
            raise Unknown() if is_outside or _site.is_ahead else _failure(error, engine.driver)
        while postponed:
            postponed.pop(0)()

    def _ask(self, sql):
        cursor = self.own.cursor()
        try:
            cursor._run(sql) if self.engine.is_sqlite else cursor.execute(sql)
        except _sql.Error as error:
            raise _failure(error, self.engine.driver)
        names = tuple(one[0] for one in cursor.description or ())
        return Result(names, [_row(names, one) for one in cursor.rows], cursor.rowcount, cursor.lastrowid)

    def _run(self, sql, is_own=True):
        """Runs a statement. `is_own` is True for generated SQL, which is in PostgreSQL's dialect and may need
        converting.
        """
        writes = not re.match("(?i)\\s*(?:select|show)\\b", sql)
        if GAP in sql or (writes and _site.is_doubtful) or (_is_unsure() and re.search("(?i)\\b(?:from|into|update)\\b", sql)):
            raise Unknown()
        if is_own and self.engine.is_mysql:
            plain = lambda part: part.replace('"', "`").replace(" ILIKE ", " LIKE ")
            sql = "'".join([part.replace("\\", "\\\\") if at % 2 else plain(part) for at, part in enumerate(sql.split("'"))])
        if is_own and self.engine.is_sqlite:
            plain = lambda part: part.replace("now()", "CURRENT_TIMESTAMP").replace(" ILIKE ", " LIKE ")
            sql = "'".join([part if at % 2 else plain(part) for at, part in enumerate(sql.split("'"))])
        _site.is_changing |= writes
        if writes and not self.is_open and not self.engine.commits:
            # Rolls back first: all users of an in-memory database share one connection, and an earlier user may have
            # left a transaction open.
            self.own.rollback()
            self._ask("BEGIN")
            self.is_open = True
        return self._ask(sql)

    def _text(self, sql, values):
        def filled(match):
            value = sql_of(values[match.group(2)])
            return match.group(1) + (value.replace("\\", "\\\\") if self.engine.is_mysql else value)

        return self._run(re.sub("(^|[^:\\w\\\\]):(\\w+)", filled, sql), False)

    @guarded
    def _select(self, query):
        columns = query._shown()
        names = tuple(one.key for one in columns)
        kinds = [None if one.type is ZONED and self.engine.is_mysql else one.type and one.type.read for one in columns]
        if self.engine.is_sqlite:
            kinds = [_moment if one.type in (Date, DateTime, ZONED) or one.key in _of_times else kind for one, kind in zip(columns, kinds)]
        read = lambda kind, value: kind(value) if kind and value is not None else value
        return Result(names, [_row(names, map(read, kinds, row)) for row in self._run(query._sql())])

    def execute(self, statement, parameters=None):
        if isinstance(statement, Select):
            return self._select(statement)

        def run():
            # Only SQLAlchemy before 2.0 accepts a plain string.
            sql = statement.sql if type(statement) is TextClause else GAP
            results = [self._text(sql, values) for values in (parameters if isinstance(parameters, list) else [parameters])]
            results[-1].rowcount = sum(one.rowcount for one in results)
            return results[-1]

        words = statement.sql if type(statement) is TextClause else statement._name if type(statement) is StandIn else str(statement)
        return guarded(run, not re.match("(?i)\\s*(?:sqlalchemy\\.)?(?:select|show)", words))()

    def _end(self, word):
        if self.is_open:
            self.is_open = False
            self._ask(word)

    commit = writing(lambda self: self._end("COMMIT"))
    rollback = guarded(lambda self: self._end("ROLLBACK"))
    scalar = lambda self, *given: self.execute(*given).scalar()
    begin = committing
    __enter__ = lambda self: self

    def close(self, *error):
        # The result of an uncommitted write is unknown: SQLAlchemy before 2.0 committed it, and later releases discard
        # it.
        if self.is_open and not any(error):
            lose()
        self.rollback()

    __exit__ = close


class Engine(Partial):
    _title = "sqlalchemy.engine"

    def __init__(self, url, isolation_level=None, connect_args=None, **options):
        self.is_mysql, self.is_sqlite, self.commits = url[0] == "m", url[0] == "s", isolation_level == "AUTOCOMMIT"
        if self.is_sqlite:
            self.path = re.fullmatch("sqlite(?:\\+pysqlite)?://(?:/([^?]*)(?:\\?check_same_thread=\\w+)?)?", url).group(1) or ":memory:"
            self.driver, self.place, self.shared = "sqlite3", {}, None
            return
        form = "(postgres(?:ql)?|mysql|mariadb)(?:\\+(?:psycopg2?|pg8000|pymysql|mysqldb|mysqlconnector))?://"
        found = re.fullmatch(form + "([^:/]+)(?::([^@]*))?@([\\w.-]+)(?::(\\d+))?(?:/([^?]*))?(?:\\?.*)?", url)
        if '"?"' in url or re.search("socket|host|options", url.partition("?")[2] + str(connect_args)) or "creator" in options:
            raise Unknown()
        given = zip(("user", "password", "host", "port", "database"), found.groups()[1:])
        self.place = {name: unquote(value) for name, value in given if value}
        self.driver = "pymysql.err" if self.is_mysql else "psycopg2"

    def open(self):
        """Opens a connection with the engine's database driver."""
        if self.is_sqlite:
            own = self.shared or sqlite3.Connection(self.path, isolation_level=None)
            self.shared = own if self.path == ":memory:" else None
            return own
        own = (pymysql if self.is_mysql else psycopg2).connect(**self.place)
        own.headers["held"] = "{}"
        return own

    connect = guarded(lambda self: Connection(self))
    begin = lambda self: committing(self.connect(), True)
    dispose = lambda self: None


create_engine = guarded(Engine)
__getattr__ = lacking_in("sqlalchemy.engine")
