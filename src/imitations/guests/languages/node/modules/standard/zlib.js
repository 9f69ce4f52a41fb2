/* Node's `zlib` module. It is empty, as the simulation compresses nothing. */
module.exports = {};
