/* Node's `v8` module. Heap memory isn't measured. */
module.exports = { getHeapSpaceStatistics: () => [] };
