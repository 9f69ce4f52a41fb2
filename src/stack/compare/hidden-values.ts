import { hiddenValue } from '../../formats/credentials';
import { contradictsMark, findHiddenParts } from '../snapshot/marks';

/** True if `text` matches a snapshot's value, treating the hidden parts as wildcards. */
const matchesMasked = (shown: string, text: string): boolean =>
  !contradictsMark(shown, text) && findHiddenParts(shown, text) !== undefined;

/**
 * Replaces the values that a snapshot hides in `stored` with matching values of `wanted`, assuming that they are equal.
 * Adds the name of each such variable, label, option or list to `assumed`.
 */
export function withWantedValues<T>(stored: T, wanted: unknown, assumed?: Set<string>, key = ''): T {
  if (typeof stored === 'string') {
    if (!stored.includes(hiddenValue)) return stored;
    const found = [wanted]
      .flat()
      .find((candidate) => typeof candidate === 'string' && matchesMasked(stored, candidate));
    if (found !== undefined) assumed?.add(key === 'Env' ? stored.split('=', 1)[0]! : (fileWords.get(key) ?? key));
    return (found ?? stored) as T;
  }
  if (typeof stored !== 'object' || stored === null || typeof wanted !== 'object' || wanted === null) return stored;
  const other = wanted as Readonly<Record<string, unknown>>;
  if (Array.isArray(stored))
    return stored.map((item, at) => withWantedValues(item, key === 'Env' ? wanted : other[at], assumed, key)) as T;
  return Object.fromEntries(
    Object.entries(stored).map(([name, value]) => [name, withWantedValues(value, other[name], assumed, name)]),
  ) as T;
}

const fileWords = new Map([
  ['Args', 'command'],
  ['Command', 'entrypoint'],
  ['Test', 'healthcheck.test'],
  ['o', 'driver_opts.o'],
]);
