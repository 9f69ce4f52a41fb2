/* The `uuid` package, for random (version 4) UUIDs only. */
const { randomUUID } = require('node:crypto');

module.exports = { v4: randomUUID };
