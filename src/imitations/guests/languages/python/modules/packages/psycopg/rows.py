"""The kind of row that is a dictionary."""
dict_row = dict
