/* PHP's database clients: PDO, mysqli and Redis. The classes are created per request, as are their exceptions. */
const { array, list, text } = require('./_php/values');
const sql = require('./_sql');
const servers = require('./_servers');

/** PDO's descriptions of SQLSTATE codes. */
const states = {
  23000: 'Integrity constraint violation',
  42000: 'Syntax error or access violation',
  '42S01': 'Base table or view already exists',
  '42S02': 'Base table or view not found',
  '42S22': 'Column not found',
};

/** Parses a PDO data source name, such as `mysql:host=db;port=3306;dbname=x`. */
function placeOf(source, user, password) {
  const [kind, words] = source.split(/:(.*)/s);
  const parts = Object.fromEntries(
    words
      .split(/[; ]/)
      .filter(Boolean)
      .map((one) => one.split('=')),
  );
  const port = Number(parts.port ?? (kind === 'pgsql' ? 5432 : 3306));
  return {
    host: parts.host ?? 'localhost',
    port,
    database: parts.dbname ?? '',
    user: user ?? parts.user,
    password: password ?? parts.password ?? '',
  };
}

/** Runs an SQL statement, and throws a database error as a PHP exception of class `type`. */
const asked = (place, type, statement, values = []) => {
  try {
    const found = sql(place, statement, values);
    place.lastId = found.id || place.lastId;
    return found;
  } catch (error) {
    const failure = new type();
    const [, own, state] = /^(\d+) \((\w+)\)$/.exec(error.code) ?? [];
    const code = Number(own ?? error.errno ?? 2002);
    const refused = {
      ENOTFOUND: `php_network_getaddresses: getaddrinfo for ${place.host} failed: Name or service not known`,
      ECONNREFUSED: 'Connection refused',
    }[error.code];
    const said = refused ?? error.message;
    const start = state
      ? `SQLSTATE[${state}]: ${states[state] ?? 'General error'}: ${code}`
      : `SQLSTATE[HY000] [${code}]`;
    failure.__construct(type.name === 'PDOException' ? `${start} ${said}` : said, code);
    throw failure;
  }
};

class Result {
  constructor(found) {
    this.found = found.rows;
    this.num_rows = found.count;
    this.next = 0;
  }
  take = (form) => (this.next < this.found.length ? form(this.found[this.next++]) : null);
  rows = () => this.found.slice(this.next).map((row) => array(Object.entries(row)));
  fetch_assoc = () => this.take((row) => array(Object.entries(row)));
  fetch_row = () => this.take((row) => list(Object.values(row)));
  fetch_array = () => this.take((row) => array([...Object.values(row).entries(), ...Object.entries(row)]));
  fetch_object = () => this.take((row) => ({ ...row }));
  fetch_all = (mode = 2) =>
    list(mode === 1 ? this.rows() : this.found.slice(this.next).map((row) => list(Object.values(row))));
  free = () => null;
  close = () => null;
}

function pdoClass(PDOException) {
  class PDOStatement {
    bound = [];
    constructor(place, statement) {
      Object.assign(this, { place, statement });
    }
    bindParam = (name, value) => this.bindValue(name, value);
    bindValue(name, value) {
      this.bound.push([name, value]);
      return true;
    }
    execute(given = null) {
      const values = new Map(given ? [...given] : this.bound);
      const order = [];
      const text = this.statement.replace(/'[^']*'|:(\w+)/g, (mark, name) => {
        if (name === undefined) return mark;
        order.push(values.get(name) ?? values.get(`:${name}`) ?? null);
        return '?';
      });
      this.result = new Result(asked(this.place, PDOException, text, order.length > 0 ? order : [...values.values()]));
      return true;
    }
    fetch = (mode = 4) =>
      ({ 2: this.result.fetch_assoc, 3: this.result.fetch_row, 5: this.result.fetch_object })[mode]?.() ??
      (mode === 4 ? (this.result.fetch_array() ?? false) : false);
    fetchAll = (mode = 4) => {
      const all = [];
      for (let one = this.fetch(mode); one; one = this.fetch(mode)) all.push(one);
      return list(all);
    };
    fetchColumn = (at = 0) => this.result.fetch_row()?.get(at) ?? false;
    rowCount = () => this.result.num_rows;
    rows = () => [...this.fetchAll().values()];
  }

  class PDO {
    __construct(source, user, password) {
      this.place = placeOf(source, user, password);
      asked(this.place, PDOException, '');
    }
    prepare = (statement) => new PDOStatement(this.place, statement);
    query(statement) {
      const made = this.prepare(statement);
      made.execute();
      return made;
    }
    exec = (statement) => this.query(statement).rowCount();
    setAttribute = () => true;
    getAttribute = () => asked(this.place, PDOException, 'select version() as v').rows[0].v;
    lastInsertId = () => text(this.place.lastId ?? 0);
    beginTransaction = () => true;
    commit = () => true;
  }
  Object.assign(PDO, {
    ATTR_ERRMODE: 3,
    ERRMODE_EXCEPTION: 2,
    ATTR_DEFAULT_FETCH_MODE: 19,
    ATTR_SERVER_VERSION: 4,
    ATTR_EMULATE_PREPARES: 20,
    FETCH_ASSOC: 2,
    FETCH_NUM: 3,
    FETCH_BOTH: 4,
    FETCH_OBJ: 5,
  });
  return PDO;
}

function mysqliClass(mysqli_sql_exception) {
  class mysqli {
    /** True if errors are thrown. That is the default since PHP 8.1, and `mysqli_report` changes it. */
    static throws = !/^(?:[57]\.|8\.0\b)/.test(process.env.PHP_VERSION ?? '');
    /** The most recently opened connection. */
    static latest;
    errno = 0;
    connect_error = null;
    connect_errno = 0;
    error = '';
    __construct(host = 'localhost', user = 'root', password = '', database = '', port = 3306) {
      const [name, own = port] = host.split(':');
      this.place = { host: name, port: Number(own), user: text(user), password: text(password), database };
      mysqli.latest = this;
      if (!this.ask('')) Object.assign(this, { connect_error: this.error, connect_errno: this.errno });
    }
    ask(statement) {
      Object.assign(this, { error: '', errno: 0 });
      try {
        return asked(this.place, mysqli_sql_exception, statement);
      } catch (failure) {
        if (mysqli.throws || !(failure instanceof mysqli_sql_exception)) throw failure;
        Object.assign(this, { error: failure.getMessage(), errno: failure.getCode() });
        return false;
      }
    }
    query(statement) {
      const found = this.ask(statement);
      if (!found) return false;
      Object.assign(this, { insert_id: found.id, affected_rows: found.count });
      return found.columns.length > 0 ? new Result(found) : true;
    }
    select_db(name) {
      this.place = { ...this.place, database: name };
      return true;
    }
    real_escape_string = (value) => text(value).replace(/['"\\]/g, '\\$&');
    set_charset = () => true;
    close = () => true;
  }
  return mysqli;
}

/** Creates the `Redis` class. `php` returns the state of the current request. */
function redisClass(php) {
  class Redis {
    connect(host, port = 6379) {
      this.place = { host, port };
      return true;
    }
    pconnect = this.connect;
    auth(password) {
      this.password = password;
      return true;
    }
    command(name, ...words) {
      let value;
      try {
        value = servers(
          'redis',
          this.place,
          { authorization: this.password ?? '' },
          JSON.stringify([name, ...words.map(text)]),
        );
      } catch (error) {
        const failure = new (php().classes.get('redisexception'))();
        failure.__construct(
          error.code === 'ENOTFOUND'
            ? `php_network_getaddresses: getaddrinfo for ${this.place.host} failed`
            : 'Connection refused',
        );
        throw failure;
      }
      if (Array.isArray(value))
        return name === 'HGETALL'
          ? array(value.flatMap((key, at) => (at % 2 ? [] : [[key, value[at + 1]]])))
          : list(value);
      return typeof value === 'object' && value !== null ? !value.error : (value ?? false);
    }
  }
  for (const name of 'append decr decrBy del exists expire get hGet hGetAll hIncrBy hSet incr incrBy keys lLen lPop lPush lRange ping rPop rPush sAdd sMembers set setEx ttl'.split(
    ' ',
  ))
    Redis.prototype[name] = function (...words) {
      return this.command(name.toUpperCase(), ...words);
    };
  return Redis;
}

module.exports = { pdoClass, mysqliClass, redisClass };
