// The methods of Ruby's built-in types that configuration files use.
import type { Block, Hash, Methods, Value } from './values';
import { inclusiveRange, isObject, isSame, isTrue, methodOf, rubyInspect, rubyToArray, rubyToString } from './values';

/** Returns an argument if it has the receiver's type, and otherwise throws: Ruby doesn't add a number to a string. */
function like<Kind extends Value>(self: Kind, value: Value = null): Kind {
  if (typeof value === typeof self && value !== null) return value as Kind;
  throw new Error(`${rubyInspect(value)} isn't a ${Array.isArray(self) ? 'list' : typeof self}`);
}

const compared = (one: Value, other: Value): number =>
  Number(one! > like(one, other)!) - Number(one! < like(one, other)!);

const comparisons: Methods<number | string> = {
  '<': (self, [other = null]) => compared(self, other) < 0,
  '<=': (self, [other = null]) => compared(self, other) <= 0,
  '>': (self, [other = null]) => compared(self, other) > 0,
  '>=': (self, [other = null]) => compared(self, other) >= 0,
};

/** Implements Ruby's `format` for `%s`, `%d` and `%x`, with widths. */
export function rubyFormat(form: string, values: readonly Value[]): string {
  const left = [...values];
  return form.replace(/%(0?)(\d{0,3})(.)/g, (whole, zero: string, width: string, kind: string) => {
    if (kind === '%') return kind;
    if (!'sdx'.includes(kind)) throw new Error(`the format ${whole} isn't simulated`);
    const value = left.shift();
    const text = kind === 's' ? rubyToString(value) : Math.trunc(Number(value)).toString(kind === 'x' ? 16 : 10);
    return text.padStart(Number(width), zero || ' ');
  });
}

/** Calls the block, if any, for each element, and returns the elements for a chained call. */
function each(list: Value[], block?: Block): Value[] {
  if (block) for (const one of list) block(one);
  return list;
}

const ofNumber: Methods<number> = {
  ...comparisons,
  '+': (self, [other]) => self + like(self, other),
  '-': (self, [other]) => self - like(self, other),
  '*': (self, [other]) => self * like(self, other),
  '**': (self, [other]) => self ** like(self, other),
  '/': (self, [other]) =>
    [self, other].every(Number.isInteger) ? Math.floor(self / Number(other)) : self / like(self, other),
  fdiv: (self, [other]) => self / like(self, other),
  '%': (self, [other]) => self - Math.floor(self / like(self, other)) * Number(other),
  '-@': (self) => -self,
  to_i: Math.trunc,
  to_f: (self) => self,
  floor: Math.floor,
  ceil: Math.ceil,
  round: Math.round,
  'zero?': (self) => self === 0,
  'positive?': (self) => self > 0,
  'even?': (self) => self % 2 === 0,
  'odd?': (self) => self % 2 !== 0,
  times: (self, _, block) => each(inclusiveRange(0, self - 1), block),
  upto: (self, [to], block) => each(inclusiveRange(self, like(self, to)), block),
  downto: (self, [to], block) => each(inclusiveRange(like(self, to), self).reverse(), block),
};

/** Finds the first match of a string or regular expression at or after `from`. */
function found(text: string, wanted: Value = null, from = 0) {
  if (isObject(wanted) && wanted.find) return from > text.length ? undefined : wanted.find(text, from);
  const start = from > text.length ? -1 : text.indexOf(like(text, wanted), from);
  return start < 0 ? undefined : { start, end: start + rubyToString(wanted).length, groups: [rubyToString(wanted)] };
}

function allFound(text: string, wanted: Value | undefined) {
  const all = [];
  for (let one = found(text, wanted); one; one = found(text, wanted, Math.max(one.end, one.start + 1))) all.push(one);
  return all;
}

/** Returns the parts of a string before, between and after the matches. */
const around = (text: string, places: readonly { start: number; end: number }[]): string[] =>
  [{ end: 0 }, ...places].map(({ end }, at) => text.slice(end, places[at]?.start));

const replacing =
  (most: number): Methods<string>[string] =>
  (self, [wanted, other]) => {
    if (typeof other !== 'string') return undefined;
    const places = allFound(self, wanted).slice(0, most);
    const texts = places.map(({ groups }) => other.replace(/\\(\d)/g, (_, at: string) => groups[Number(at)] ?? ''));
    return around(self, places)
      .map((part, at) => part + (texts[at] ?? ''))
      .join('');
  };

/** Implements `[INDEX]`, `[FROM, LENGTH]` and `[FROM..TO]`. Ranges with negative bounds have already been refused. */
function part<Whole extends string | Value[]>(self: Whole, [at, length]: Value[]): Value {
  if (Array.isArray(at)) return self.slice(Number(at[0]), Number(at[0]) + at.length);
  const from = like(0, at);
  return length === undefined ? (self.at(from) ?? null) : self.slice(from).slice(0, like(0, length));
}

const ofText: Methods<string> = {
  ...comparisons,
  '+': (self, [other]) => self + like(self, other),
  '<<': (self, [other]) => self + like(self, other),
  '*': (self, [count]) => self.repeat(like(0, count)),
  '%': (self, [values]) => rubyFormat(self, rubyToArray(values)),
  '[]': part,
  '=~': (self, [wanted]) => found(self, wanted)?.start ?? null,
  '!~': (self, [wanted]) => !found(self, wanted),
  match: (self, [wanted]) => found(self, wanted)?.groups.map((group) => group ?? null) ?? null,
  'match?': (self, [wanted]) => !!found(self, wanted),
  'include?': (self, [other]) => self.includes(like(self, other)),
  'start_with?': (self, all) => all.some((one) => self.startsWith(like(self, one))),
  'end_with?': (self, all) => all.some((one) => self.endsWith(like(self, one))),
  'empty?': (self) => self === '',
  length: (self) => self.length,
  size: (self) => self.length,
  to_i: (self) => Number.parseInt(self, 10) || 0,
  to_f: (self) => Number.parseFloat(self) || 0,
  to_sym: (self) => self,
  shellescape: (self) => self.replace(/[^\w.,:+/@\n-]/gu, '\\$&').replaceAll('\n', "'\n'") || "''",
  strip: (self) => self.trim(),
  chomp: (self, [end]) => (end === undefined ? self.replace(/\r?\n$/, '') : undefined),
  downcase: (self) => self.toLowerCase(),
  upcase: (self) => self.toUpperCase(),
  capitalize: (self) => self.charAt(0).toUpperCase() + self.slice(1).toLowerCase(),
  rjust: (self, [width, fill = ' ']) => self.padStart(like(0, width), rubyToString(fill)),
  lines: (self) => self.match(/.*\n|.+/g) ?? [],
  sub: replacing(1),
  gsub: replacing(Number.POSITIVE_INFINITY),
  split(self, [between = ' ']) {
    const parts = between === ' ' ? self.trim().split(/\s+/) : around(self, allFound(self, between));
    return parts.slice(0, parts.findLastIndex((one) => one !== '') + 1);
  },
};

const test = (block: Block | undefined) => (one: Value) => isTrue(block ? block(one) : one);
const pairs = (list: Value[]): Hash => new Map(list.map((pair) => rubyToArray(pair) as [Value, Value]));
const indexed = (list: Value[], first: Value = 0): Value[] => list.map((one, at) => [one, like(0, first) + at]);
const mapped = (list: Value[], _: Value[], block?: Block): Value[] => list.map((one) => (block ? block(one) : one));
const dig = (self: Value, keys: Value[]): Value =>
  keys.reduce((at, key) => at && callRubyMethod(at, '[]', [key]), self);

function pushed(list: Value[], more: Value[]): Value[] {
  list.push(...more);
  return list;
}

const ofList: Methods<Value[]> = {
  '[]': part,
  '[]='(self, [at, value = null]) {
    self.splice(like(0, at), 1, value);
    return value;
  },
  '+': (self, [other]) => [...self, ...rubyToArray(other)],
  '-': (self, [other]) => self.filter((one) => !rubyToArray(other).some((two) => isSame(one, two))),
  '<<': pushed,
  push: pushed,
  append: pushed,
  concat: (self, [other]) => pushed(self, rubyToArray(other)),
  each: (self, _, block) => each(self, block),
  each_with_index: (self, _, block) => each(indexed(self), block && ((pair) => block(...rubyToArray(pair)))),
  with_index: (self, [first], block) =>
    indexed(self, first).map((pair) => (block ? block(...rubyToArray(pair)) : pair)),
  map: mapped,
  collect: mapped,
  flat_map: (self, _, block) => mapped(self, _, block).flatMap(rubyToArray),
  select: (self, _, block) => self.filter(test(block)),
  reject: (self, _, block) => self.filter((one) => !test(block)(one)),
  find: (self, _, block) => self.find(test(block)) ?? null,
  'any?': (self, _, block) => self.some(test(block)),
  'all?': (self, _, block) => self.every(test(block)),
  'include?': (self, [wanted]) => self.some((one) => isSame(one, wanted)),
  'empty?': (self) => self.length === 0,
  count: (self, _, block) => (block ? self.filter(test(block)) : self).length,
  length: (self) => self.length,
  size: (self) => self.length,
  first: (self, [count]) => (count === undefined ? (self[0] ?? null) : self.slice(0, like(0, count))),
  last: (self, [count]) => (count === undefined ? (self.at(-1) ?? null) : self.slice(-like(0, count))),
  drop: (self, [count]) => self.slice(like(0, count)),
  reverse: (self) => self.toReversed(),
  sort: (self, _, block) => (block ? undefined : self.toSorted(compared)),
  min: (self) => self.toSorted(compared)[0] ?? null,
  max: (self) => self.toSorted(compared).at(-1) ?? null,
  join: (self, [between]) => self.map((one) => rubyToString(one)).join(rubyToString(between)),
  to_a: (self) => self,
  to_h: (self, _, block) => pairs(mapped(self, _, block)),
  dup: (self) => [...self],
  dig,
};

const has: Methods<Hash>[string] = (self, [key = null]) => self.has(key);

const ofHash: Methods<Hash> = {
  '[]': (self, [key = null]) => self.get(key) ?? null,
  '[]=': (self, [key = null, value = null]) => self.set(key, value).get(key),
  fetch(self, [key = null, other], block) {
    if (!self.has(key) && other === undefined && !block) throw new Error(`key not found: ${rubyInspect(key)}`);
    return self.has(key) ? self.get(key) : block ? block(key) : other;
  },
  'key?': has,
  'has_key?': has,
  'include?': has,
  keys: (self) => [...self.keys()],
  values: (self) => [...self.values()],
  each_pair: (self, _, block) => each([...self], block),
  each_key: (self, _, block) => each([...self.keys()], block),
  each_value: (self, _, block) => each([...self.values()], block),
  select: (self, _, block) => pairs([...self].filter(test(block))),
  reject: (self, _, block) => pairs([...self].filter((one) => !test(block)(one))),
  merge: (self, others) => pairs([self, ...others].flatMap(rubyToArray)),
  dup: (self) => new Map(self),
  dig,
};

const ofAll: Methods<Value> = {
  '==': (self, [other]) => isSame(self, other),
  'eql?': (self, [other]) => isSame(self, other),
  '===': (self, [other]) => isSame(self, other),
  'is_a?': (self, [kind = null]) => callRubyMethod(kind, 'has?', [self]),
  '!=': (self, [other]) => !isSame(self, other),
  '!': (self) => !isTrue(self),
  'nil?': (self) => self === null,
  to_s: (self) => rubyToString(self),
  inspect: rubyInspect,
  freeze: (self) => self,
  dup: (self) => self,
};

const ofNil: Methods<null> = { to_i: () => 0, to_a: () => [], '=~': () => null };

/** Calls a method on a Ruby value. Throws if the method isn't simulated. */
export function callRubyMethod(self: Value, name: string, values: Value[], block?: Block): Value {
  const by = <Self>(methods: Methods<Self>, receiver: Self) => methodOf(methods, name)?.(receiver, values, block);
  let result: Value | undefined;
  if (self === null) result = by(ofNil, self);
  else if (typeof self === 'number') result = by(ofNumber, self);
  else if (typeof self === 'string') result = by(ofText, self);
  else if (typeof self === 'function') result = name === 'call' ? self(...values) : undefined;
  else if (self instanceof Map && methodOf(ofHash, name)) result = by(ofHash, self);
  else if (self instanceof Map || Array.isArray(self)) result = by(ofList, rubyToArray(self));
  else if (isObject(self) && self.find && typeof values[0] === 'string') return callRubyMethod(values[0], name, [self]);
  else if (isObject(self) && !methodOf(ofAll, name)) result = self.send(name, values, block);
  if (result === undefined) result = by(ofAll, self);
  if (result !== undefined) return result;
  throw new Error(
    self === null
      ? `undefined method \`${name}' for nil`
      : `\`${name}' of ${rubyInspect(self).slice(0, 40)} isn't simulated`,
  );
}
