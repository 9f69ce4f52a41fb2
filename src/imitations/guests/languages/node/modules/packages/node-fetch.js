/* The `node-fetch` package: the browser's `fetch` function. */
const { fetch } = require('node:http');

module.exports = Object.assign((...given) => fetch(...given), { default: fetch });
