/* Node's `process` module, which is the same object as the global `process`. */
module.exports = process;
