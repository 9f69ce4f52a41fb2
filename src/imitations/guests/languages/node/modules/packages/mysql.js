/* The `mysql` and `mysql2` packages. */
const sql = require('./_sql');

function placeOf(given) {
  const url = /^mysql:\/\/([^:@]*):?([^@]*)@([^:/]+):?(\d*)\/?(\w*)/.exec(given);
  const [, user, password, host, port, database] = url ?? [];
  return url
    ? { user, password, host, port: Number(port || 3306), database }
    : { host: 'localhost', port: 3306, user: 'root', ...sql.known(given) };
}

const make = (given) => {
  const place = placeOf(given);
  const ask = (text, values) => {
    const given = values ?? text.values;
    const list = Array.isArray(given) ? given : [given];
    const { rows, columns, tag, id, count } = sql(place, text.sql ?? text, list, !place.dateStrings);
    if (tag === undefined || columns.length > 0) return [rows, columns];
    const changedRows = tag.startsWith('UPDATE') ? count : 0;
    return [
      { fieldCount: 0, affectedRows: count, insertId: id, info: '', serverStatus: 2, warningStatus: 0, changedRows },
    ];
  };
  const query = sql.eitherWay(ask, (found) => found);
  const ready = sql.eitherWay(() => ask('') && self);
  const self = {
    query,
    execute: query,
    connect: ready,
    getConnection: ready,
    ping: ready,
    on: () => self,
    release() {},
    destroy() {},
  };
  self.end = (done) => done?.();
  self.promise = () => self;
  return self;
};

module.exports = { createConnection: make, createPool: make };
