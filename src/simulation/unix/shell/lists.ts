import type { Run } from '../run-command';
import type { Shell } from './shell';
import type { WordNode } from './syntax';
import { nextIndex } from './variables';

/** One item of an array literal. Without a key, it follows the previous item. `adds` is true for `[key]+=text`. */
export interface Item {
  readonly key?: string;
  readonly text: string;
  readonly adds?: boolean;
}

/** Expands the items of an array literal such as `(1 2)` or `([a]=1 [b]=2)`. */
export function* itemsOf(words: readonly WordNode[], table: boolean, shell: Shell): Run<Item[]> {
  const items: Item[] = [];
  const plain: string[] = [];
  for (const word of words) {
    const [first] = word.parts;
    const isKeyed = (first?.type === 'Literal' && first.value.startsWith('[')) || first?.type === 'Glob';
    const match = isKeyed ? /^\[([^\]]*)\](\+?)=([\s\S]*)$/.exec(yield* shell.expander.text(word)) : null;
    if (first && match) {
      // The parser leaves single quotes in text that it treats as a pattern.
      const given = first.type === 'Glob' ? match[1]!.replace(/^'(.*)'$/s, '$1') : match[1]!;
      const key = table ? given : String(shell.calculator.compute(given));
      items.push({ key, text: match[3]!, adds: match[2] === '+' });
    } else if (table) plain.push(yield* shell.expander.text(word));
    else for (const text of yield* shell.expander.words([word])) items.push({ text });
  }
  // Without `[key]=`, an associative array takes alternating keys and values.
  for (let index = 0; index < plain.length; index += 2)
    items.push({ key: plain[index]!, text: plain[index + 1] ?? '' });
  return items;
}

/**
 * Stores items in an indexed or associative array, applying its declared attributes. Throws if the array is read-only.
 */
export function fillList(name: string, items: readonly Item[], append: boolean, shell: Shell): void {
  const { variables } = shell;
  const { value, table, integer } = variables.get(name) ?? {};
  // An empty integer variable was only declared, so there is no old value to keep.
  const old = append && !(integer && value === '') ? value : undefined;
  const list = typeof old === 'object' ? old : new Map(old === undefined ? [] : [['0', old]]);
  variables.set(name, list);
  let next = table ? 0 : nextIndex(list);
  for (const { key = String(next), text, adds } of items) {
    variables.setElement(name, key, shell.valueFor(name, text, adds ? list.get(key) : ''));
    next = Number(key) + 1;
  }
}
