// Looks a value up in one of nginx's `map` blocks.
import type { Directive } from './conf';
import { nginxDirectivesNamed } from './conf';
import { nginxRegex } from './regex';

export interface MapResult {
  /** The text that the map gives. It may contain variables. */
  readonly text: string;
  /** The match, if a regular expression chose the text. */
  readonly match?: RegExpExecArray;
}

const parameters: ReadonlySet<string> = new Set(['default', 'hostnames', 'include', 'volatile']);
const regexSign = /^~\*?/;

const linesOf = ({ block = [] }: Directive) => block.filter(({ name }) => !parameters.has(name));

/** Returns the regular expressions among a map's keys. */
export const patternsOfMap = (map: Directive): string[] =>
  linesOf(map).flatMap(({ name }) => (regexSign.test(name) ? name.replace(regexSign, '') : []));

/** Returns the other keys, in lower case. A backslash lets a key look like a parameter. */
export const textKeysOfMap = (map: Directive): string[] =>
  linesOf(map).flatMap(({ name }) => (regexSign.test(name) ? [] : keyOf(name)));

const keyOf = (name: string): string => name.replace(/^\\/, '').toLowerCase();

/** Tries the keys in nginx's order: the text itself, the longest mask, and then each regular expression. */
export function lookUpInMap(map: Directive, value: string): MapResult {
  const lines = linesOf(map);
  const texts = lines.filter(({ name }) => !regexSign.test(name));
  const wanted = value.toLowerCase();
  const hasMasks = nginxDirectivesNamed(map.block, 'hostnames').length > 0;

  const line = texts.find(({ name }) => keyOf(name) === wanted) ?? (hasMasks ? findMask(texts, wanted) : undefined);
  if (line) return { text: line.args[0] ?? '' };

  for (const { name, args } of value === '' ? [] : lines) {
    const match = regexSign.test(name) && nginxRegex(name.replace(regexSign, ''), name[1] === '*')?.exec(value);
    if (match) return { text: args[0] ?? '', match };
  }
  return { text: nginxDirectivesNamed(map.block, 'default')[0]?.args[0] ?? '' };
}

function findMask(lines: readonly Directive[], host: string): Directive | undefined {
  const longestFirst = lines.toSorted((a, b) => b.name.length - a.name.length);
  const fitsEnd = (key: string) =>
    key.startsWith('*.') ? host.endsWith(key.slice(1)) : key.startsWith('.') && `.${host}`.endsWith(key);
  const fitsStart = (key: string) => key.endsWith('.*') && host.startsWith(key.slice(0, -1));

  return (
    longestFirst.find(({ name }) => fitsEnd(keyOf(name))) ?? longestFirst.find(({ name }) => fitsStart(keyOf(name)))
  );
}
