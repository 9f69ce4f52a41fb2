/* Node's `querystring` module: parses and formats the query of a URL. */
const { URLSearchParams } = require('node:url');

module.exports = {
  parse: (text) => Object.fromEntries(new URLSearchParams(text)),
  stringify: (values) => new URLSearchParams(values).toString(),
};
