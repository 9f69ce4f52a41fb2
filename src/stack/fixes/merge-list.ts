// Turns the several `<<` entries of a mapping into one entry with a list.
import type { Fix, TextEdit } from '../../problems/fix';
import { say } from '../checks/file-problem';
import type { StackSource } from '../compose/load';
import type { Entry, Node } from '../yaml/nodes';
import { fileFix } from './fix';

/** Captures the indentation of a line that has only a `<<` entry, its comment, and its line end. */
const mergeLine = /^( *)<<:[^#\r\n]*(#.*)?(\r?\n|$)/;

/** Returns the list of the entries' aliases, or undefined if an entry has another value. */
export function joinMergedAliases(entries: readonly Entry[]): string | undefined {
  // The later of two keys used to win, and in a list the earlier item does.
  const sources = entries
    .toReversed()
    .flatMap<Node | null>(({ value }) => (value?.kind === 'list' ? value.items : [value]));
  const aliases = sources.flatMap((source) => (source?.kind === 'alias' ? `*${source.name}` : []));
  return aliases.length === sources.length ? `[${aliases.join(', ')}]` : undefined;
}

/** The list replaces the last entry, because an anchor may stand between two of them. Each entry needs its own line. */
export function mergeListFixes({ name, document: { text } }: StackSource, entries: readonly Entry[]): Fix[] {
  const list = joinMergedAliases(entries);
  const edits = entries.flatMap(({ key, value }, index): TextEdit | [] => {
    if (!key.range || !value?.range) return [];

    const start = text.lastIndexOf('\n', key.range.start) + 1;
    const [line, indent = '', comment, lineEnd = ''] = mergeLine.exec(text.slice(start)) ?? [];
    if (line === undefined || value.range.end > start + line.length) return [];
    if (index === entries.length - 1) return { ...value.range, text: list ?? '' };

    return { start, end: start + line.length, text: comment ? indent + comment + lineEnd : '' };
  });

  const isWhole = list !== undefined && edits.length === entries.length;
  return isWhole ? [fileFix(say('Change to "{0}"', `<<: ${list}`), name, edits)] : [];
}
