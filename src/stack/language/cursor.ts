/** The cursor's position in the YAML structure, found by indentation because half-typed text is rarely valid YAML. */
export interface Cursor {
  /** The path of keys from the top of the file. List items add no key. */
  readonly keys: readonly string[];
  /** The text before the cursor in the current value or item. */
  readonly typed: string;
  /** The offset at which `typed` starts. */
  readonly start: number;
  /** True if a key is expected rather than a value. `typed` is then the key's beginning. */
  readonly isKey: boolean;
  readonly isItem: boolean;
  /** True directly after a key's colon, where a value needs a space first. */
  readonly touchesColon: boolean;
}

const key = /^(?:"([^"]*)"|'([^']*)'|([^\s#'"[\]{},:][^#:]*?))\s*:(?:\s+|$)/;

/** Returns the YAML context at an offset, or undefined inside a comment. */
export function cursorAt(text: string, offset: number): Cursor | undefined {
  const lineStart = text.lastIndexOf('\n', offset - 1) + 1;
  const line = text.slice(lineStart, offset);
  if (/(^|\s)#/.test(line.replace(/"[^"]*"|'[^']*'/g, (quoted) => '_'.repeat(quoted.length)))) return undefined;
  const begin = /^ */.exec(line)![0].length;
  let column = begin;
  const dashes = /^(?:-(?: +|$))*/.exec(line.slice(column))![0].length;
  column += dashes;
  const own = key.exec(line.slice(column));
  if (own) column += own[0].length;
  // In a flow list, the last item is the one being typed.
  const flow = /^\[(?:.*,)?\s*/.exec(line.slice(column))?.[0].length ?? 0;
  column += flow;
  const quote = /^["']/.test(line.slice(column)) ? 1 : 0;
  // A list item may have the same indentation as its list's key.
  const parents = parentsOf(text.slice(0, lineStart), dashes > 0 ? begin + 1 : begin);
  return {
    keys: own ? [...parents, nameIn(own)] : parents,
    typed: line.slice(column + quote),
    start: lineStart + column + quote,
    isKey: !own && flow === 0 && dashes === 0,
    isItem: flow > 0 || (dashes > 0 && !own),
    touchesColon: own?.[0].endsWith(':') ?? false,
  };
}

const nameIn = (found: RegExpExecArray) => (found[1] ?? found[2] ?? found[3] ?? '').trim();

/** Returns a line's ancestor keys, outermost first. Only keys that start left of column `limit` count. */
function parentsOf(before: string, limit: number): string[] {
  const parents: string[] = [];
  const lines = before.split('\n');
  for (let at = lines.length - 1; at >= 0 && limit > 0; at--) {
    const line = lines[at]!;
    const indent = /^ */.exec(line)![0].length;
    if (indent >= limit || /^\s*(#|$)/.test(line)) continue;
    const dashes = /^(?:- +)+/.exec(line.slice(indent))?.[0].length ?? 0;
    const found = key.exec(line.slice(indent + dashes));
    if (found && indent + dashes < limit) parents.unshift(nameIn(found));
    limit = dashes > 0 ? indent + 1 : indent;
  }
  return parents;
}
