"""Python's `decimal` module, for finite numbers. NaN, infinity and fractional powers aren't simulated."""
import builtins
import re

from _site import Unknown
from _stand_in import stand_ins_for

ROUND_UP, ROUND_DOWN, ROUND_CEILING, ROUND_FLOOR, ROUND_HALF_UP, ROUND_HALF_DOWN, ROUND_HALF_EVEN = [
    "ROUND_" + name for name in "UP DOWN CEILING FLOOR HALF_UP HALF_DOWN HALF_EVEN".split()
]
DecimalException = type("DecimalException", (ArithmeticError,), {})
InvalidOperation = type("InvalidOperation", (DecimalException,), {})
DivisionByZero = ZeroDivisionError


class _Context:
    prec, rounding = 28, ROUND_HALF_EVEN


_context = _Context()
getcontext = lambda: _context
_size = lambda units: len(str(abs(units)))


def _made(units, exponent):
    number = Decimal()
    number._units, number._exponent = units, exponent
    return number


def _scaled(number, exponent, rounding=None):
    """Rescales a number to another exponent, rounding if necessary."""
    units, shift = number._units, exponent - number._exponent
    if shift <= 0:
        return _made(units * 10**-shift, exponent)
    whole, rest = divmod(abs(units), 10**shift)
    half = 2 * rest - 10**shift
    goes_up = {
        ROUND_UP: True, ROUND_DOWN: False, ROUND_CEILING: units > 0, ROUND_FLOOR: units < 0,
        ROUND_HALF_UP: half >= 0, ROUND_HALF_DOWN: half > 0, ROUND_HALF_EVEN: half > 0 or (half == 0 and whole % 2 == 1),
    }[rounding or _context.rounding]  # fmt: skip
    return _made((whole + (rest > 0 and goes_up)) * (-1 if units < 0 else 1), exponent)


def _result(units, exponent):
    """Creates a number, rounded to the context's precision."""
    number = _made(units, exponent)
    while _size(number._units) > _context.prec:
        number = _scaled(number, number._exponent + _size(number._units) - _context.prec)
    return number


def _aligned(a, b):
    """Returns the coefficients of two numbers at a common exponent, and that exponent."""
    exponent = min(a._exponent, b._exponent)
    return _scaled(a, exponent)._units, _scaled(b, exponent)._units, exponent


def _shortened(units, exponent, most):
    while exponent < most and units % 10 == 0:
        units, exponent = units // 10, exponent + 1
    return _result(units, exponent)


def _sum(a, b, sign=1):
    x, y, exponent = _aligned(a, b)
    return _result(x + sign * y, exponent)


def _quotient(a, b):
    shift, ideal = _context.prec + _size(b._units) + 1, a._exponent - b._exponent
    whole, rest = divmod(abs(a._units) * 10**shift, abs(b._units))
    # Appends a digit for the remainder, so that the result rounds like the exact quotient.
    return _shortened((whole * 10 + (rest > 0)) * (-1 if a._units * b._units < 0 else 1), ideal - shift - 1, ideal)


def _divided(a, b):
    x, y, exponent = _aligned(a, b)
    whole = abs(x) // abs(y) * (-1 if x * y < 0 else 1)
    return _made(whole, 0), _made(x - whole * y, exponent)


def _power(a, b):
    if b != int(b) or abs(b) > 1000:
        raise Unknown()
    units, exponent = a._units ** abs(int(b)), a._exponent * abs(int(b))
    return _result(units, exponent) if b >= 0 else 1 / _made(units, exponent)


def _operator(work):
    """Returns an operator's method and its reflected version, such as `__add__` and `__radd__`."""
    fits = lambda other: isinstance(other, (int, Decimal))
    return (
        lambda self, other: work(self, Decimal(other)) if fits(other) else NotImplemented,
        lambda self, other: work(Decimal(other), self) if fits(other) else NotImplemented,
    )


def _comparison(holds):
    return lambda self, other: holds(*_aligned(self, Decimal(other))[:2]) if isinstance(other, (int, float, Decimal)) else NotImplemented


class Decimal:
    def __init__(self, value=0):
        if isinstance(value, Decimal):
            self._units, self._exponent = value._units, value._exponent
        elif isinstance(value, (int, float)):
            count = 0
            while value != int(value):
                value, count = value * 2, count + 1
            self._units, self._exponent = int(value) * 5**count, -count
        elif type(value) is not str or re.search("(?i)nan|inf|e[-+]?\\d{4}", value):
            raise Unknown()
        else:
            found = re.fullmatch("([-+]?)(\\d*)(?:\\.(\\d*))?(?:[eE]([-+]?\\d+))?", value.strip().replace("_", ""))
            sign, whole, part, exponent = [one or "" for one in found.groups()] if found else [""] * 4
            if not whole + part:
                raise InvalidOperation("[<class 'decimal.ConversionSyntax'>]")
            self._units, self._exponent = int(sign + whole + part, 10), int(exponent or "0", 10) - len(part)

    def __str__(self):
        sign, digits = "-" * (self._units < 0), str(abs(self._units))
        point = len(digits) + self._exponent
        if self._exponent > 0 or point < -5:
            return "%s%sE%+d" % (sign, (digits[0] + "." + digits[1:]).rstrip("."), point - 1)
        digits = "0" * (1 - point) + digits
        return sign + (digits[: max(point, 1)] + "." + digits[max(point, 1) :]).rstrip(".")

    def quantize(self, exp, rounding=None):
        return _scaled(self, Decimal(exp)._exponent, rounding)

    def normalize(self):
        return _shortened(self._units, self._exponent, self._exponent + _size(self._units)) if self else Decimal()

    __add__, __radd__ = _operator(_sum)
    __sub__, __rsub__ = _operator(lambda a, b: _sum(a, b, -1))
    __mul__, __rmul__ = _operator(lambda a, b: _result(a._units * b._units, a._exponent + b._exponent))
    __truediv__, __rtruediv__ = _operator(_quotient)
    __floordiv__, __rfloordiv__ = _operator(lambda a, b: _divided(a, b)[0])
    __mod__, __rmod__ = _operator(lambda a, b: _divided(a, b)[1])
    __pow__, __rpow__ = _operator(_power)
    __eq__, __lt__, __le__ = map(_comparison, (lambda x, y: x == y, lambda x, y: x < y, lambda x, y: x <= y))
    __gt__, __ge__ = map(_comparison, (lambda x, y: x > y, lambda x, y: x >= y))
    __neg__ = lambda self: _result(-self._units, self._exponent)
    __pos__ = lambda self: _result(self._units, self._exponent)
    __abs__ = lambda self: _result(abs(self._units), self._exponent)
    __bool__ = lambda self: self._units != 0
    __int__ = lambda self: _scaled(self, 0, ROUND_DOWN)._units
    __float__ = lambda self: float(str(self))
    __hash__ = lambda self: hash(int(self))
    __repr__ = lambda self: "Decimal('%s')" % self
    is_finite, is_nan = lambda self: True, lambda self: False


def _round(number, ndigits=None, usual=round):
    """Replaces the built-in `round`, because MicroPython's doesn't support `__round__`."""
    if type(number) is not Decimal:
        return usual(number) if ndigits is None else usual(number, ndigits)
    return _scaled(number, 0, ROUND_HALF_EVEN)._units if ndigits is None else _scaled(number, -ndigits)


builtins.round = _round
__getattr__ = stand_ins_for("decimal")
