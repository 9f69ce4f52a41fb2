/* Asks other servers, as browsers do. */
const { fetch } = require('node:http');

module.exports = Object.assign((...given) => fetch(...given), { default: fetch });
