"""Python's `xml` package. Only `etree.ElementTree` is simulated."""
