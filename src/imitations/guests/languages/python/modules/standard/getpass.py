"""Python's `getpass` module, with only `getuser`."""
import os
import pwd

from _stand_in import stand_ins_for

__getattr__ = stand_ins_for(__name__)


def getuser():
    return os.getenv("LOGNAME") or os.getenv("USER") or pwd.getpwuid(os.getuid()).pw_name
