"""The row factory that returns dictionaries."""
dict_row = dict
