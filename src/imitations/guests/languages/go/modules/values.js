/* Go's values and built-in operations, which translated programs call at run time. */

/** A Go map, in which a missing key has the zero value. `fmt` and JSON print its keys sorted. */
class GoMap extends Map {
  constructor(zero, entries) {
    super(entries);
    Object.defineProperty(this, 'zero', { value: zero ?? (() => null) });
  }
}

/** Returns a nil slice: an empty array that knows its element type. */
const _nil = (type) => Object.defineProperty([], 'type', { get: type });

/** Creates the class of a struct. Each field is `[name, zero value, tag, type, is embedded]`. */
function _struct(name, fields) {
  const type = class {
    constructor(given = {}) {
      for (const [field, zero] of fields) this[field] = field in given ? given[field] : zero();
    }
  };
  Object.defineProperty(type, 'name', { value: name });
  type.fields = fields;
  for (const [field, , , of, isEmbedded] of fields) {
    if (!isEmbedded) continue;
    // Promotes the fields and methods of an embedded struct.
    type.prototype = Object.setPrototypeOf(
      type.prototype,
      new Proxy(
        {},
        {
          get: (_, key, self) => {
            const value =
              typeof key === 'string' && key !== field && Object.hasOwn(self, field) ? self[field]?.[key] : undefined;
            return typeof value === 'function' ? value.bind(self[field]) : value;
          },
        },
      ),
    );
    type.embedded = of;
  }
  return type;
}

const _copied = (value, type) => (type?.fields && value instanceof type ? new type(value) : value);
const _alias = (zero, type) => ({ zero, ...(typeof type === 'object' ? type : { of: type }) });
const _new = (type) => (typeof type === 'function' ? new type() : (type?.zero ?? null));

/** Evaluates a composite literal: `T{a, b}`, `T{A: a}`, a slice or a map. */
function _made(type, entries) {
  if (typeof type === 'function') {
    const fields = type.fields ?? [];
    return new type(Object.fromEntries(entries.map(([key, value], at) => [key ?? fields[at]?.[0], value])));
  }
  if (type?.kind === 'MapType') return new GoMap(type.zero, entries);
  const list = entries.map(([, value]) => value);
  return Object.defineProperty(list, 'type', { value: type });
}

/** Returns the type of a nested composite literal that omits its type. */
const _of = (type, field) =>
  typeof type === 'function' ? type.fields?.find(([name]) => name === field)?.[3]() : type?.of;

function _make(type, size) {
  if (type?.kind === 'MapType') return new GoMap(type.zero);
  if (type?.kind === 'ChannelType') return new Channel(size);
  const zero = { string: '', bool: false, error: null }[type?.of] ?? (typeof type?.of === 'string' ? 0 : null);
  // Byte slices are represented as strings.
  return type?.of === 'byte' ? '' : Array.from({ length: size }, () => zero);
}

const _at = (list, key) => {
  if (list instanceof Map) return list.has(key) ? list.get(key) : list.zero();
  if (typeof list === 'string') return list.charCodeAt(key);
  if (!(key in Object(list))) panic(`runtime error: index out of range [${key}] with length ${list?.length ?? 0}`);
  return list[key];
};
const _found = (map, key) => [_at(map, key), map.has(key)];
const _put = (list, key, value) => {
  if (list === null) panic('assignment to entry in nil map');
  if (list instanceof Map) list.set(key, value);
  else list[key] = value;
};
const _slice = (list, from, to) => list.slice(from, to);
const _divided = (left, right) => {
  const [a, b] = [Number(left), Number(right)];
  if (b === 0 && Number.isInteger(a)) panic('runtime error: integer divide by zero');
  return Number.isInteger(a) && Number.isInteger(b) ? Math.trunc(a / b) : a / b;
};

/** Returns a pointer to a variable. A struct or map serves as its own pointer. */
const _pointer = (get, set) => {
  const value = get();
  if (typeof value === 'object' && value !== null && !Array.isArray(value)) return value;
  return Object.assign(Object.create({ isPointer: true }), { get, set });
};
const _pointed = (value) => (value?.isPointer ? value.get() : value);
const _setPointed = (pointer, value) => (pointer.isPointer ? pointer.set(value) : Object.assign(pointer, value));

function _asserted(value, type) {
  const kinds = { string: 'string', bool: 'boolean', int: 'number', float64: 'number', int64: 'number' };
  const fits =
    typeof type === 'function'
      ? value instanceof type
      : type === 'error'
        ? value instanceof Error
        : typeof value === kinds[type];
  return fits ? [value, true] : [{ string: '', boolean: false, number: 0 }[kinds[type]] ?? null, false];
}

async function* _range(value) {
  if (typeof value === 'number') for (let at = 0; at < value; at++) yield [at];
  else if (value instanceof Channel)
    for (let next = await value.receiveBoth(); next[1]; next = await value.receiveBoth()) yield next;
  else if (value instanceof Map) for (const one of [...value]) yield one;
  else if (typeof value === 'string') for (const [at, sign] of [...value].entries()) yield [at, sign.codePointAt(0)];
  else if (value) for (const one of [...value].entries()) yield one;
}

const second = 1e9;

/** Go's `time.Duration`, in nanoseconds. */
class _Duration extends Number {
  Seconds = () => this / second;
  Minutes = () => this / (60 * second);
  Milliseconds = () => Math.trunc(this / 1e6);
  Round = (unit) => new _Duration(Math.round(this / unit) * unit);
  Truncate = (unit) => new _Duration(Math.trunc(this / unit) * unit);
  toJSON = () => Number(this);

  String() {
    if (this > 0 && this < second) return `${this / 1e6}ms`;
    const minutes = Math.trunc(this.Minutes());
    const before = minutes < 60 ? `${minutes}m` : `${Math.trunc(minutes / 60)}h${minutes % 60}m`;
    return `${minutes > 0 ? before : ''}${(this % (60 * second)) / second}s`;
  }
}

class Channel {
  values = [];
  waiting = [];
  isClosed = false;

  constructor(size = 0) {
    this.size = size;
  }

  async send(value) {
    const next = this.waiting.shift();
    if (next) return next([value, true]);
    const entry = { value };
    const taken = new Promise((done) => {
      entry.taken = done;
    });
    this.values.push(entry);
    if (this.values.length > this.size) await taken;
  }

  receiveBoth() {
    const next = this.values.shift();
    next?.taken();
    if (next) return Promise.resolve([next.value, true]);
    return this.isClosed ? Promise.resolve([null, false]) : new Promise((done) => this.waiting.push(done));
  }

  receive = async () => (await this.receiveBoth())[0];

  close() {
    this.isClosed = true;
    for (const done of this.waiting.splice(0)) done([null, false]);
  }
}

/** Gives JavaScript errors Go's `Error` method, which returns the message. */
Object.defineProperty(Error.prototype, 'Error', {
  value() {
    return this.message;
  },
});

class Panic extends Error {}
const panic = (value) => {
  throw Object.assign(new Panic(typeof value === 'string' ? value : (value?.message ?? String(value))), { value });
};

/** The deferred calls of the function that is currently returning. Its `error` property holds the pending error. */
let unwinding;

async function _unwind(later) {
  while (later.length > 0) {
    unwinding = later;
    await later.pop()();
  }
  if (later.error) throw later.error;
}

/** Recovers only from panics. Other errors may be caused by the simulation, so the program doesn't see them. */
function recover() {
  const error = unwinding?.error;
  if (!(error instanceof Panic)) return null;
  unwinding.error = undefined;
  return error.value;
}

const text = (value) =>
  typeof value === 'number'
    ? String.fromCodePoint(value)
    : Array.isArray(value)
      ? value.map(text).join('')
      : (value ?? '');
const whole = (value) => Math.trunc(Number(value));

const _builtins = {
  append: (list, ...more) => {
    if (typeof list === 'string') return list + more.map(text).join('');
    const made = [...(list ?? []), ...more];
    return list?.type ? Object.defineProperty(made, 'type', { value: list.type }) : made;
  },
  len: (value) =>
    value instanceof Map ? value.size : typeof value === 'string' ? Buffer.byteLength(value) : (value?.length ?? 0),
  cap: (value) => value?.length ?? 0,
  copy: (to, from) => to.splice(0, from.length, ...from).length,
  delete: (map, key) => void map.delete(key),
  close: (channel) => channel.close(),
  max: Math.max,
  min: Math.min,
  panic,
  recover,
  string: text,
  error: (value) => value,
  bool: (value) => value,
  float64: Number,
  float32: Number,
  ...Object.fromEntries(
    ['int', 'int8', 'int16', 'int32', 'int64', 'uint', 'uint8', 'uint16', 'uint32', 'uint64', 'byte', 'rune'].map(
      (name) => [name, whole],
    ),
  ),
};

/** Starts a goroutine. A panic in it ends the program. */
const _go = (work) =>
  void work().catch((error) =>
    setTimeout(() => {
      throw error;
    }),
  );

/**
 * Waits for the first channel that is ready. Each case is `[channel]`, or `null` for `default`. Returns the case's
 * index, the value, and whether a value was received.
 */
async function _select(...cases) {
  const channels = cases.map((one) => one?.[0]);
  const ready = channels.findIndex((one) => one && (one.values.length > 0 || one.isClosed));
  if (ready >= 0) return [ready, ...(await channels[ready].receiveBoth())];
  if (cases.includes(null)) return [cases.indexOf(null)];
  return new Promise((done) => {
    const waits = channels.map((_, at) => (told) => {
      for (const one of channels) if (one) one.waiting = one.waiting.filter((wait) => !waits.includes(wait));
      done([at, ...told]);
    });
    for (const [at, one] of channels.entries()) one?.waiting.push(waits[at]);
  });
}

module.exports = {
  _nil,
  _struct,
  _alias,
  _copied,
  _unwind,
  _new,
  _made,
  _of,
  _make,
  _at,
  _found,
  _put,
  _slice,
  _divided,
  _pointer,
  _pointed,
  _setPointed,
  _asserted,
  _range,
  _builtins,
  _go,
  _select,
  _Duration,
  Channel,
  GoMap,
  Panic,
};
