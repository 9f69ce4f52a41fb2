/* A program's pending timers and `process.nextTick` callbacks. `start.js` decides when they run. */
const timers = [];
const ticks = [];
let count = 0;

/** Adds a timer, which repeats if `every` gives an interval. Times are in milliseconds. */
const later = (work, delay, values, every) => {
  const timer = { id: ++count, at: Date.now() + Math.max(1, delay || 0), work, values, every };
  timers.push(timer);
  const weak = (isWeak) => () => Object.assign(timer, { isWeak });
  return Object.assign(timer, { unref: weak(true), ref: weak(false), [Symbol.toPrimitive]: () => timer.id });
};
const stop = (timer) => {
  const at = timers.findIndex((one) => one === timer || one.id === timer);
  if (at >= 0) timers.splice(at, 1);
};
const soonest = () => timers.reduce((one, other) => (one && one.at <= other.at ? one : other), undefined);

/** Runs the `process.nextTick` callbacks, which come before promise callbacks. */
const tick = () => {
  while (ticks.length > 0) ticks.shift()();
};

module.exports = { timers, ticks, later, stop, soonest, tick };
