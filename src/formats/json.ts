import { toJson } from '../template/values';

/** Words of a JSON text: strings, brackets, commas, colons, and the rest. */
const words = /"(?:[^"\\]|\\.)*"|[[\]{},:]|[^\s[\]{},:"]+/g;

/** A JSON text with its members on lines of their own, otherwise letter by letter as it was. */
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

/** A JSON text without blanks between its words. */
export function compactJson(text: string): string {
  return (text.match(words) ?? []).join('');
}

/** A value as Go's json.Marshal writes it. */
export function marshal(value: unknown): string {
  return toJson(value, true);
}

/** Gives the value of a text, or undefined where it isn't JSON. */
export function parsed(text: string): unknown {
  try {
    return JSON.parse(text);
  } catch {
    return undefined;
  }
}

export const textOf = (value: unknown): string => (/^(?:string|number)$/.test(typeof value) ? String(value) : '');

export const listOf = (value: unknown): readonly unknown[] => (Array.isArray(value) ? value : []);
