"""Of this package, only `etree.ElementTree` is there."""
