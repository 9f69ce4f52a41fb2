"""Python's `sqlite3` module, built on the SQL engine of the simulated database servers. An unsupported statement yields
a stand-in.
"""
import datetime

import _site
import _sql
from _site import Unknown, ask
from _sql import Error, IntegrityError, OperationalError, ProgrammingError
from _stand_in import Partial, lacking, stand_ins_for

DatabaseError = Error
PARSE_DECLTYPES, PARSE_COLNAMES = 1, 2
Binary = bytes
# The prefix of a string that encodes a BLOB.
_blob = "\x01blob "


def _literal(value):
    if type(value) is bytes:
        value = _blob + value.hex()
    is_known = value is None or isinstance(value, (bool, int, float, str, datetime.date, datetime.datetime))
    return _sql._literal(value) if is_known else "\0"


class Row:
    def __init__(self, cursor, values):
        self._names, self._values = [one[0] for one in cursor.description], values

    def __getitem__(self, key):
        if not isinstance(key, str):
            return self._values[key]
        names = [name.lower() for name in self._names]
        if key.lower() not in names:
            raise IndexError("No item with that key")
        return self._values[names.index(key.lower())]

    keys = lambda self: list(self._names)
    __iter__ = lambda self: iter(self._values)
    __len__ = lambda self: len(self._values)


class Cursor(_sql.Cursor):
    def __init__(self, connection):
        super().__init__(connection, False)
        self.row_factory = connection.row_factory

    def _value(self, value, kind, is_float):
        if type(value) is str and value.startswith(_blob):
            return bytes.fromhex(value[len(_blob) :])
        if value and kind in ("date", "timestamp") and self.connection._detects & PARSE_DECLTYPES:
            return _sql._time(value)
        return float(value) if is_float and type(value) is int else value

    def _run(self, sql, values=()):
        own, word = self.connection, (sql.split() + [""])[0].lower()
        if word in ("insert", "update", "delete", "replace") and own.isolation_level is not None and not own.in_transaction:
            own._ask(sql="BEGIN")
        values = {name: _literal(one) for name, one in values.items()} if isinstance(values, dict) else [_literal(one) for one in values]
        told = own._ask(sql=sql, values=values)
        names = told.get("columns") or []
        forms = list(zip(told.get("types") or [None] * len(names), told.get("floats") or [False] * len(names)))
        self.description = tuple((name,) + (None,) * 6 for name in names) or None
        rows = [tuple(self._value(one, *form) for one, form in zip(row, forms)) for row in told.get("rows") or []]
        self.rows = [self.row_factory(self, row) for row in rows] if self.row_factory else rows
        self.rowcount, self.lastrowid = told["count"], told["lastRow"]
        own.total_changes += max(0, self.rowcount)

    def _guarded(self, work):
        try:
            work()
        except Unknown:
            self.rows = self.rowcount = self.lastrowid = self.description = lacking("sqlite3")()
        return self

    def execute(self, sql, parameters=()):
        def run():
            # An earlier request that was cut short may have skipped a write, so query results can't be trusted.
            if _site.has_missed and " from " in " ".join(sql.lower().split()):
                raise Unknown()
            self._run(sql, parameters)

        return self._guarded(run)

    def executemany(self, sql, all_values):
        super().executemany(sql, all_values)
        return self

    def executescript(self, script):
        self.connection.commit()
        return self._guarded(lambda: self.connection._ask(sql=script, isScript=True))


class Connection(Partial):
    _title = "sqlite3.connection"
    _count = total_changes = 0
    row_factory = None
    in_transaction = _is_closed = False

    def __init__(self, database, timeout=5, detect_types=0, isolation_level="", check_same_thread=True, **options):
        if any(options.values()) or '"?"' in str(database):
            raise Unknown()
        Connection._count = self._id = Connection._count + 1
        self._detects, self.isolation_level = detect_types, isolation_level
        self._ask(path=str(database))

    def _ask(self, **question):
        if self._is_closed:
            raise ProgrammingError("Cannot operate on a closed database.")
        told = ask("sqlite", dict(question, id=self._id))
        self.in_transaction = told.get("isOpen", False)
        if told.get("isUnknown"):
            raise Unknown("it needs a part of SQLite that isn't simulated")
        if "error" in told:
            raise (IntegrityError if "constraint" in told["error"] or "mismatch" in told["error"] else OperationalError)(told["error"])
        return told

    def _end(self, word):
        if self.in_transaction:
            self.execute(word)
            _site.is_changing = False

    def close(self):
        if not self._is_closed:
            self._ask()
        self._is_closed = True

    cursor = lambda self: Cursor(self)
    execute = lambda self, *given: self.cursor().execute(*given)
    executemany = lambda self, *given: self.cursor().executemany(*given)
    executescript = lambda self, script: self.cursor().executescript(script)
    commit = lambda self: self._end("COMMIT")
    rollback = lambda self: self._end("ROLLBACK")
    __enter__ = lambda self: self
    __exit__ = lambda self, kind, *rest: self._end("ROLLBACK" if kind else "COMMIT")


def connect(*given, **options):
    try:
        return Connection(*given, **options)
    except Unknown:
        return lacking("sqlite3")()


__getattr__ = stand_ins_for("sqlite3")
