/* The `pg` package, a PostgreSQL client. */
const sql = require('./_sql');

function placeOf(given = {}) {
  const { env } = process;
  const url = /^postgres(?:ql)?:\/\/([^:@]*):?([^@]*)@([^:/]+):?(\d*)\/?(\w*)/.exec(given.connectionString ?? given);
  const [, user, password, host, port, database] = url ?? [];
  if (url) return { user, password, host, port: Number(port || 5432), database };
  const { PGHOST = 'localhost', PGPORT = 5432, PGUSER = 'postgres', PGPASSWORD = '', PGDATABASE } = env;
  const usual = { host: PGHOST, port: Number(PGPORT), user: PGUSER, password: PGPASSWORD, database: PGDATABASE };
  return { ...usual, ...sql.known(given), database: given.database ?? usual.database ?? given.user ?? usual.user };
}

class Client {
  constructor(given) {
    this.place = placeOf(given);
  }

  connect(...words) {
    const told = () => [this, () => {}];
    return sql.eitherWay(() => sql(this.place, '') && this, told)(...words);
  }

  query(...words) {
    return sql.eitherWay((text, values) => {
      const { rows, tag, count } = sql(this.place, text.text ?? text, values ?? text.values, true);
      return { rows, rowCount: count, command: tag?.split(' ')[0] ?? 'SELECT' };
    })(...words);
  }

  on() {
    return this;
  }

  async end(done) {
    done?.();
  }

  release() {}
}

module.exports = { Client, Pool: Client };
