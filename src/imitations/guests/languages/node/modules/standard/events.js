/* Node's `EventEmitter`. It is a plain function, because older programs call it without `new`. */
function EventEmitter() {}

const own = new WeakMap();
const listenersOf = (emitter) => {
  if (!own.has(emitter)) own.set(emitter, new Map());
  return own.get(emitter);
};

const methods = {
  on(name, listener) {
    listenersOf(this).set(name, [...this.listeners(name), listener]);
    return this;
  },
  prependListener(name, listener) {
    listenersOf(this).set(name, [listener, ...this.listeners(name)]);
    return this;
  },
  once(name, listener) {
    const once = (...values) => {
      this.off(name, once);
      listener.apply(this, values);
    };
    return this.on(name, once);
  },
  off(name, listener) {
    const left = this.listeners(name).filter((one) => one !== listener);
    listenersOf(this).set(name, left);
    return this;
  },
  removeAllListeners(name) {
    if (name === undefined) listenersOf(this).clear();
    else listenersOf(this).delete(name);
    return this;
  },
  listeners(name) {
    return listenersOf(this).get(name) ?? [];
  },
  listenerCount(name) {
    return this.listeners(name).length;
  },
  setMaxListeners() {
    return this;
  },
  emit(name, ...values) {
    const all = this.listeners(name);
    for (const listener of all) listener.apply(this, values);
    return all.length > 0;
  },
};
methods.addListener = methods.on;
methods.removeListener = methods.off;
for (const [name, value] of Object.entries(methods))
  Object.defineProperty(EventEmitter.prototype, name, { value, writable: true, configurable: true });

module.exports = Object.assign(EventEmitter, { EventEmitter });
