/* Node's `tty` module. A program's output is never a terminal. */
module.exports = { isatty: () => false };
