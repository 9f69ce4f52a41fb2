/* Node's `timers/promises` module: timers that return promises. */
module.exports = {
  setTimeout: (delay, value) => new Promise((done) => setTimeout(done, delay, value)),
  setImmediate: (value) => new Promise((done) => setImmediate(done, value)),
};
