"""Python's `atexit` module: functions that run when the program exits."""
import sys

from _program import driven, report, steps_of

_calls = []


def register(work, *values, **named):
    _calls.append((work, values, named))
    return work


def unregister(work):
    _calls[:] = [one for one in _calls if one[0] != work]


def _run_exitfuncs():
    while _calls:
        work, values, named = _calls.pop()
        try:
            driven(steps_of(work, *values, **named))
        except Exception as error:
            sys.stderr.write("Exception ignored in atexit callback: %r\n%s" % (work, report(error)))
