import type { Message } from '../checks/file-problem';
import { NEWEST } from '../schema/compose-schema';
import { entriesUnder, holdsOnly } from '../schema/lookup';
import type { Proposal } from './completion';
import type { Cursor } from './cursor';
import { cursorAt } from './cursor';
import { aboutImage, imageKey, imageNotes } from './image-notes';
import { explainKey } from './key-summaries';

/** Completes Compose keys at the cursor, except keys that a swarm ignores or that are already present. */
export function stackKeys(text: string, offset: number): Proposal[] {
  return keysAt(text, offset, ({ keys, isItem }) => {
    const version = /^version:\s*["']?(3\.\d+)/m.exec(text)?.[1] ?? `3.${NEWEST}`;
    return entriesUnder(version, keys, isItem).flatMap(([label, schema]): Entry[] => {
      const detail = explainKey([...keys, label]);
      const next = holdsOnly(schema, ['array']) ? ':\n  - ' : holdsOnly(schema, ['object', 'array']) ? ':\n  ' : ': ';
      return detail ? [[label, detail, next]] : [];
    });
  });
}

/** Completes the keys of an `x-swarmscope` image description, which no other extension knows. */
export function imageKeys(text: string, offset: number): Proposal[] {
  return keysAt(text, offset, ({ keys: [section, service, key, ...below], isItem }) => {
    if (section !== 'services' || service === undefined || isItem || below.length > 0) return [];
    if (key === undefined) return [[imageKey, aboutImage, ':\n  ']];
    return key === imageKey ? Object.entries(imageNotes).map(([label, [note, next]]) => [label, note, next]) : [];
  });
}

type Entry = readonly [label: string, detail: Message, next: string];

function keysAt(text: string, offset: number, entries: (cursor: Cursor) => readonly Entry[]): Proposal[] {
  const cursor = cursorAt(text, offset);
  if (!cursor) return [];
  const { typed, start, isKey, isItem } = cursor;
  if (!(isKey || isItem) || !/^[\w-]*$/.test(typed)) return [];
  const present = isKey ? neighbours(text, offset) : new Set<string>();
  const isNamed = /^[\w-]*\s*:/.test(text.slice(offset));
  return entries(cursor)
    .filter(([label]) => !present.has(label))
    .map(([label, detail, next]) => {
      return { label, kind: 'key', detail, range: { start, end: offset }, insert: isNamed ? label : label + next };
    });
}

function neighbours(text: string, offset: number): Set<string> {
  const lines = text.split('\n');
  const own = text.slice(0, offset).split('\n').length - 1;
  const indentOf = (line: string) => /^[ -]*/.exec(line)![0].length;
  const indent = indentOf(lines[own]!);
  const found = new Set<string>();
  for (const step of [-1, 1]) {
    for (let at = own + step; at >= 0 && at < lines.length; at += step) {
      const line = lines[at]!;
      if (/^\s*(#|$)/.test(line)) continue;
      if (indentOf(line) < indent) break;
      const isFirstOfItem = /^ *- /.test(line);
      if (isFirstOfItem && step > 0 && indentOf(line) === indent) break; // Stop at the start of the next list item.
      const key = indentOf(line) === indent && /^[ -]*([\w-]+):/.exec(line)?.[1];
      if (key) found.add(key);
      if (isFirstOfItem && indentOf(line) === indent) break;
    }
  }
  return found;
}
