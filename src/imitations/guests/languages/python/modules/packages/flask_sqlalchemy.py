"""The `flask_sqlalchemy` package: SQLAlchemy with a Flask application's settings and error pages."""
import os

import sqlalchemy
from _stand_in import lacking_in
from flask import abort
from sqlalchemy import orm


def _found(row, description=None):
    return abort(404, description) if row is None else row


class Query(orm.Query):
    get_or_404 = lambda self, key, description=None: _found(self.get(key), description)
    first_or_404 = lambda self, description=None: _found(self.first(), description)


class SQLAlchemy:
    def __init__(self, app=None, model_class=None, session_options=None, **options):
        self._app = self._engine = None
        self.mapped_column, self.relationship, self.backref = orm.mapped_column, orm.relationship, orm.backref
        self.session = orm.scoped_session(lambda: orm.Session(self.engine, **(session_options or {})))
        is_base = isinstance(model_class, type) and issubclass(model_class, orm.DeclarativeBase)
        base = model_class if is_base else orm.declarative_base(model_class or object)
        self.Model = type("Model", (base,), {"query": self.session.query_property(Query)})
        self.metadata = base.metadata
        self.init_app(app)

    def init_app(self, app):
        self._app, self._engine = app, None

    @property
    def engine(self):
        if self._engine is None:
            settings = {} if self._app is None else self._app.config
            url = None if settings.get("SQLALCHEMY_COMMIT_ON_TEARDOWN") else settings.get("SQLALCHEMY_DATABASE_URI")
            if type(url) is str and url.startswith("sqlite:///") and url[10:11] not in "/:":
                os.makedirs(self._app.instance_path, exist_ok=True)
                url = "sqlite:///" + os.path.join(self._app.instance_path, url[10:])
            self._engine = sqlalchemy.create_engine(url, **settings.get("SQLALCHEMY_ENGINE_OPTIONS", {}))
        return self._engine

    create_all = lambda self, *given, **options: self.metadata.create_all(self.engine)
    drop_all = lambda self, *given, **options: self.metadata.drop_all(self.engine)
    get_or_404 = lambda self, model, key, description=None: _found(self.session.get(model, key), description)
    first_or_404 = lambda self, query, description=None: _found(self.session.scalar(query), description)
    __getattr__ = lambda self, name: getattr(sqlalchemy, name)


__getattr__ = lacking_in("sqlalchemy")
