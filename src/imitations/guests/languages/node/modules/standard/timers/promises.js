/* Waits as promises. */
module.exports = {
  setTimeout: (delay, value) => new Promise((done) => setTimeout(done, delay, value)),
  setImmediate: (value) => new Promise((done) => setImmediate(done, value)),
};
