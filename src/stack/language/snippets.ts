import { load } from 'js-yaml';
import type { FileContents } from '../checks/contents';
import type { Message, TextRange } from '../checks/file-problem';
import { StackView } from '../checks/stack-view';
import { loadStack } from '../compose/load';
import { cursorAt } from './cursor';
import { serverSnippets } from './server-snippets';
import type { Insertion } from './snippet-declarations';
import { declare, indentStepOf } from './snippet-declarations';
import type { FileNames, StackSnippet } from './snippet-fields';
import { literal } from './snippet-fields';
import { snippetList } from './snippet-list';

export interface PlacedSnippet {
  readonly prefix: string;
  readonly detail: Message;
  /** The text in the editor's snippet syntax. A tab is one level of indentation. */
  readonly body: string;
  readonly range: TextRange;
  /** The edits that declare the objects that the snippet uses. */
  readonly declarations: readonly Insertion[];
  /** True if the body is already fully indented. */
  readonly isIndented?: true;
  /** True if the snippet starts further left than the cursor's word. Its range includes the surplus indentation. */
  readonly isOutdented?: true;
}

/** The files that the project's stacks mount, which may have Traefik's settings. `folder` is the edited file's. */
export interface MountedFiles {
  readonly folder: string;
  readonly contents: FileContents;
}

type Mapping = Readonly<Record<string, unknown>>;

/** A placeholder key that replaces the half-typed text, so that the file parses. */
const cursorKey = 'x-cursor';
const composeKey = /^(version|name|include|services|networks|volumes|secrets|configs|x-.*)$/;

const mapping = (value: unknown): Mapping => (typeof value === 'object' && value !== null ? (value as Mapping) : {});

/**
 * Returns the snippets that can be inserted at an offset. A file that isn't a stack yet must be empty or a Compose
 * file, and gets them only after "sw" is typed. An empty file always gets the whole-stack snippet.
 * `others` are the project's other stacks, which may have its Traefik.
 */
export function stackSnippets(
  text: string,
  offset: number,
  isStack: boolean,
  others: readonly StackView[] = [],
  files: MountedFiles = { folder: '/', contents: new Map() },
): PlacedSnippet[] {
  const found = placeSnippets(text, offset, isStack, others, files);

  for (const { start, end } of listOutdents(text, offset)) {
    const cut = end - start;
    for (const snippet of placeSnippets(text.slice(0, start) + text.slice(end), offset - cut, isStack, others, files)) {
      if (found.some(({ prefix }) => prefix === snippet.prefix)) continue;

      const declarations = snippet.declarations.map((edit) =>
        edit.offset < start ? edit : { ...edit, offset: edit.offset + cut },
      );
      found.push({ ...snippet, range: { start, end: offset }, declarations, isOutdented: true });
    }
  }
  return found;
}

const typedPrefix = /^( +)swarm-[\w-]*$/;
const indentOfContent = /^ *(?=[^\s#])/gm;

/**
 * Enter keeps the indentation of a snippet's last line, but the next snippet belongs further left. Returns the
 * indentation to delete for each block that ends at the cursor, the innermost first.
 */
function listOutdents(text: string, offset: number): TextRange[] {
  const lineStart = text.lastIndexOf('\n', offset - 1) + 1;
  const own = typedPrefix.exec(text.slice(lineStart, offset))?.[1]?.length;
  if (own === undefined) return [];

  const listIndents = (part: string) => (part.match(indentOfContent) ?? []).map(({ length }) => length);
  const above = listIndents(text.slice(0, lineStart)).reverse();
  const [below = 0] = listIndents(text.slice(offset));
  // A key that has just been opened waits for its first entry.
  if ((above[0] ?? 0) < own) return [];

  const levels: number[] = [];
  for (const indent of above) if (indent < (levels.at(-1) ?? own)) levels.push(indent);
  return levels
    .filter((level) => level > 0 && level >= below)
    .map((level) => ({ start: lineStart + level, end: lineStart + own }));
}

function placeSnippets(
  text: string,
  offset: number,
  isStack: boolean,
  others: readonly StackView[],
  { folder, contents }: MountedFiles,
): PlacedSnippet[] {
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

  const takesService = isWanted && (place.length === 0 ? !('services' in file) : place.join() === 'services');
  const servers = takesService
    ? serverSnippets(names, viewOf(text.slice(0, cursor.start) + text.slice(offset), folder), others, contents)
    : [];

  return [...snippetList(names), ...servers].flatMap((snippet): PlacedSnippet[] => {
    if ((snippet.avoidsIngress && hasIngress) || (!isWanted && snippet.under.length > 0)) return [];
    const lines = linesAt(place, snippet);
    const keys = lines?.flatMap((line) => /^(\w+):/.exec(line)?.[1] ?? []);
    if (!lines || keys?.some((key) => key in here)) return [];

    const { prefix, detail, declares = [] } = snippet;
    const declarations = declare(text, offset, declares, file);
    if (!declarations) return [];

    const placed = {
      prefix,
      detail,
      body: lines.join('\n'),
      range: { start: cursor.start, end: offset },
      declarations,
    };
    const last = declarations.at(-1);
    if (last?.offset !== offset) return [placed];

    // If the file ends at the cursor, append the new sections to the snippet's body, since a second edit there would
    // move the cursor.
    const before = text.slice(text.lastIndexOf('\n', cursor.start - 1) + 1, cursor.start);
    const body = lines.join(`\n${before}`).replaceAll('\t', indentStepOf(text));
    return [
      { ...placed, body: `${body}$0${literal(last.text)}`, declarations: declarations.slice(0, -1), isIndented: true },
    ];
  });
}

/** Reads the file without a stack name, because a snippet must not depend on a guessed one. */
function viewOf(text: string, folder: string): StackView {
  return new StackView(
    loadStack({ files: [{ name: 'edited file', text }], folder, env: {}, keepUnset: true }),
    undefined,
  );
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
