/* A program has no others beside it. */
module.exports = { isMaster: true, isPrimary: true, isWorker: false, workers: {}, on() {} };
