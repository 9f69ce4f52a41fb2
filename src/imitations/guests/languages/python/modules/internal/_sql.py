"""The shared DB-API client for the simulated SQL databases."""
import datetime
import time

from _site import Failure, Unknown, ask_server


class Error(Failure):
    pass


class OperationalError(Error):
    pass


class ProgrammingError(Error):
    pass


class IntegrityError(Error):
    pass


def _literal(value):
    if value is None:
        return "NULL"
    if isinstance(value, bool):
        return "TRUE" if value else "FALSE"
    if isinstance(value, (int, float)):
        return str(value)
    return "'" + str(value).replace("'", "''") + "'"


def _time(text):
    """Parses a date or timestamp in the server's text format."""
    moment, plus, _ = text.partition("+")
    numbers = [int(moment[at : at + 2] or 0) for at in (5, 8, 11, 14, 17)] + [int((moment[20:] + "000000")[:6])]
    if len(moment) == 10:
        return datetime.date(int(text[:4]), *numbers[:2])
    return datetime.datetime(int(text[:4]), *numbers, tzinfo=datetime.timezone.utc if plus else None)


class Cursor:
    def __init__(self, connection, is_dictionary):
        self.connection = connection
        self.is_dictionary = is_dictionary
        self.rows = []
        self.description = None
        self.rowcount = -1
        self.lastrowid = None

    def execute(self, text, values=None):
        if isinstance(values, dict):
            text = text % {name: _literal(one) for name, one in values.items()}
        elif values is not None:
            values = values if isinstance(values, (tuple, list)) else (values,)
            text = text % tuple(_literal(one) for one in values)
        answer = self.connection.ask(text)
        result = answer["results"][-1] if answer["results"] else {}
        columns = result.get("columns") or []
        self.description = [(name,) for name in columns] or None
        times = result.get("times") or [False] * len(columns)
        self.rows = [tuple(_time(one) if one and is_time else one for one, is_time in zip(row, times)) for row in result.get("rows") or []]
        if self.is_dictionary:
            self.rows = [dict(zip(columns, row)) for row in self.rows]
        count = (result.get("tag") or "").split(" ")[-1]
        self.rowcount = int(count) if count.isdigit() else len(self.rows)
        self.lastrowid = result.get("id", 0)

    def executemany(self, text, all_values):
        count = 0
        for values in all_values:
            self.execute(text, values)
            count += self.rowcount
        self.rowcount = count

    def fetchone(self):
        return self.rows.pop(0) if self.rows else None

    def fetchmany(self, size=1):
        rows, self.rows = self.rows[:size], self.rows[size:]
        return rows

    def fetchall(self):
        rows, self.rows = self.rows, []
        return rows

    def __iter__(self):
        return iter(self.fetchall())

    def close(self):
        pass

    def __enter__(self):
        return self

    def __exit__(self, *rest):
        pass


class Connection:
    cursor_factory = None
    closed = 0
    # The time of the connection's last statement, and the idle seconds after which it sends a keep-alive probe.
    used = None
    keep_alive = 7200

    def __init__(self, port, user, password, database, host, unreached):
        self.unreached = unreached
        self.place = (host, int(port))
        self.headers = {"user": user, "authorization": (password or "").strip(), "database": database, "stops": "yes"}
        self.ask("")

    def ask(self, text):
        idle = min(time.time() - self.used, self.keep_alive) if self.used else 0
        failure, answer = ask_server("sql", self.place[0], self.place[1], self.headers, text, "/", idle)
        if failure == "reset":
            raise OperationalError("server closed the connection unexpectedly")
        self.used = time.time()
        if failure:
            raise OperationalError(self.unreached(failure == "unknown", *self.place))
        if isinstance(answer, str):
            raise OperationalError(answer)
        if "held" in self.headers:
            self.headers["held"] = answer["held"]
        if answer.get("error"):
            message = answer["error"]["message"]
            if "simulated" in message:
                raise Unknown()
            is_refused = any(words in message for words in (" violates ", "Duplicate entry", "cannot be null", "constraint fails"))
            raise (IntegrityError if is_refused else ProgrammingError)(message)
        self.headers["database"] = answer["database"]
        return answer

    def cursor(self, cursor_factory=None, dictionary=False, **options):
        kind = cursor_factory or self.cursor_factory
        if kind is not None and kind is not dict:
            raise Unknown()
        return Cursor(self, dictionary or kind is dict)

    def commit(self):
        pass

    rollback = commit

    def close(self):
        self.closed = 1

    def set_session(self, *level, **options):
        pass

    set_isolation_level = set_session

    def is_connected(self):
        return True

    def __enter__(self):
        return self

    def __exit__(self, *rest):
        pass


def connect_to(port, user, unreached):
    """Returns a driver's `connect` function, with its default port and user. `unreached` builds its message for an
    unreachable server.
    """
    usual = user

    def connect(host="localhost", port=port, user=user, password="", database=None, db=None, dbname=None, **options):
        # PostgreSQL defaults to the database that is named after the user.
        database = database or db or dbname or (user if usual == "postgres" else "")
        connection = Connection(port, user, password or options.get("passwd"), database, host, unreached)
        connection.cursor_factory = options.get("cursorclass")
        return connection

    return connect
