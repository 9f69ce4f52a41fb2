"""The cursor class that returns rows as dictionaries."""
RealDictCursor = dict
