"""The `psutil` package for a server's pages, with the same figures as `free`, `df` and `uptime`."""
import os
import subprocess
import time
from collections import namedtuple

import _stand_in

# Only servers can import psutil. Other programs would make decisions based on the load, and simulated machines are
# always idle.
if not _stand_in.is_installed:
    raise ImportError("no module named 'psutil'")

_Memory = namedtuple("svmem", "total available percent used free")
_Disk = namedtuple("sdiskusage", "total used free percent")


def _share(used, free):
    return round(100 * used / (used + free), 1)


def virtual_memory():
    sizes = {line.split(":")[0]: int(line.split()[1]) * 1024 for line in open("/proc/meminfo")}
    total, left = sizes["MemTotal"], sizes["MemAvailable"]
    return _Memory(total, left, _share(total - left, left), total - left, sizes["MemFree"])


def disk_usage(path):
    line = subprocess.check_output(["df", "-k", str(path)], text=True).split("\n")[1]
    total, used, free = [int(size) * 1024 for size in line.split()[1:4]]
    return _Disk(total, used, free, _share(used, free))


def cpu_count(logical=True):
    return os.cpu_count()


def cpu_percent(interval=None, percpu=False):
    if interval:
        time.sleep(interval)
    return [0.0] * cpu_count() if percpu else 0.0


def boot_time():
    return float(int(time.time() - float(open("/proc/uptime").read().split()[0])))


__getattr__ = _stand_in.stand_ins_for(__name__)
