const { createConnection, createPool } = require('mysql');

module.exports = { createConnection: async (given) => createConnection(given), createPool };
