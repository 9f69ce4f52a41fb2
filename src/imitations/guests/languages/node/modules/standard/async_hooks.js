/* For debuggers alone. */
module.exports = {};
