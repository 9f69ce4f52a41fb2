/* A stand-in for a package that isn't simulated. It lets a server start, and says when an answer depends on it. */

/** Calls that only tell of the program's work. */
const tells = /\.(?:child|debug|dec|error|fatal|http|inc|info|labels|log|observe|trace|verbose|warn|write)(?:\(\))?$/;
/** Packages of Go that have no other calls, but those that end the program or answer a request. */
const watchers = /\/(?:client_golang|logrus)\b(?!.*\.(?:Fatal|Handler|Instrument|Panic))/;
/** Middleware that answers some requests itself. */
const guards = /auth|jwt|login|passport|proxy/i;

function standIn(name, isSettled = false) {
  const doubted = () => ask('doubts') && '?';
  const called = (...given) => {
    const [request, , next] = given;
    if (request?.headers && typeof request !== 'function' && typeof next === 'function') {
      if (guards.test(name)) doubted();
      return next();
    }
    if (!tells.test(name) && !watchers.test(name)) doubted();
    return standIn(`${name}()`);
  };
  const own = {
    [Symbol.toPrimitive]: doubted,
    [Symbol.iterator]: () => doubted() && [][Symbol.iterator](),
    toJSON: doubted,
    // biome-ignore lint/suspicious/noThenProperty: the result of a call may be a promise, whose value is none.
    then:
      name.endsWith(')') && !isSettled ? (...works) => Promise.resolve(standIn(name, true)).then(...works) : undefined,
  };
  // biome-ignore lint/complexity/useArrowFunction: classes extend it.
  return new Proxy(function () {}, {
    get(target, key) {
      if (Object.hasOwn(own, key)) return own[key];
      return typeof key === 'symbol' || key === 'prototype' ? target[key] : standIn(`${name}.${key}`);
    },
    set: () => true,
    apply: (_, __, given) => called(...given),
    construct: () => called(),
  });
}

module.exports = (name) => ask('lacks', name) && standIn(name);

module.exports.watchers = watchers;

/** A module of the simulation, with stand-ins for the parts that it lacks. */
module.exports.completed = (own, name) =>
  new Proxy(own, {
    get: (_, key) =>
      key in own || typeof key === 'symbol' || /^(?:__esModule|default|then|toJSON)$/.test(key)
        ? own[key]
        : module.exports(`${name}.${key}`),
  });
