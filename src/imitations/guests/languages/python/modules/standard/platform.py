"""Python's `platform` module, which describes the simulated machine."""
import os
import sys


def python_version():
    return sys.version.split()[0]


def python_implementation():
    return "CPython"


def processor():
    return ""


def node():
    return os.uname()[1]


def system():
    return "Linux"


def release():
    return os.uname()[2]


def version():
    return os.uname()[3]


def architecture():
    return "64bit", ""


def machine():
    return os.uname()[4]


def platform():
    return "Linux-%s-%s-with-glibc2.36" % (release(), machine())
