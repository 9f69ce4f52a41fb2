// Draws a report as text for a terminal or a log.
import { fileLineText } from '../../formats/file-line';
import { oneLineIn } from '../../formats/one-line';
import type { Palette } from '../../formats/palette';
import { plainPalette } from '../../formats/palette';
import type { ArrowStatus } from '../connections/map/connection-map';
import type { Basis, ChangeRow, Entry, Mood, Report, ReportedProblem } from './report';
import { markOf } from './report';

export const moodSigns: Readonly<Record<Mood, string>> = { good: '✓', warn: '!', bad: '✗' };
export const changeSigns: Readonly<Record<ChangeRow['change'], string>> = {
  create: '+',
  update: '~',
  remove: '-',
  none: '=',
};

const changeStyles = { create: 'good', update: 'warn', remove: 'bad', none: 'quiet' } as const;
const statusStyles: Readonly<Record<ArrowStatus, keyof Palette>> = {
  works: 'good',
  'partly checked': 'warn',
  'not checked': 'warn',
  fails: 'bad',
};

/** A longer cell doesn't widen its column. */
const maxColumnWidth = 60;

const indented = (lines: readonly string[], by = '  '): string[] => lines.map((line) => by + line);
const spaced = (...parts: (string | undefined)[]): string => parts.filter(Boolean).join('  ');

export function reportText(unsafe: Report, palette: Palette = plainPalette): string {
  const { title, verdict, basis, problems, counts, sections, changes, steps = [], advice } = oneLineIn(unsafe);
  const titled = (heading: string, lines: readonly string[]) =>
    lines.length > 0 ? [palette.strong(`${heading}:`), ...indented(lines)] : [];

  // Yellow is too pale for a whole sentence on a light background.
  const tint = verdict && verdict.mood !== 'warn' ? palette[verdict.mood] : String;
  const headline = palette.strong(verdict ? `${title}: ${tint(verdict.headline)}` : title);
  const changeLines = [...(changes?.rows ?? []).flatMap((row) => rowLines(row, palette)), changes?.note ?? []].flat();

  return paragraphs([
    [headline, ...indented(basisLines(basis, palette))],
    ...problems.map((problem) => problemLines(problem, palette)),
    counts,
    ...sections.map((section) =>
      titled(
        section.title,
        section.entries.flatMap((entry) => entryLines(entry, palette)),
      ),
    ),
    titled('Changes', changeLines),
    titled('Steps', steps),
    advice,
  ]);
}

function basisLines({ swarm, stacks, moreStacks }: Basis, palette: Palette): string[] {
  const rows = stacks.map(({ stack, files, note }) => ({ stack, files: files.join(' + '), note }));
  const widthOf = (column: 'stack' | 'files') =>
    Math.min(maxColumnWidth, Math.max(...rows.map((row) => row[column].length)));
  const stackWidth = widthOf('stack');
  const filesWidth = widthOf('files');

  const table = rows.map(({ stack, files, note }) =>
    spaced(stack.padEnd(stackWidth), palette.place(note ? files.padEnd(filesWidth) : files), note),
  );
  return [...swarm, ...table, ...(moreStacks ? [moreStacks] : [])];
}

function problemLines(problem: ReportedProblem, palette: Palette): string[] {
  const [first, ...details] = entryLines(problem, palette);
  return [`${palette.strong(palette[problem.mood](moodSigns[problem.mood]))} ${first}`, ...indented(details)];
}

function entryLines(entry: Entry, palette: Palette): string[] {
  const { message, status, places = [], evidence = [], affects = [], fix } = entry;
  const [place, ...otherPlaces] = places.map((one) => palette.place(fileLineText(one)));
  const mark = markOf(entry);

  const head = status
    ? spaced(palette[statusStyles[status]](status), message, place)
    : spaced(place, message, mark && palette.quiet(`[${mark}]`));
  const details = [...evidence, ...affects.flatMap((affected) => entryLines(affected, palette))];
  if (otherPlaces.length > 0) details.push(`see also: ${otherPlaces.join(', ')}`);
  if (fix) details.push(`${palette.strong('fix:')} ${fix}`);

  return [head, ...indented(details)];
}

function rowLines({ change, kind, name, effect, fields }: ChangeRow, palette: Palette): string[] {
  const sign = palette[changeStyles[change]](changeSigns[change]);
  return [spaced(`${sign} ${kind} ${name}`, effect), ...indented(fields, '    ')];
}

/** Joins groups of lines, with a blank line between two groups. */
export const paragraphs = (all: readonly (readonly string[])[]): string =>
  all
    .filter((lines) => lines.length > 0)
    .map((lines) => `${lines.join('\n')}\n`)
    .join('\n');
