"""Python's `statistics` module: the averages and deviations that scripts compute from measured times."""


class StatisticsError(ValueError):
    pass


def _listed(data, least, why):
    values = list(data)
    if len(values) < least:
        raise StatisticsError(why)
    return values


def fmean(data):
    values = _listed(data, 1, "fmean requires at least one data point")
    return sum(values) / len(values)


def mean(data):
    values = _listed(data, 1, "mean requires at least one data point")
    total = sum(values)
    return total // len(values) if isinstance(total, int) and total % len(values) == 0 else total / len(values)


def median(data):
    values = sorted(_listed(data, 1, "no median for empty data"))
    middle = len(values) // 2
    return values[middle] if len(values) % 2 else (values[middle - 1] + values[middle]) / 2


def _spread(values, count):
    middle = fmean(values)
    return (sum([(one - middle) ** 2 for one in values]) / count) ** 0.5


def stdev(data):
    values = _listed(data, 2, "stdev requires at least two data points")
    return _spread(values, len(values) - 1)


def pstdev(data):
    values = _listed(data, 1, "pstdev requires at least one data point")
    return _spread(values, len(values))
