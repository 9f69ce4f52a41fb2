import type { Run } from '../../../../../simulation/unix/run-command';
import { JavaScriptError } from './words';

/** A function that the interpreted program can call, either its own or a built-in one. */
export class Callable {
  constructor(readonly call: (...values: readonly unknown[]) => Run<unknown>) {}
}

/** Wraps a synchronous function as a `Callable` that takes no simulated time. */
export const syncCallable = (call: (...values: readonly unknown[]) => unknown): Callable =>
  // biome-ignore lint/correctness/useYield: a `Callable` must be a generator even if it never waits.
  new Callable(function* (...values) {
    return call(...values);
  });

/** An object whose properties are created on access, such as `db.books`. */
export abstract class Host {
  abstract get(name: string): unknown;
}

type Plain = Record<string, unknown>;

export const isPlainDocument = (value: unknown): value is Plain =>
  typeof value === 'object' &&
  value !== null &&
  !Array.isArray(value) &&
  !(value instanceof Host) &&
  !(value instanceof Callable);

/** Converts a value of the interpreted program to a string. */
export function toScriptString(value: unknown): string {
  if (Array.isArray(value)) return value.map((one) => (one == null ? '' : toScriptString(one))).join(',');
  if (isPlainDocument(value)) return String(value.$oid ?? value.$date ?? value.message ?? '[object Object]');
  return value instanceof Callable ? '[Function]' : String(value);
}

/** Returns an array method that takes a callback, such as `map`, or undefined for other names. */
function eachOf(list: unknown[], name: string): Callable | undefined {
  const walks: Readonly<Record<string, (results: readonly unknown[]) => unknown>> = {
    forEach: () => undefined,
    map: (results) => results,
    filter: (results) => list.filter((_, at) => results[at]),
    find: (results) => list.find((_, at) => results[at]),
    findIndex: (results) => results.findIndex(Boolean),
    some: (results) => results.some(Boolean),
    every: (results) => results.every(Boolean),
    flatMap: (results) => results.flat(),
  };
  const end = Object.hasOwn(walks, name) ? walks[name] : undefined;
  if (!end) return undefined;
  return new Callable(function* (work) {
    if (!(work instanceof Callable)) throw new JavaScriptError(`TypeError: ${toScriptString(work)} is not a function`);
    const results: unknown[] = [];
    for (const [at, item] of [...list].entries()) results.push(yield* work.call(item, at, list));
    return end(results);
  });
}

const ofLists = new Set(
  'push pop shift unshift includes indexOf join slice splice concat reverse sort flat'.split(' '),
);
const ofTexts = new Set(
  'split includes startsWith endsWith toUpperCase toLowerCase trim replace replaceAll slice substring indexOf repeat padStart padEnd charAt concat'.split(
    ' ',
  ),
);

/** The largest length or count that `repeat`, `padStart` and `padEnd` accept. */
const longest = 1_000_000;

/** Evaluates the property access `value.name`. */
export function readProperty(value: unknown, name: string): unknown {
  if (value === undefined || value === null)
    throw new JavaScriptError(`TypeError: Cannot read properties of ${value} (reading '${name}')`);
  if (value instanceof Host) return value.get(name);
  const methods = value as Readonly<Record<string, (...values: readonly unknown[]) => unknown>>;
  if (Array.isArray(value)) {
    if (name === 'length' || /^\d+$/.test(name)) return methods[name];
    return (
      eachOf(value, name) ?? (ofLists.has(name) ? syncCallable((...values) => methods[name]!(...values)) : undefined)
    );
  }
  if (typeof value === 'string') {
    if (name === 'length' || /^\d+$/.test(name)) return methods[name];
    if (ofTexts.has(name))
      return syncCallable((...values) => {
        if (/^(?:repeat|pad)/.test(name) && !(Number(values[0]) <= longest))
          throw new JavaScriptError('RangeError: Invalid string length');
        return methods[name]!(...values);
      });
    return name === 'toString' ? syncCallable(() => value) : undefined;
  }
  if (typeof value === 'number' && name === 'toFixed')
    return syncCallable((digits) => value.toFixed(Number(digits ?? 0)));
  if (isPlainDocument(value) && Object.hasOwn(value, name)) return value[name];
  if (isPlainDocument(value) && name === 'hasOwnProperty')
    return syncCallable((key) => Object.hasOwn(value, String(key)));
  if (isPlainDocument(value) && ['getTime', 'toISOString', 'valueOf'].includes(name) && value.$date !== undefined)
    return syncCallable(() => (name === 'toISOString' ? value.$date : Date.parse(String(value.$date))));
  return name === 'toString' || name === 'str' ? syncCallable(() => toScriptString(value)) : undefined;
}
