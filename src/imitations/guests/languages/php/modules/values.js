/* PHP's values. Arrays keep their insertion order and are copied on assignment. */
class PhpArray extends Map {
  next = 0;

  push(value) {
    this.set(this.next++, value);
  }

  put(given, value) {
    const key = keyOf(given);
    if (typeof key === 'number' && key >= this.next) this.next = key + 1;
    this.set(key, value);
  }
}

const keyOf = (key) => {
  if (typeof key === 'boolean' || typeof key === 'number') return Math.trunc(Number(key));
  return /^(?:0|-?[1-9]\d*)$/.test(key) ? Number(key) : String(key ?? '');
};

function array(pairs) {
  const made = new PhpArray();
  for (const [key, value] of pairs) {
    if (key === undefined) made.push(value);
    else made.put(key, value);
  }
  return made;
}
const list = (values) => array(values.map((value) => [undefined, value]));
const copy = (value) => (value instanceof PhpArray ? array([...value].map(([key, one]) => [key, copy(one)])) : value);

const bool = (value) => (value instanceof PhpArray ? value.size > 0 : value !== '0' && Boolean(value));

function text(value) {
  if (value === null || value === undefined || value === false) return '';
  if (value === true) return '1';
  if (value instanceof PhpArray) return 'Array';
  if (typeof value === 'number') return Number.isInteger(value) ? String(value) : String(Number(value.toPrecision(14)));
  if (typeof value !== 'object') return String(value);
  return value.__toString ? value.__toString() : '';
}

const number = (value) => {
  if (typeof value === 'number') return value;
  if (value instanceof PhpArray) return value.size > 0 ? 1 : 0;
  return typeof value === 'string'
    ? Number(/^\s*[+-]?(?:\d+\.?\d*|\.\d+)(?:e[+-]?\d+)?/i.exec(value)?.[0] ?? 0)
    : Number(value ?? 0);
};
const isNumeric = (value) =>
  typeof value === 'number' ||
  (typeof value === 'string' && /^\s*[+-]?(?:\d+\.?\d*|\.\d+)(?:e[+-]?\d+)?\s*$/i.test(value));

function identical(a, b) {
  if (!(a instanceof PhpArray) || !(b instanceof PhpArray)) return (a ?? null) === (b ?? null);
  return a.size === b.size && [...a].every(([key, value]) => b.has(key) && identical(value, b.get(key)));
}

/** Compares two values as PHP does, treating numeric strings as numbers. */
function compared(a, b) {
  if (isNumeric(a) && isNumeric(b)) return Math.sign(number(a) - number(b));
  if (typeof a === 'string' && typeof b === 'string') return a < b ? -1 : Number(a > b);
  if (typeof a === 'boolean' || typeof b === 'boolean' || a === null || b === null)
    return typeof (a ?? b) === 'string' && (a === null || b === null)
      ? Number(text(a) > text(b)) - Number(text(a) < text(b))
      : Number(bool(a)) - Number(bool(b));
  const [left, right] = [text(a), text(b)];
  return left < right ? -1 : Number(left > right);
}
const same = (a, b) =>
  typeof a === 'object' && a !== null && !(a instanceof PhpArray)
    ? a === b
    : a instanceof PhpArray
      ? identical(a, b)
      : compared(a, b) === 0;

const calculate = {
  '+': (a, b) => a + b,
  '-': (a, b) => a - b,
  '*': (a, b) => a * b,
  '/': (a, b) => a / b,
  '%': (a, b) => Math.trunc(a) % Math.trunc(b),
  '**': (a, b) => a ** b,
  '&': (a, b) => a & b,
  '|': (a, b) => a | b,
  '^': (a, b) => a ^ b,
  '<<': (a, b) => a << b,
  '>>': (a, b) => a >> b,
};

/** Converts a PHP value to JSON data. `taken` converts it back. */
function plain(value) {
  if (value instanceof PhpArray)
    return [...value.keys()].every((key, at) => key === at)
      ? [...value.values()].map(plain)
      : Object.fromEntries([...value].map(([key, one]) => [key, plain(one)]));
  return typeof value === 'object' && value !== null
    ? Object.fromEntries(Object.entries(value).map(([key, one]) => [key, plain(one)]))
    : value;
}
const taken = (value, isList) => {
  if (Array.isArray(value)) return list(value.map((one) => taken(one, isList)));
  if (typeof value !== 'object' || value === null) return value;
  const pairs = Object.entries(value).map(([key, one]) => [key, taken(one, isList)]);
  return isList ? array(pairs) : Object.fromEntries(pairs);
};

module.exports = {
  PhpArray,
  array,
  list,
  copy,
  bool,
  text,
  number,
  isNumeric,
  identical,
  compared,
  same,
  calculate,
  plain,
  taken,
  keyOf,
};
