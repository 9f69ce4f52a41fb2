import { load } from 'js-yaml';
import type { Message, TextRange } from '../checks/diagnostic';
import { cursorAt } from './cursor';
import type { FileNames, StackSnippet } from './snippet-list';
import { snippetList } from './snippet-list';

export interface PlacedSnippet {
  readonly prefix: string;
  readonly detail: Message;
  /** The text in the editor's snippet syntax. A tab is one level of indentation. */
  readonly body: string;
  readonly range: TextRange;
  /** An edit that declares the object that the snippet uses, if the file has none. */
  readonly declaration?: { readonly offset: number; readonly text: string };
  /** True if the body is already fully indented. */
  readonly isIndented?: true;
}

type Mapping = Readonly<Record<string, unknown>>;

/** A placeholder key that replaces the half-typed text, so that the file parses. */
const cursorKey = 'x-cursor';
const composeKey = /^(version|name|include|services|networks|volumes|secrets|configs|x-.*)$/;

const mapping = (value: unknown): Mapping => (typeof value === 'object' && value !== null ? (value as Mapping) : {});

/**
 * Returns the snippets that can be inserted at an offset. A file that isn't a stack yet must be empty or a Compose
 * file, and gets them only after "sw" is typed. An empty file always gets the whole-stack snippet.
 */
export function stackSnippets(text: string, offset: number, isStack: boolean): PlacedSnippet[] {
  const cursor = cursorAt(text, offset);
  const isWanted = (isStack ? /^[\w-]*$/ : /^sw[\w-]*$/).test(cursor?.typed ?? '');
  if (!cursor?.isKey || !(isWanted || text.trim() === '')) return [];
  const file = read(`${text.slice(0, cursor.start)}${cursorKey}: []${text.slice(offset)}`);
  if (!file || !(isStack || Object.keys(file).every((key) => composeKey.test(key)))) return [];
  const here = cursor.keys.reduce((outer, key) => mapping(outer[key]), file);
  if (!(cursorKey in here)) return [];
  const place = cursor.keys.map((key, depth) => (depth === 1 ? '*' : key));
  const names: FileNames = (section) => Object.keys(mapping(file[section])).filter((key) => key !== cursorKey);
  const { ports } = mapping(mapping(file.services)[cursor.keys[1] ?? '']);
  const hasIngress = Array.isArray(ports) && ports.some((port) => mapping(port).mode !== 'host');
  return snippetList(names).flatMap((snippet): PlacedSnippet[] => {
    if ((snippet.avoidsIngress && hasIngress) || (!isWanted && snippet.under.length > 0)) return [];
    const lines = linesAt(place, snippet);
    const keys = lines?.flatMap((line) => /^(\w+):/.exec(line)?.[1] ?? []);
    if (!lines || keys?.some((key) => key in here)) return [];
    const { prefix, detail, uses } = snippet;
    const placed = { prefix, detail, body: lines.join('\n'), range: { start: cursor.start, end: offset } };
    if (!uses || names(uses.section).length > 0) return [placed];
    const declaration = declare(text, offset, uses, uses.section in file);
    if (declaration?.offset !== offset) return declaration ? [{ ...placed, declaration }] : [];
    // If the file ends at the cursor, append the declaration to the snippet's body, since a second edit there would
    // move the cursor.
    const before = text.slice(text.lastIndexOf('\n', cursor.start - 1) + 1, cursor.start);
    const level = /^( +)[^\s#]/m.exec(text)?.[1] ?? '  ';
    const body = lines.join(`\n${before}`).replaceAll('\t', level);
    return [{ ...placed, body: `${body}$0${declaration.text}`, isIndented: true }];
  });
}

/** Parses YAML, or returns undefined if it is invalid, as when no key is allowed at the cursor. */
function read(text: string): Mapping | undefined {
  try {
    return mapping(load(text, { json: true }));
  } catch {
    return undefined;
  }
}

/**
 * Returns a snippet's lines for a position in the file. If the position is one level too high, adds the missing parent
 * key.
 */
function linesAt(place: readonly string[], { under, lines }: StackSnippet): readonly string[] | undefined {
  if (!place.every((key, depth) => key === under[depth])) return undefined;
  const [missing, ...more] = under.slice(place.length);
  if (missing === undefined) return lines;
  return missing === '*' || more.length > 0 ? undefined : [`${missing}:`, ...lines.map((line) => `\t${line}`)];
}

/**
 * Returns the edit that declares an object in its section. A new section goes below `services`, which contains the
 * cursor.
 */
function declare(
  text: string,
  cursor: number,
  { section, name }: NonNullable<StackSnippet['uses']>,
  hasSection: boolean,
) {
  const entry = `\n  ${name}:\n    external: true`;
  if (hasSection) {
    const found = new RegExp(`^${section}: *$`, 'm').exec(text);
    return found ? { offset: found.index + found[0].length, text: entry } : undefined;
  }
  // Matches the rest of the cursor's line, and all lines up to the last indented one before the next section.
  const [rest] = /^.*(?:(?:\r?\n(?:#.*)?)*\r?\n .*)*(?:\r?\n)?/.exec(text.slice(cursor))!;
  const offset = cursor + rest.length;
  return { offset, text: `${rest.endsWith('\n') ? '' : '\n'}\n${section}:${entry}\n` };
}
