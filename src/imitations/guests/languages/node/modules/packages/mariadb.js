/* The `mariadb` package. A query returns only its rows, or a summary whose `insertId` is a BigInt. */
const { createPool } = require('mysql');

function make(given) {
  const pool = createPool(typeof given === 'string' ? given.replace(/^mariadb:/, 'mysql:') : given);
  const query = async (text, values) => {
    const [found] = await pool.query(text, values);
    if (Array.isArray(found)) return found;
    return { affectedRows: found.affectedRows, insertId: BigInt(found.insertId), warningStatus: 0 };
  };
  const ready = () => pool.ping().then(() => self);
  const done = async () => {};
  const self = { query, execute: query, getConnection: ready, ping: ready, on: () => self, release: done, end: done };
  return self;
}

module.exports = { createPool: make, createConnection: (given) => make(given).getConnection() };
