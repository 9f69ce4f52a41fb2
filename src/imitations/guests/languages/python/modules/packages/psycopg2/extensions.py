"""Levels of transactions. Each statement takes effect at once."""
from _stand_in import stand_ins_for

ISOLATION_LEVEL_AUTOCOMMIT, ISOLATION_LEVEL_READ_COMMITTED = 0, 1
__getattr__ = stand_ins_for(__name__)
