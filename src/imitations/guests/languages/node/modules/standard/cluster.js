/* Node's `cluster` module. The program is always the primary process, and has no workers. */
module.exports = { isMaster: true, isPrimary: true, isWorker: false, workers: {}, on() {} };
