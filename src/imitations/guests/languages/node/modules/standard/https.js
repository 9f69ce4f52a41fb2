/* Servers with certificates answer as those without. */
const http = require('node:http');

module.exports = { ...http, createServer: (_options, work) => http.createServer(work) };
