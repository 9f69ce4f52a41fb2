/** Compose's variable substitution. The docker command's variant is in `template.ts`. */
import type { Lookup } from './template';

/** Thrown for a malformed variable reference. */
export class BadTemplate extends Error {}

/** Thrown when a required variable is unset. The message comes from the file. */
export class MissingVariable extends Error {
  constructor(
    readonly variable: string,
    message: string,
  ) {
    super(message);
  }
}

const expression = /^([_a-z][_a-z0-9]*)(?:(:?[-+?])([\s\S]*))?$/i;
/** The deepest allowed nesting. Each level reads its text again, so the limit keeps the cost linear. */
const maxDepth = 100;
const plainName = /[_a-z][_a-z0-9]*/iy;

/** Returns the offset of the brace that matches the brace at `open`, or -1. */
export function closingBrace(text: string, open: number): number {
  let depth = 0;
  for (let at = open; at < text.length; at++) {
    if (text[at] === '{') depth++;
    else if (text[at] === '}' && --depth === 0) return at;
  }
  return -1;
}

/**
 * Expands `$NAME`, `${NAME}` and the `-`, `?` and `+` forms, which may nest. `$$` is a literal dollar sign. Calls
 * `unset` for each variable with neither a value nor a default.
 */
export function substitute(text: string, lookup: Lookup, unset: (name: string) => void, depth = 0): string {
  if (depth > maxDepth) throw new RangeError(`variables are nested more than ${maxDepth} levels deep`);
  let result = '';
  let at = 0;
  const plain = (name: string): string => {
    const value = lookup(name);
    if (value === undefined) unset(name);
    return value ?? '';
  };
  for (;;) {
    const dollar = text.indexOf('$', at);
    if (dollar < 0) return result + text.slice(at);
    result += text.slice(at, dollar);
    plainName.lastIndex = dollar + 1;
    const name = plainName.exec(text)?.[0];
    if (text[dollar + 1] === '$') {
      result += '$';
      at = dollar + 2;
    } else if (name !== undefined) {
      result += plain(name);
      at = dollar + 1 + name.length;
    } else if (text[dollar + 1] === '{') {
      const end = closingBrace(text, dollar + 1);
      const parts = end < 0 ? null : expression.exec(text.slice(dollar + 2, end));
      if (!parts) throw new BadTemplate(text);
      const [, variable = '', operator, rest = ''] = parts;
      const other = substitute(rest, lookup, unset, depth + 1);
      result += operator === undefined ? plain(variable) : applyOperator(variable, operator, other, lookup(variable));
      at = end + 1;
    } else {
      result += '$';
      at = dollar + 1;
    }
  }
}

function applyOperator(name: string, operator: string, other: string, value: string | undefined): string {
  const isThere = value !== undefined && (operator.length === 1 || value !== '');
  if (operator.endsWith('+')) return isThere ? other : (value ?? '');
  if (isThere) return value;
  if (operator.endsWith('-')) return other;
  throw new MissingVariable(name, other);
}
