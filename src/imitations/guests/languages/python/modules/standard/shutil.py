"""Python's `shutil` module, which copies, moves and removes files by running commands."""
import os
import subprocess
from _program import waits


def _run(*words):
    yield from subprocess._run([str(one) for one in words], check=True, capture_output=True)


rmtree = waits(lambda path, ignore_errors=False, **options: _run("rm", "-r" + "f" * ignore_errors, path))
copytree = waits(lambda source, target, **options: _run("cp", "-r", source, target))
copy = copy2 = copyfile = waits(lambda source, target, **options: _run("cp", source, target))
move = waits(lambda source, target: _run("mv", source, target))


def _which(name):
    done = yield from subprocess._run("command -v " + name, shell=True, capture_output=True, text=True)
    return done.stdout.strip() or None


which = waits(_which)
