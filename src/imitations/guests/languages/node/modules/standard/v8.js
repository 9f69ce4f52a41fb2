/* The engine's memory isn't measured. */
module.exports = { getHeapSpaceStatistics: () => [] };
