"""SQLAlchemy's sessions, which keep objects and rows in sync, and their queries."""
import _site
from _site import Unknown
from _stand_in import Partial, StandIn, lacking, lacking_in

from sqlalchemy.engine import Connection, Result, _row, committing, guarded, lose, writing
from sqlalchemy.models import DeclarativeBase, declarative_base, related, relationship
from sqlalchemy.sql import GAP, Column, Expression, Select, func, sql_of

mapped_column = Column
Mapped = None
backref = lambda name, **options: name
_made = lambda default: default() if callable(default) and not isinstance(default, Expression) else default


class _State:
    """A session's record of an object: its row's primary key, and the values last read from or written to that row."""

    def __init__(self, session, key):
        self.session, self.key, self.values = session, key, {}

    def take(self, row, values):
        for name, value in values.items():
            if name not in row.__dict__ and not isinstance(value, Expression):
                setattr(row, name, value)
                self.values[name] = value

    def expire(self, row):
        self.values = {}
        for column in row.__table__.columns:
            if column.key in row.__dict__:
                delattr(row, column.key)

    def query(self, row):
        return self.session.query(type(row))._by_key(self.key)

    @guarded
    def load(self, row, name):
        self.session._execute(self.query(row))
        return row.__dict__[name]


class Query(Select):
    def _of(self, *wanted):
        return type(self)(*wanted)._with(session=self.session)

    def _by_key(self, key):
        return self.where(*[column == value for column, value in zip(self.table.keys, key if type(key) is tuple else (key,))])

    def _result(self):
        return self.session.scalars(self) if self.model else self.session.execute(self)

    all = lambda self: self._result().all()
    first = lambda self: self.limit(1)._result().first()
    one = lambda self: self._result().one()
    one_or_none = lambda self: self._result().one_or_none()
    scalar = lambda self: self.session.scalar(self)
    get = guarded(lambda self, key: self._by_key(key).first())
    __iter__ = lambda self: iter(self.all())

    def count(self):
        if self.model and self.most is None and self.skipped is None:
            return self._with(wanted=(func.count(),), model=None, order=()).scalar()
        return len(self.all())

    def _change(self, sql):
        self.session.flush()
        count = self.session._connection()._run(sql + self._where()).rowcount
        self.session.expire_all()
        return count

    @writing
    def update(self, values, **options):
        table = self.table
        values = {name if type(name) is str else name.key: value for name, value in values.items()}
        values = dict({one.key: _made(one.onupdate) for one in table.columns if one.onupdate is not None}, **values)
        changes = ['"%s" = %s' % (getattr(table.model, name).name, self.session._value(value)) for name, value in values.items()]
        return self._change("UPDATE %s SET %s" % (table.sql, ", ".join(changes)))

    delete = writing(lambda self, **options: self._change("DELETE FROM " + self.table.sql))


class Session(Partial):
    _title = "sqlalchemy.session"

    def __init__(self, bind=None, autoflush=True, expire_on_commit=True, **options):
        self.bind, self.autoflush, self.expires = bind, autoflush, expire_on_commit
        self._own, self._known, self._new, self._gone, self._inserted, self._is_flushing = None, {}, [], [], [], False

    def _connection(self):
        self._own = self._own or Connection(self.bind)
        return self._own

    def _value(self, value):
        """Converts a value to SQL. For MySQL, timestamps are cut to whole seconds."""
        return sql_of(value.replace(microsecond=0) if self.bind.is_mysql and hasattr(type(value), "microsecond") else value)

    def _object(self, model, values):
        key = tuple(values[one.key] for one in model.__table__.keys)
        if (model, key) not in self._known:
            row = self._known[model, key] = object.__new__(model)
            row._sa_instance_state = _State(self, key)
        row = self._known[model, key]
        row._sa_instance_state.take(row, values)
        return row

    def _execute(self, statement, params=None):
        result = self._connection().execute(statement, params)
        if not (isinstance(statement, Select) and statement.model and isinstance(result, Result)):
            return result
        names = (statement.model.__name__,)
        return Result(names, [_row(names, [self._object(statement.model, row._mapping)]) for row in result])

    @guarded
    def execute(self, statement, params=None):
        if self.autoflush and isinstance(statement, Select):
            self.flush()
        return self._execute(statement, params)

    def _insert(self, row):
        table, connection = row.__table__, self._connection()
        values = {one: _made(one.default) if row.__dict__.get(one.key) is None else row.__dict__[one.key] for one in table.columns}
        values = {one: value for one, value in values.items() if value is not None or not (one.primary_key or one.server_default)}
        names, given = ", ".join(['"%s"' % one.name for one in values]), ", ".join(map(self._value, values.values()))
        sql = "INSERT INTO %s %s" % (table.sql, "(%s) VALUES (%s)" % (names, given) if values else "DEFAULT VALUES")
        sql += GAP * any(one.sql == GAP for one in table.columns)
        if self.bind.is_mysql:
            number = connection._run(sql).lastrowid
            key = tuple(values.get(one, number) for one in table.keys)
        else:
            key = tuple(connection._run(sql + " RETURNING " + ", ".join([one.sql for one in table.keys])).first())
        state = row._sa_instance_state = _State(self, key)
        state.expire(row)
        state.take(row, {one.key: value for one, value in values.items()})
        state.take(row, {one.key: value for one, value in zip(table.keys, key)})
        self._known[type(row), key] = row
        self._inserted.append(row)

    def _flush(self):
        new, gone, self._new, self._gone = self._new, self._gone, [], []
        known = list(self._known.values())
        if any(name in related for row in new + known for name in row.__dict__):
            raise Unknown()
        for row in known:
            state, held = row._sa_instance_state, row.__dict__
            names = [one.key for one in row.__table__.columns if one.key in held]
            changes = {name: held[name] for name in names if (held[name] == state.values.get(name, GAP)) is not True}
            if changes and row not in gone:
                state.query(row).update(changes)
                kept = {name: held[name] for name in names if getattr(type(row), name).onupdate is None}
                state.expire(row)
                state.take(row, kept)
        # SQLAlchemy inserts parent rows before their children only if there are relationships.
        place = lambda row: (row.metadata._depth(row.__table__) if related else 0, row.__module__, type(row).__name__, new.index(row))
        for row in sorted(new, key=place):
            self._insert(row)
        for row in gone:
            # With a relationship, a delete also changes the rows that reference this one, which isn't simulated.
            parents = [one.parent.table for table in row.metadata.tables.values() for one in table.columns if one.parent]
            if related and (relationship.has_tables or row.__tablename__ in parents):
                raise Unknown()
            state = row._sa_instance_state
            self._execute(state.query(row))
            state.query(row).delete()
            del self._known[type(row), state.key]

    @writing
    def flush(self):
        if self._is_flushing:
            return
        self._is_flushing = True
        try:
            self._flush()
        except BaseException:
            self.rollback()
            raise
        finally:
            self._is_flushing = False

    def commit(self):
        if any("_sa_is_related" in row.__dict__ for row in self._new + list(self._known.values())):
            lose()
        self.flush()
        if self._own:
            self._own.commit()
            _site.is_changing = False
        self._own, self._inserted = None, []
        if self.expires:
            self.expire_all()

    def rollback(self):
        for row in self._inserted:
            self._known.pop((type(row), row._sa_instance_state.key), None)
            del row._sa_instance_state
        self.close(keeps=True)
        self.expire_all()

    def close(self, *error, keeps=False):
        own, self._own, self._new, self._gone, self._inserted = self._own, None, [], [], []
        self._known = self._known if keeps else {}
        if own:
            own.rollback()

    def expire_all(self):
        for row in [] if self._is_flushing else self._known.values():
            row._sa_instance_state.expire(row)

    @writing
    def add(self, row):
        state = getattr(row, "_sa_instance_state", None)
        if state:
            state.session, self._known[type(row), state.key] = self, row
        elif row.__table__ and row not in self._new:
            self._new.append(row)

    def add_all(self, rows):
        for row in rows:
            self.add(row)

    @writing
    def delete(self, row):
        self.add(row)
        self._gone.append(row)

    @guarded
    def refresh(self, row):
        row._sa_instance_state.expire(row)
        row._sa_instance_state.load(row, row.__table__.keys[0].key)

    query = lambda self, *wanted: Query(*wanted)._with(session=self)
    get = guarded(lambda self, model, key: self.query(model).get(key))
    scalars = lambda self, *given: self.execute(*given).scalars()
    scalar = lambda self, *given: self.execute(*given).scalar()
    begin = committing
    __enter__ = lambda self: self
    __exit__ = close


class sessionmaker(Partial):
    _title = "sqlalchemy.sessionmaker"

    def __init__(self, bind=None, **options):
        self.options = dict(options, bind=bind)

    def __call__(self, **options):
        options = dict(self.options, **options)
        return lacking(self._title)() if isinstance(options["bind"], StandIn) else Session(**options)

    configure = lambda self, **options: self.options.update(options)
    begin = lambda self: committing(self(), True)


class scoped_session:
    """Provides one session per request."""

    def __init__(self, make, **options):
        self._make, self._request = make, None

    def __call__(self):
        if self._request != _site.requests:
            self._session, self._request = self._make(), _site.requests
        return self._session

    def remove(self):
        self._request = None

    __getattr__ = lambda self, name: getattr(self(), name)
    configure = lambda self, **options: self._make.configure(**options)
    query_property = lambda self, kind=Query: kind()._with(session=self)


__getattr__ = lacking_in("sqlalchemy.orm")
