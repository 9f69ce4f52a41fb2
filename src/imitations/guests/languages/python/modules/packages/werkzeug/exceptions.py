"""Werkzeug's HTTP exceptions, which Flask turns into error responses."""
from _web import HTTPException, errors_by_code as default_exceptions

for _kind in default_exceptions.values():
    globals()[_kind.__name__] = _kind
