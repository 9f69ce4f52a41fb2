/* Node's `perf_hooks` module: the clock, and fixed values for the event loop's delay. */
const delay = { min: 1e7, max: 1.2e7, mean: 1e7, stddev: 1e5, percentile: () => 1e7, enable() {}, reset() {} };

module.exports = {
  performance: { now: () => Date.now(), timeOrigin: Date.now() },
  monitorEventLoopDelay: () => delay,
  PerformanceObserver: class {
    observe() {}
  },
};
