/* A stand-in for an unsimulated package. It lets a server start, and reports when a response depends on it. */

/** Matches logging and metrics calls, which don't affect a response. */
const tells = /\.(?:child|debug|dec|error|fatal|http|inc|info|labels|log|observe|trace|verbose|warn|write)(?:\(\))?$/;
/** Matches Go's logging and metrics packages, except for their calls that exit the program or handle a request. */
const watchers = /\/(?:client_golang|logrus)\b(?!.*\.(?:Fatal|Handler|Instrument|Panic))/;
/** Matches middleware that may answer a request itself, such as authentication or a proxy. */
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
    // biome-ignore lint/suspicious/noThenProperty: a call may return a promise, but its resolved value is not one.
    then:
      name.endsWith(')') && !isSettled ? (...works) => Promise.resolve(standIn(name, true)).then(...works) : undefined,
  };
  // biome-ignore lint/complexity/useArrowFunction: classes must be able to extend the stand-in.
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

/** Wraps a simulated module so that its missing members are stand-ins. */
module.exports.completed = (own, name) =>
  new Proxy(own, {
    get: (_, key) =>
      key in own || typeof key === 'symbol' || /^(?:__esModule|default|then|toJSON)$/.test(key)
        ? own[key]
        : module.exports(`${name}.${key}`),
  });
