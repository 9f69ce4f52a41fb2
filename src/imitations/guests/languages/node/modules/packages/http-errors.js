/* Errors that have a status, for what answers them. */
const { STATUS_CODES } = require('node:http');

module.exports = (status = 500, message = STATUS_CODES[status] ?? 'Error') =>
  Object.assign(new Error(message), { status, statusCode: status, expose: status < 500 });
