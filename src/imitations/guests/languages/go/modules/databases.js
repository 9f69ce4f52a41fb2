/* Database clients for Go: database/sql with its drivers, and go-redis. */
const Redis = require('./redis');
const { Pool } = require('./pg');
const { createConnection } = require('./mysql');
const { Time } = require('./_go/time');

/** Parses the MySQL driver's connection string: `user:password@tcp(host:port)/name`. */
function mysqlPlace(text) {
  const [, user, password = '', host, port = 3306, database] =
    /^([^:@]*):?([^@]*)@(?:tcp)?\(?([^:)]+):?(\d*)\)?\/(\w*)/.exec(text) ?? [];
  return { user, password, host, port: Number(port || 3306), database, dateStrings: !/parseTime=true/i.test(text) };
}

/** Parses a PostgreSQL connection string: `host=db user=...`, or a URL. */
const postgresPlace = (text) =>
  text.includes('://')
    ? text.replace(/\?.*/, '')
    : Object.fromEntries(
        [...text.matchAll(/(\w+)=('[^']*'|\S+)/g)].map(([, key, value]) => [
          key === 'dbname' ? 'database' : key,
          value.replace(/'/g, ''),
        ]),
      );

/** Stores a column's value in a variable. A timestamp that is scanned into a string is formatted as in JSON. */
function put(target, value) {
  if (target instanceof Time) target.date.setTime(value);
  else target.set(value instanceof Date ? new Time(value).toJSON() : value);
}

function Open(driver, place) {
  const isPostgres = /^(?:postgres|pgx)$/.test(driver);
  const client = isPostgres ? new Pool(postgresPlace(place)) : createConnection(mysqlPlace(place));
  const rowsOf = async (text, values) => {
    const found = await client.query(text, values);
    return isPostgres ? found.rows : Array.isArray(found[0]) ? found[0] : [];
  };
  const asked = async (work) => {
    try {
      return [await work(), null];
    } catch (error) {
      return [null, error];
    }
  };
  const scan = (row, targets) => {
    for (const [at, value] of Object.values(row).entries()) put(targets[at], value);
    return null;
  };
  const own = {
    Ping: async () => (await asked(() => rowsOf('', [])))[1],
    Exec: (text, ...values) =>
      asked(async () => {
        const found = await client.query(text, values);
        const { insertId = 0, affectedRows = found.rowCount } = found[0] ?? {};
        const noId = isPostgres ? new Error('LastInsertId is not supported by this driver') : null;
        return { LastInsertId: () => [insertId, noId], RowsAffected: () => [affectedRows, null] };
      }),
    Query: (text, ...values) =>
      asked(async () => {
        const rows = await rowsOf(text, values);
        let at = -1;
        return {
          Next: () => ++at < rows.length,
          Scan: (...targets) => scan(rows[at], targets),
          Close: () => null,
          Err: () => null,
        };
      }),
    QueryRow: (text, ...values) => ({
      async Scan(...targets) {
        const [rows, error] = await asked(() => rowsOf(text, values));
        return error ?? (rows.length > 0 ? scan(rows[0], targets) : sql.ErrNoRows);
      },
    }),
    Prepare: (text) => [{ Exec: (...values) => own.Exec(text, ...values), Close: () => null }, null],
    Close: () => null,
    SetMaxOpenConns() {},
    SetMaxIdleConns() {},
    SetConnMaxLifetime() {},
  };
  return [own, null];
}
const sql = { Open, ErrNoRows: new Error('sql: no rows in result set') };

/** The go-redis client. A program reads a command's result with `Result`, `Val` or `Err`. */
const redis = {
  Options: class {
    constructor(given) {
      Object.assign(this, given);
    }
  },
  Nil: new Error('redis: nil'),
  NewClient({ Addr = 'localhost:6379', Password = '' }) {
    const [host, port] = Addr.split(':');
    const client = new Redis({ host: host || 'localhost', port: Number(port), password: Password });
    const call = (name, given) => {
      // Drops the context that newer versions of go-redis take as the first argument.
      const words = given.filter((one) => typeof one !== 'object');
      const result = async () => {
        try {
          const value = await client.send([name.toUpperCase(), ...(name === 'Set' ? words.slice(0, 2) : words)]);
          return value === null ? ['', redis.Nil] : [value, null];
        } catch (error) {
          return [null, error];
        }
      };
      return { Result: result, Val: async () => (await result())[0], Err: async () => (await result())[1] };
    };
    return new Proxy(
      {},
      {
        get: (_, name) =>
          name === 'then' ? undefined : name === 'Close' ? () => null : (...given) => call(name, given),
      },
    );
  },
};

module.exports = {
  'database/sql': sql,
  'github.com/lib/pq': {},
  'github.com/go-sql-driver/mysql': {},
  'github.com/go-redis/redis': redis,
  'github.com/go-redis/redis/v8': redis,
  'github.com/redis/go-redis/v9': redis,
};
