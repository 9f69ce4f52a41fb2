/* Functions that Express took from this package. */
const { json, text, urlencoded } = require('./express');

// Older programs call the package itself.
module.exports = Object.assign(() => [json(), urlencoded()], { json, text, urlencoded });
