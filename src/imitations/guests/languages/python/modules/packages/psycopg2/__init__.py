"""The `psycopg2` package, a PostgreSQL client."""
import re

from _site import ask
from _sql import Error, Error as DatabaseError, IntegrityError, OperationalError, ProgrammingError, connect_to

from psycopg2 import extensions, extras, pool


class InterfaceError(Error):
    pass


def _failed(host, port, why):
    found = ["127.0.0.1"] if host == "localhost" else ask("addresses", host)
    address = " (%s)" % found[0] if found and found[0] != host else ""
    return 'connection to server at "%s"%s, port %s failed: %s\n' % (host, address, port, why)


def _unreached(is_unknown, host, port):
    if is_unknown:
        return 'could not translate host name "%s" to address: Name or service not known\n' % host
    hint = "Is the server running on that host and accepting TCP/IP connections?"
    return _failed(host, port, "Connection refused\n\t" + hint)


_connect = connect_to(5432, "postgres", _unreached)


def connect(dsn=None, **options):
    """Connects to a database. `dsn` is a URL, or a string such as `host=db user=app`."""
    url = re.match("postgres(?:ql)?://(?:([^:@]*):?(.*)@)?([^:/]+):?(\\d*)/?([^?]*)", dsn or "")
    given = zip(("user", "password", "host", "port", "dbname"), url.groups()) if url else re.findall("(\\w+)='?([^ ']*)", dsn or "")
    settings = dict([one for one in given if one[1]], **options)
    try:
        connection = _connect(**settings)
    except OperationalError as error:
        if not re.match("FATAL|fe_sendauth", str(error)):
            raise
        raise OperationalError(_failed(settings.get("host", "localhost"), settings.get("port", 5432), error))
    in_dsn = re.search("keepalives_idle=(\\d+)", dsn or "")
    connection.keep_alive = int(in_dsn.group(1) if in_dsn else options.get("keepalives_idle", 0)) or 7200
    connection.cursor_factory = options.get("cursor_factory")
    return connection
