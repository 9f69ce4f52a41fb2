"""The kind of cursor whose rows are dictionaries."""
RealDictCursor = dict
