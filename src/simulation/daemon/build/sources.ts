// Finds the files of a context that a build uses.

import { IgnoreList } from '../../../formats/ignore-list';
import type { TarEntry } from '../../unix/archive/tar';
import { normalizePath } from '../../unix/files/file-system';
import { expandWord, parsePairs, splitWords } from '../images/words';
import type { Instruction } from './dockerfile';
import { execForm, readInstruction } from './dockerfile';

/** Returns the context paths that an instruction names, with quotes and variables unexpanded. */
export function writtenSources({ name, flags, text }: Instruction): readonly string[] {
  if (name === 'ADD' || name === 'COPY')
    return flags.some(([flag]) => flag === 'from') ? [] : (execForm(text) ?? text.split(/\s+/)).slice(0, -1);
  return flags
    .filter(([flag, value]) => flag === 'mount' && !/type=(?!bind)|from=/i.test(value))
    .map(([, value]) => /(?:^|,)(?:source|src)=([^,]*)/i.exec(value)?.[1] ?? '.');
}

/**
 * Returns patterns for the context paths that a Dockerfile uses. A variable of a base image or of the platform becomes
 * `*`.
 */
export function contextSources(
  instructions: readonly Instruction[],
  args: Readonly<Record<string, unknown>>,
  triggersOf: (image: string) => readonly string[],
): readonly string[] {
  const variables = new Map<string, string>();
  const sourcesOf = (instruction: Instruction): readonly string[] => {
    const { name, text, line } = instruction;
    const later = (trigger: string) => (/^from\b/i.test(trigger) ? [] : sourcesOf(readInstruction(trigger, line)));
    if (name === 'FROM') return triggersOf(expandWord(text, variables).split(/\s/)[0]!).flatMap(later);
    // An ONBUILD trigger runs if a later stage is based on this stage.
    if (name === 'ONBUILD')
      return instructions.some((other) => other.name === 'FROM' && other.line > line) ? later(text) : [];
    if (name === 'ENV') for (const pair of parsePairs(text, variables)) variables.set(...pair);
    for (const word of name === 'ARG' ? splitWords(text) : []) {
      const [key = '', own] = word.split(/=(.*)/s);
      const value = args[key] ?? (own && expandWord(own, variables));
      if (typeof value === 'string') variables.set(key, value);
    }
    const open = (all: string, key: string) => (variables.has(key.replace(/[{}]/g, '')) ? all : '*');
    return writtenSources(instruction).map((source) => expandWord(source.replace(/\$(\w+|\{\w+\})/g, open), variables));
  };
  return instructions.flatMap(sourcesOf);
}

/** The most symbolic links that Linux follows in one path. */
const mostLinks = 40;

/** Returns the entries at or below these patterns, the targets of their links, and their parent folders. */
export function usedEntries<T extends TarEntry>(entries: readonly T[], sources: readonly string[]): readonly T[] {
  const used = new Set<T>();
  const seen = new Set<string>();
  let paths = sources.map((source) => normalizePath(source));
  for (let depth = 0; paths.length > 0 && depth < mostLinks; depth++) {
    if (paths.includes('/')) return entries;
    const list = new IgnoreList(paths.join('\n'));
    const next: string[] = [];
    for (const entry of entries) {
      const path = `/${entry.name}`;
      const rests = paths.flatMap((wanted) => (wanted.startsWith(`${path}/`) ? wanted.slice(path.length) : []));
      if (list.ignores(entry.name)) rests.push('');
      if (rests.length > 0) used.add(entry);
      if (entry.kind === 'link') next.push(...rests.map((rest) => normalizePath(entry.target + rest, `${path}/..`)));
    }
    paths = next.filter((path) => !seen.has(path) && seen.add(path));
  }
  return entries.filter((entry) => used.has(entry));
}
