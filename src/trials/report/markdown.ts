// Draws a report as a comment for a pull request.
import { fileLineText } from '../../formats/file-line';
import { oneLineIn } from '../../formats/one-line';
import type { ConnectionMap } from '../connections/map/connection-map';
import { mermaidBlock } from '../connections/map/mermaid';
import type { Basis, ChangeRow, Entry, Report, ReportTable } from './report';
import { markOf } from './report';
import { changeSigns, paragraphs, signOf } from './text';

/** GitHub rejects comments over 65,536 characters. This limit leaves room for a few lines around the report. */
const maxCharacters = 62_000;
const maxListLength = 4_096;
const maxTextLength = 1_000;

const leftOut = ['Details are left out to fit a comment. `--format text --verbose` prints them all.'];

interface Detail {
  /** The unfolded report as text, or the sentence that stands for it. */
  readonly ending: readonly string[];
  readonly picture: readonly string[];
  /** The maximum length of the list of problems, and of every other list. */
  readonly problems: number;
  readonly others: number;
}

/** An oversized comment loses the whole text first, then the ends of its lists and its map, and its problems last. */
export function reportMarkdown(unsafe: Report, whole?: string, map?: ConnectionMap): string {
  const report = oneLineIn(unsafe);
  const ending = whole ? ['<details><summary>The whole plan</summary>', '', fenced(whole), '', '</details>'] : [];
  let detail: Detail = { ending, picture: mermaidBlock(map), problems: maxListLength, others: maxListLength };

  for (;;) {
    const text = markdown(report, detail);
    if (text.length <= maxCharacters || detail.problems === 1) return text;

    if (detail.ending !== leftOut) detail = { ...detail, ending: leftOut };
    else if (detail.others > 4) detail = { ...detail, others: detail.others / 2 };
    else if (detail.picture.length > 0) detail = { ...detail, picture: [] };
    else detail = { ...detail, problems: detail.problems / 2 };
  }
}

function markdown(report: Report, { ending, picture, problems: mostProblems, others: most }: Detail): string {
  const { title, stack, verdict, basis, problems, counts, tables = [], sections, changes, advice } = report;
  const subject = stack === undefined ? prose(title) : code(stack);
  const itemsOf = (entries: readonly Entry[]) => firstOf(entries, most, (entry) => item(entry, most));

  return paragraphs([
    [verdict ? `### ${subject}: ${verdict.headline}` : `### ${subject}`],
    basis.swarm.map(prose),
    stackTable(basis, most),
    firstOf(problems, mostProblems, (problem) => item(problem, most, signOf(problem))),
    picture,
    counts.map(prose),
    ...tables.map(table),
    ...sections.map((section) => [`**${prose(section.title)}**`, '', ...itemsOf(section.entries)]),
    changeTable(changes?.rows ?? [], most),
    changes?.note ? [prose(changes.note)] : [],
    ...advice.map((sentence) => [prose(sentence)]),
    ending,
  ]);
}

function firstOf<Item>(items: readonly Item[], most: number, draw: (item: Item) => string[]): string[] {
  const lines = items.slice(0, most).flatMap(draw);
  return items.length > most ? [...lines, '', `and ${items.length - most} more`] : lines;
}

function item(entry: Entry, most: number, sign?: string): string[] {
  const { message, acceptance, isCommand, command, places = [], evidence = [], affects = [], fix } = entry;
  const mark = markOf(entry);
  const head = [
    sign,
    ...places.map((place) => code(fileLineText(place))),
    isCommand ? code(message) : prose(message),
    mark && (acceptance ? `**${code(`[${mark}]`)}**` : code(`[${mark}]`)),
  ];

  const details = [
    ...firstOf(evidence, most, (line) => [`- ${code(line)}`]),
    ...firstOf(affects, most, (affected) => item(affected, most)),
    ...(fix ? [`- **Fix:** ${prose(fix)}${command ? ` ${code(command)}` : ''}`] : []),
  ];
  return [`- ${head.filter(Boolean).join(' ')}`, ...details.map((line) => `  ${line}`.trimEnd())];
}

/** A pipe ends a table cell even inside a code span. */
const tableRow = (...cells: string[]): string[] => [
  `| ${cells.map((cell) => cell.replaceAll('|', '\\|')).join(' | ')} |`,
];

function table({ title, header, rows, legend }: ReportTable): string[] {
  const body = rows.flatMap((cells) => tableRow(...cells.map(({ lines }) => lines.map(prose).join('<br>'))));
  const head = [...tableRow(...header.map(prose)), ...tableRow(...header.map(() => '---'))];
  return [`**${prose(title)}**`, '', ...head, ...body, '', prose(legend)];
}

function stackTable({ stacks, moreStacks }: Basis, most: number): string[] {
  if (!stacks.some(({ note }) => note)) return stacks.map(({ files }) => `Files: ${code(files.join(' + '))}`);

  const rows = firstOf(stacks, most, ({ stack, files, note = '' }) =>
    tableRow(code(stack), code(files.join(' + ')), note),
  );
  return ['| Stack | Files | Result |', '| --- | --- | --- |', ...rows, ...(moreStacks ? ['', moreStacks] : [])];
}

function changeTable(changes: readonly ChangeRow[], most: number): string[] {
  const rows = firstOf(changes, most, ({ change, kind, name, effect = '', fields }) => {
    const values = firstOf(fields, most, (field) => [code(field)]).filter(Boolean);
    return tableRow(`${changeSigns[change]} ${kind} ${code(name)}`, prose(effect), values.join('<br>'));
  });
  return rows.length > 0 ? ['| Object | Change | Values |', '| --- | --- | --- |', ...rows] : [];
}

const shortened = (text: string): string => (text.length > maxTextLength ? `${text.slice(0, maxTextLength)}…` : text);

/** Matches the signs of tags, links, mentions, emphasis and headings. Underscores inside words are already safe. */
const markup = /[&<>[\]`*\\~$]|^#|(?<![a-z\d])[_@]|_(?![a-z\d])/gi;

const prose = (text: string): string =>
  shortened(text).replace(markup, (sign) => (sign === '@' ? '@&#8203;' : `&#${sign.charCodeAt(0)};`));

const longestBackticks = (text: string): number => Math.max(0, ...[...text.matchAll(/`+/g)].map(([run]) => run.length));

/** Wraps text in a code span, using more backticks than any run in the text. */
function code(whole: string): string {
  const text = shortened(whole);
  const fence = '`'.repeat(longestBackticks(text) + 1);
  const pad = fence.length > 1 ? ' ' : '';
  return `${fence}${pad}${text}${pad}${fence}`;
}

function fenced(text: string): string {
  const fence = '`'.repeat(Math.max(2, longestBackticks(text)) + 1);
  return `${fence}\n${text.trimEnd()}\n${fence}`;
}
