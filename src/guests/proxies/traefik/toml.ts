import { parse } from 'yaml';

type Table = Record<string, unknown>;

/** A table whose keys mean nothing to JavaScript. */
const newTable = (): Table => Object.create(null);

/** A line that begins a table, or gives a key its value. */
const begins = /^[ \t]*(?:\[+[^\]\n]+\]+[ \t]*(?:#.*)?$|[\w."'-]+[ \t]*=)/;

const keysOf = (text: string): string[] =>
  [...text.matchAll(/"([^"]*)"|'([^']*)'|[\w-]+/g)].map(([key, double, single]) => double ?? single ?? key);

/** The table at some keys; that of a list is its last one. */
function tableAt(root: Table, keys: readonly string[]): Table {
  let table = root;
  for (const key of keys) {
    table[key] ??= newTable();
    const inner = table[key];
    table = (Array.isArray(inner) ? inner.at(-1) : inner) as Table;
  }
  return table;
}

/** Reads settings in TOML. Their values are written as in YAML; throws for texts of several lines and other rare ones. */
export function readToml(text: string): unknown {
  const parts: string[] = [];
  for (const line of text.split('\n').filter((one) => !/^\s*(?:#|$)/.test(one)))
    if (begins.test(line) || parts.length === 0) parts.push(line);
    else parts.push(`${parts.pop()}\n${line}`);
  const root = newTable();
  let table = root;
  for (const part of parts) {
    const [, list, header] = /^\s*\[(\[)?\s*([^\]]+?)\s*\]/.exec(part) ?? [];
    if (header === undefined) {
      const [, key = '', value = ''] = /^(.*?)=(.*)$/s.exec(part) ?? [];
      const keys = keysOf(key);
      tableAt(table, keys.slice(0, -1))[keys.at(-1) ?? ''] = parse(
        value.replace(/^\s*\{.*/s, (inner) => inner.replace(/\s*=\s*/g, ': ')),
      );
      continue;
    }
    const keys = keysOf(header);
    if (list) {
      const above = tableAt(root, keys.slice(0, -1));
      above[keys.at(-1)!] = [...((above[keys.at(-1)!] as unknown[]) ?? []), newTable()];
    }
    table = tableAt(root, keys);
  }
  return root;
}
