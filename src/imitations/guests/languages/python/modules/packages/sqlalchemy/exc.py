"""SQLAlchemy's exceptions."""
from _site import Failure
from _stand_in import lacking_in

SQLAlchemyError = type("SQLAlchemyError", (Failure,), {})
DBAPIError = type("DBAPIError", (SQLAlchemyError,), {})
DatabaseError = type("DatabaseError", (DBAPIError,), {})
DataError, IntegrityError, OperationalError, ProgrammingError = [
    type(name + "Error", (DatabaseError,), {}) for name in ("Data", "Integrity", "Operational", "Programming")
]
NoResultFound, MultipleResultsFound = [type(name, (SQLAlchemyError,), {}) for name in ("NoResultFound", "MultipleResultsFound")]
__getattr__ = lacking_in("sqlalchemy.exc")
