// Cuts a small stack file out of a large one, so that trying an edit costs the same in a file of any size.

import { sumBy } from 'es-toolkit/math';

export interface Line {
  /** The offset in the whole file. */
  readonly start: number;
  /** The text without the line's end. */
  readonly text: string;
}

/** An excerpt has between so many lines on each side of its centre. */
const fewestLines = 15;
const mostLines = 60;
/** These keep each attempt within a few milliseconds, and their number small. */
const mostCharacters = 50_000;
const mostValues = 1_000;
const mostLevels = 30;

const blanks = /^[ \t]*/;
const itemStart = /^[ \t]*-(?:\s|$)/;
const commentOrBlank = /^[ \t]*#|^ *$/;
const valueStart = /[,[{]|[:-] /g;
const keyStart = /^[ \t]*(?:- +)?["']?([\w.-]+)["']? *:(?:\s|$)/;

export const indentOf = (text: string): string => blanks.exec(text)?.[0] ?? '';
export const isItem = (text: string): boolean => itemStart.test(text);
export const keyOf = (text: string): string | undefined => keyStart.exec(text)?.[1];

/** A list may stand in the column of its key, and still belongs to it. */
const depthOf = ({ text }: Line): number => indentOf(text).replaceAll('\t', '  ').length + (isItem(text) ? 0.5 : 0);

export function lineAt(file: string, offset: number): Line {
  const start = offset === 0 ? 0 : file.lastIndexOf('\n', offset - 1) + 1;
  const end = file.indexOf('\n', start);
  const text = file.slice(start, end < 0 ? undefined : end);
  return { start, text: text.endsWith('\r') ? text.slice(0, -1) : text };
}

export const lineBefore = (file: string, { start }: Line): Line | undefined =>
  start === 0 ? undefined : lineAt(file, start - 1);

export function lineAfter(file: string, { start }: Line): Line | undefined {
  const end = file.indexOf('\n', start);
  return end < 0 ? undefined : lineAt(file, end + 1);
}

/** Returns the keys and items that a line stands under, the innermost first. */
export function findParents(lines: readonly Line[], index: number): Line[] {
  const [own, ...above] = lines.slice(0, index + 1).reverse();
  const parents: Line[] = [];
  for (const line of above) if (own && depthOf(line) < depthOf(parents.at(-1) ?? own)) parents.push(line);
  return parents;
}

/**
 * Returns the lines around an offset below the keys that they stand under, without comments and empty lines. Returns
 * none if they have too much in them. Yields regularly.
 */
export function* cutExcerpt(file: string, offset: number): Generator<void, Line[]> {
  const centre = lineAt(file, offset);
  const above = yield* collect(lineBefore(file, centre), (line) => lineBefore(file, line));
  const below = yield* collect(centre, (line) => lineAfter(file, line));

  const near = [...above.slice(0, findCut(above) + 1).reverse(), ...below.slice(0, findCut(below))];
  const lines = [...(yield* collectParents(file, near[0] ?? centre)), ...near];
  return isSmall(lines) ? lines : [];
}

const isSmall = (lines: readonly Line[]): boolean =>
  sumBy(lines, ({ text }) => text.length) <= mostCharacters &&
  sumBy(lines, ({ text }) => text.match(valueStart)?.length ?? 0) <= mostValues &&
  new Set(lines.map(depthOf)).size <= mostLevels;

function* collect(first: Line | undefined, next: (line: Line) => Line | undefined): Generator<void, Line[]> {
  const lines: Line[] = [];
  for (let line = first, steps = 1; line && lines.length < mostLines; line = next(line), steps++) {
    if (!commentOrBlank.test(line.text)) lines.push(line);
    if (steps % 2_000 === 0) yield;
  }
  return lines;
}

/** The least indented line is the likeliest to start a service, so a cut there tears nothing apart. */
function findCut(lines: readonly Line[]): number {
  if (lines.length < mostLines) return lines.length;

  const depths = lines.map(depthOf);
  return depths.indexOf(Math.min(...depths.slice(fewestLines)), fewestLines);
}

function* collectParents(file: string, first: Line): Generator<void, Line[]> {
  const parents: Line[] = [];
  let depth = depthOf(first);

  for (let line = lineBefore(file, first), steps = 1; line && depth > 0; line = lineBefore(file, line), steps++) {
    if (steps % 2_000 === 0) yield;
    if (commentOrBlank.test(line.text) || depthOf(line) >= depth) continue;

    parents.unshift(line);
    depth = depthOf(line);
  }
  return parents;
}
