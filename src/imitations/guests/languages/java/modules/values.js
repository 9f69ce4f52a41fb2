/* Java's values: the methods of strings, lists and maps. */
const { randomUUID } = require('./crypto');

class JavaObject {
  _make() {}
  toString() {
    return `${this.constructor.name}@1b28cdfa`;
  }
  equals(other) {
    return this === other;
  }
}

class Throwable extends JavaObject {
  constructor(message = null, cause = null) {
    super();
    Object.assign(this, { message, cause });
  }
  _make(message = null, cause = null) {
    Object.assign(this, { message, cause });
  }
  getMessage = () => this.message;
  getCause = () => this.cause;
  printStackTrace = () => void process.stderr.write(`${this}\n`);
  toString = () => this.constructor.name + (this.message === null ? '' : `: ${this.message}`);
}

const isList = Array.isArray;
const shown = (value) => {
  if (value === null || value === undefined) return 'null';
  if (isList(value)) return `[${value.map(shown).join(', ')}]`;
  if (value instanceof Map) return `{${[...value].map(([key, one]) => `${shown(key)}=${shown(one)}`).join(', ')}}`;
  if (value instanceof Set) return shown([...value]);
  const { isRecord, name, told } = value.constructor;
  if (!isRecord || value.toString !== JavaObject.prototype.toString) return String(value);
  return `${name}[${told
    .filter(({ kind }) => kind === 'field')
    .map((one) => `${one.name}=${shown(value[`$${one.name}`])}`)
    .join(', ')}]`;
};

const equal = (a, b) =>
  a?.equals
    ? a.equals(b)
    : isList(a) && isList(b)
      ? a.length === b.length && a.every((one, at) => equal(one, b[at]))
      : a === b;

/** Implements `String.format` for `%s`, `%d`, `%.2f` and similar specifiers. */
function format(form, ...values) {
  let at = 0;
  return form.replace(/%(-?)(0?)(\d*)(?:\.(\d+))?([sdfnxb%])/g, (_, left, zero, width, digits, kind) => {
    if (kind === '%' || kind === 'n') return kind === '%' ? '%' : '\n';
    const value = values[at++];
    const own =
      kind === 'f' ? Number(value).toFixed(digits ?? 6) : kind === 'x' ? Number(value).toString(16) : shown(value);
    return left ? own.padEnd(width) : own.padStart(width, zero || ' ');
  });
}

const ofTexts = {
  length: (text) => text.length,
  isEmpty: (text) => text === '',
  isBlank: (text) => text.trim() === '',
  equals: (text, other) => text === other,
  equalsIgnoreCase: (text, other) => text.toLowerCase() === other?.toLowerCase(),
  contains: (text, part) => text.includes(part),
  strip: (text) => text.trim(),
  replace: (text, from, to) => text.replaceAll(from, to),
  replaceAll: (text, from, to) => text.replace(new RegExp(from, 'g'), to),
  split: (text, by) => text.split(new RegExp(by)),
  getBytes: (text) => text,
  formatted: format,
  chars: (text) => [...text],
  hashCode: (text) => [...text].reduce((sum, sign) => (Math.imul(sum, 31) + sign.charCodeAt(0)) | 0, 0),
};

const listed = (value) => (isList(value) ? value : [...value]);
/** The methods of lists and streams, which are both arrays here. */
const ofLists = {
  add: (list, ...given) => void (given.length === 2 ? list.splice(given[0], 0, given[1]) : list.push(given[0])) ?? true,
  addAll: (list, more) => list.push(...more) > 0,
  get: (list, at) => list[at],
  set: (list, at, value) => list.splice(at, 1, value)[0],
  remove: (list, one) => list.splice(typeof one === 'number' ? one : list.indexOf(one), 1)[0],
  removeIf: (list, test) => list.splice(0, list.length, ...list.filter((one) => !test(one))).length > 0,
  clear: (list) => void list.splice(0),
  size: (list) => list.length,
  length: (list) => list.length,
  isEmpty: (list) => list.length === 0,
  contains: (list, value) => list.some((one) => equal(one, value)),
  stream: (list) => [...list],
  toList: (list) => [...list],
  toArray: (list) => [...list],
  collect: (list, collector) => collector(list),
  forEach: (list, work) => list.forEach((one) => void work(one)),
  map: (list, work) => list.map((one) => work(one)),
  mapToInt: (list, work) => list.map((one) => work(one)),
  mapToObj: (list, work) => list.map((one) => work(one)),
  filter: (list, test) => list.filter((one) => test(one)),
  sorted: (list, order) => [...list].sort(order ?? ((a, b) => (a < b ? -1 : Number(a > b)))),
  sum: (list) => list.reduce((all, one) => all + one, 0),
  count: (list) => list.length,
  anyMatch: (list, test) => list.some((one) => test(one)),
  findFirst: (list) => optional(list[0]),
  findAny: (list) => optional(list[0]),
  limit: (list, count) => list.slice(0, count),
};

/** The methods of sets that differ from those of lists. */
const ofSets = {
  add: (set, value) => !set.has(value) && Boolean(set.add(value)),
  addAll: (set, more) => [...more].filter((value) => ofSets.add(set, value)).length > 0,
  remove: (set, value) => set.delete(value),
  clear: (set) => set.clear(),
};

const ofMaps = {
  put: (map, key, value) => [map.get(key) ?? null, map.set(key, value)][0],
  get: (map, key) => map.get(key) ?? null,
  getOrDefault: (map, key, usual) => map.get(key) ?? usual,
  containsKey: (map, key) => map.has(key),
  remove: (map, key) => [map.get(key) ?? null, map.delete(key)][0],
  size: (map) => map.size,
  isEmpty: (map) => map.size === 0,
  keySet: (map) => [...map.keys()],
  values: (map) => [...map.values()],
  entrySet: (map) => [...map].map(([key, value]) => ({ getKey: () => key, getValue: () => value })),
  putIfAbsent: (map, key, value) => map.get(key) ?? void map.set(key, value) ?? null,
  merge: (map, key, value, work) => map.set(key, map.has(key) ? work(map.get(key), value) : value).get(key),
  computeIfAbsent: (map, key, work) => (map.has(key) ? map : map.set(key, work(key))).get(key),
  forEach: (map, work) => map.forEach((value, key) => void work(key, value)),
  putAll: (map, other) => other.forEach((value, key) => void map.set(key, value)),
  clear: (map) => map.clear(),
};

const optional = (value = null) => ({
  isPresent: () => value !== null,
  isEmpty: () => value === null,
  get: () => value,
  orElse: (other) => value ?? other,
  orElseGet: (work) => value ?? work(),
  orElseThrow: (work) => {
    if (value === null) throw work ? work() : new Throwable('No value present');
    return value;
  },
  map: (work) => optional(value === null ? null : work(value)),
  ifPresent: (work) => void (value !== null && work(value)),
});

class Atomic extends JavaObject {
  constructor(value = 0) {
    super();
    this.value = value;
  }
  get = () => this.value;
  set = (value) => {
    this.value = value;
  };
  addAndGet = (more) => {
    this.value += more;
    return this.value;
  };
  incrementAndGet = () => this.addAndGet(1);
  decrementAndGet = () => this.addAndGet(-1);
  getAndIncrement = () => this.addAndGet(1) - 1;
  toString = () => String(this.value);
}

class StringBuilder extends JavaObject {
  constructor(text = '') {
    super();
    this.text = text;
  }
  append = (value) => {
    this.text += shown(value);
    return this;
  };
  length = () => this.text.length;
  toString = () => this.text;
}

const mapOf = (...words) => new Map(words.flatMap((word, at) => (at % 2 ? [] : [[word, words[at + 1]]])));
const collectors = {
  toList: () => (list) => list,
  toSet: () => (list) => new Set(list),
  joining:
    (by = '') =>
    (list) =>
      list.map(shown).join(by),
  toMap: (key, value) => (list) => new Map(list.map((one) => [key(one), value(one)])),
};

module.exports = {
  JavaObject,
  Throwable,
  Atomic,
  StringBuilder,
  shown,
  equal,
  format,
  isList,
  listed,
  ofTexts,
  ofLists,
  ofSets,
  ofMaps,
  optional,
  mapOf,
  collectors,
  randomUUID,
};
