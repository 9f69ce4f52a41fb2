"""MicroPython's `random` module, plus the functions that it lacks."""
import math
import sys

_path = sys.path[:]
sys.path.clear()
from random import *  # noqa: E402, F403
from random import choice, getrandbits as _bits, randint, random, randrange, seed as _seed, uniform  # noqa: E402

sys.path.extend(_path)


def getrandbits(size):
    value = 0
    for _ in range(0, size, 16):
        value = value << 16 | _bits(16)
    return value >> (-size % 16)


def shuffle(items):
    for at in range(len(items) - 1, 0, -1):
        other = randint(0, at)
        items[at], items[other] = items[other], items[at]


def sample(items, k):
    items = list(items)
    shuffle(items)
    return items[:k]


def choices(population, weights=None, cum_weights=None, k=1):
    if weights:
        cum_weights = list(__import__("itertools").accumulate(weights))
    if not cum_weights:
        return [choice(population) for _ in range(k)]
    marks = [random() * cum_weights[-1] for _ in range(k)]
    return [population[len([one for one in cum_weights if one <= mark])] for mark in marks]


def seed(a=None):
    if a is not None:
        _seed(hash(a) & 0x3FFFFFFF)


def randbytes(n):
    return bytes([_bits(8) for _ in range(n)])


def gauss(mu=0.0, sigma=1.0):
    return mu + sigma * math.cos(2 * math.pi * random()) * math.sqrt(2 * expovariate())


normalvariate = gauss


def lognormvariate(mu, sigma):
    return math.exp(gauss(mu, sigma))


def expovariate(lambd=1.0):
    return -math.log(1 - random()) / lambd


def triangular(low=0.0, high=1.0, mode=None):
    share, peak = random(), 0.5 if mode is None or low == high else (mode - low) / (high - low)
    if share > peak:
        share, peak, low, high = 1 - share, 1 - peak, high, low
    return low + (high - low) * math.sqrt(share * peak)


class Random:
    """A random number generator. All instances share the module's state."""

    def __init__(self, x=None):
        seed(x)

    def __getattr__(self, name):
        if name not in globals():
            raise AttributeError("module 'random' has no attribute '%s'" % name)
        return globals()[name]


SystemRandom = Random
