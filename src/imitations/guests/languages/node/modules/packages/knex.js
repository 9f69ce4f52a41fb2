/* The `knex` package, for raw SQL only. */
const { Pool } = require('./pg');
const { createConnection } = require('./mysql');

module.exports = ({ client, connection }) => {
  const isPostgres = /^(?:pg|postgres)/.test(client);
  const server = isPostgres ? new Pool(connection) : createConnection(connection);
  const build = () => {
    ask('lacks', 'knex: queries that it writes itself');
    throw new Error("queries that knex writes itself aren't simulated");
  };
  return Object.assign(build, { raw: async (text, values) => server.query(text, values), destroy: async () => {} });
};
module.exports.knex = module.exports;
module.exports.default = module.exports;
