"""Python's `multiprocessing` module, with only the CPU count. Child processes aren't simulated."""
from os import cpu_count

from _stand_in import stand_ins_for

__getattr__ = stand_ins_for(__name__)
