"""Psycopg's connection pools."""
import psycopg2


class PoolError(Exception):
    pass


class SimpleConnectionPool:
    def __init__(self, minconn, maxconn, *values, **options):
        self._connect = lambda: psycopg2.connect(*values, **options)
        self._free = [self._connect() for _ in range(int(minconn))]

    def getconn(self, key=None):
        return self._free.pop() if self._free else self._connect()

    def putconn(self, conn, key=None, close=False):
        if not close and not conn.closed:
            self._free.append(conn)

    def closeall(self):
        self._free = []


ThreadedConnectionPool = SimpleConnectionPool
