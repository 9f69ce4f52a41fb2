/* The part of an address after its question mark. */
const { URLSearchParams } = require('node:url');

module.exports = {
  parse: (text) => Object.fromEntries(new URLSearchParams(text)),
  stringify: (values) => new URLSearchParams(values).toString(),
};
