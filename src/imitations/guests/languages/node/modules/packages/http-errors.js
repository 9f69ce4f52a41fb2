/* The `http-errors` package: creates errors that carry an HTTP status. */
const { STATUS_CODES } = require('node:http');

module.exports = (status = 500, message = STATUS_CODES[status] ?? 'Error') =>
  Object.assign(new Error(message), { status, statusCode: status, expose: status < 500 });
