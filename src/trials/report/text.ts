// Draws a report as text for a terminal or a log.

import { fileLineText } from '../../formats/file-line';
import { oneLineIn } from '../../formats/one-line';
import type { Palette } from '../../formats/palette';
import { plainPalette } from '../../formats/palette';
import { alignTabs } from '../../formats/tabs';
import { stops, toSeverity } from '../../problems/judgement';
import type { ArrowStatus } from '../connections/map/connection-map';
import type { Basis, ChangeRow, Entry, Report, ReportTable } from './report';
import { markOf, nameLevel } from './report';

export const signOf = (problem: Entry): string => (stops(problem) ? '✗' : '!');
export const severityStyles = { error: 'bad', warning: 'warn', note: 'quiet' } as const;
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
  const report = oneLineIn(unsafe);
  const { title, verdict, basis, problems, counts, tables = [], sections, changes, steps = [], advice } = report;
  const titled = (heading: string, lines: readonly string[]) =>
    lines.length > 0 ? [palette.strong(`${heading}:`), ...indented(lines)] : [];

  // Yellow is too pale for a whole sentence on a light background.
  const calm = verdict?.isClear ? palette.good : String;
  const tint = problems.some(stops) ? palette.bad : calm;
  const headline = palette.strong(verdict ? `${title}: ${tint(verdict.headline)}` : title);
  const changeLines = [...(changes?.rows ?? []).flatMap((row) => rowLines(row, palette)), changes?.note ?? []].flat();

  const head = [headline, ...indented(basisLines(basis, palette))];
  const entries = problems.map((problem) => (report.usesWords ? wordedLines : signedLines)(problem, palette));

  return paragraphs([
    ...(report.startsWithProblems ? [...entries, head] : [head, ...entries]),
    counts,
    ...tables.map((table) => titled(table.title, tableLines(table))),
    ...sections.map((section) => titled(section.title, listLines(section.entries, palette))),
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

function tableLines({ header, rows, legend }: ReportTable): string[] {
  const body = rows.flatMap((row) =>
    Array.from({ length: Math.max(...row.map(({ lines }) => lines.length)) }, (_, at) =>
      row.map(({ lines }) => lines[at] ?? ''),
    ),
  );
  const text = [header, ...body].map((cells) => `${cells.join('\t')}\n`).join('');
  const aligned = alignTabs(text, { least: 0, padding: 2 }).trimEnd().split('\n');
  return [...aligned.map((line) => line.trimEnd()), legend];
}

function signedLines(problem: Entry, palette: Palette): string[] {
  const [first, ...details] = entryLines(problem, palette);
  const sign = palette[stops(problem) ? 'bad' : 'warn'](signOf(problem));
  return [`${palette.strong(sign)} ${first}`, ...indented(details)];
}

const wordedLines = (problem: Entry, palette: Palette): string[] => [
  compilerLine(problem, palette),
  ...entryLines(problem, palette).slice(1),
];

/** Words an entry as a compiler would: "error: The name doesn't resolve. (harm) [unknown-name]". */
export function compilerLine(entry: Entry, palette: Palette): string {
  const severity = toSeverity(entry);
  const level = nameLevel(entry);
  const tag = level ? `(${level}) [${entry.code}]` : `[${entry.code}]`;
  return `${palette.strong(palette[severityStyles[severity]](severity))}: ${entry.message} ${palette.quiet(tag)}`;
}

const listLines = (entries: readonly Entry[], palette: Palette) => entries.flatMap((one) => entryLines(one, palette));

function entryLines(entry: Entry, palette: Palette): string[] {
  const { message, status, places = [], evidence = [], affects = [], fix, command } = entry;
  const [place, ...otherPlaces] = places.map((one) => palette.place(fileLineText(one)));
  const mark = markOf(entry);

  const head = status
    ? spaced(palette[statusStyles[status]](status), message, place)
    : spaced(place, message, mark && palette.quiet(`[${mark}]`));
  const details = [...evidence, ...listLines(affects, palette)];
  if (otherPlaces.length > 0) details.push(`see also: ${otherPlaces.join(', ')}`);
  if (fix) details.push(`${palette.strong('fix:')} ${fix}`);
  if (command) details.push(`  ${palette.place(command)}`);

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
