/* The program's own process, as it is everywhere. */
module.exports = process;
