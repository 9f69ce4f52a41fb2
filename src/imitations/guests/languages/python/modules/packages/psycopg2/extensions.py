"""Psycopg's isolation levels. They have no effect, as each statement is committed at once."""
from _stand_in import stand_ins_for

ISOLATION_LEVEL_AUTOCOMMIT, ISOLATION_LEVEL_READ_COMMITTED = 0, 1
__getattr__ = stand_ins_for(__name__)
