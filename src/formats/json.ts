import { attempt } from '../api/errors';
import { toJson } from './template/values';

/** Matches JSON tokens: strings, brackets, commas, colons and other literals. */
const words = /"(?:[^"\\]|\\.)*"|[[\]{},:]|[^\s[\]{},:"]+/g;

/** Puts each member of a JSON text on its own line, leaving the tokens unchanged. */
export function indentJson(text: string, indent = '    '): string {
  let out = '';
  let depth = 0;
  let opened = false;
  const line = () => `\n${indent.repeat(depth)}`;
  for (const word of text.match(words) ?? []) {
    if (word === '}' || word === ']') {
      depth--;
      out += opened ? word : line() + word;
      opened = false;
      continue;
    }
    if (opened) out += line();
    opened = word === '{' || word === '[';
    if (opened) depth++;
    out += word === ',' ? `,${line()}` : word === ':' ? ': ' : word;
  }
  return out;
}

/** Removes the whitespace between the tokens of a JSON text. */
export function compactJson(text: string): string {
  return (text.match(words) ?? []).join('');
}

/** Serializes a value as Go's json.Marshal does. */
export function marshal(value: unknown): string {
  return toJson(value, true);
}

export function tryParseJson(text: string): unknown {
  return attempt(() => JSON.parse(text));
}

export const jsonScalarText = (value: unknown): string =>
  /^(?:string|number)$/.test(typeof value) ? String(value) : '';

export const arrayOrEmpty = (value: unknown): readonly unknown[] => (Array.isArray(value) ? value : []);
