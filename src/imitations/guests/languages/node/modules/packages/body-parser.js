/* The `body-parser` package, whose parsers are the same as Express's. */
const { json, text, urlencoded } = require('./express');

// Older programs call the package itself as a function.
module.exports = Object.assign(() => [json(), urlencoded()], { json, text, urlencoded });
