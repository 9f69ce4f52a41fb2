/* Node's `https` module. It ignores certificates and behaves like `http`. */
const http = require('node:http');

module.exports = { ...http, createServer: (_options, work) => http.createServer(work) };
