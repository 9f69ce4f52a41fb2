"""Psycopg 3, a PostgreSQL client whose connections can execute statements directly."""
import psycopg2
from _sql import Error, IntegrityError, OperationalError, ProgrammingError


def connect(conninfo=None, row_factory=None, **options):
    connection = psycopg2.connect(conninfo, cursor_factory=row_factory, **options)

    def execute(text, values=None):
        cursor = connection.cursor()
        cursor.execute(text, values)
        return cursor

    connection.execute = execute
    return connection
