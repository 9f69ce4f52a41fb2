import { oneLineIn } from '../../formats/one-line';
import type { ConnectionMap } from '../map/connection-map';
import { mermaidBlock } from '../map/mermaid';
import { codeSpan, escapeMarkdown, maxCharacters } from '../plan/markdown';
import type { Summary } from './summary';

/** A longer cell doesn't widen its column. */
const maxColumnWidth = 40;

export function summaryText(summary: Summary): string {
  const { headline, rows, notes, sections, advice } = oneLineIn(summary);
  const widthOf = (cells: readonly string[]) =>
    Math.min(maxColumnWidth, Math.max(...cells.map(({ length }) => length)));
  const stackWidth = widthOf(rows.map(([stack]) => stack));
  const filesWidth = widthOf(rows.map(([, files]) => files));

  const table = rows.map(
    ([stack, files, verdict]) => `  ${stack.padEnd(stackWidth)}  ${files.padEnd(filesWidth)}  ${verdict}`,
  );
  const details = sections.map(({ title, items }) => [
    `${title}:`,
    ...items.flatMap(({ text, more = [] }) => [`  ${text}`, ...more.map((line) => `    ${line}`)]),
  ]);
  return paragraphs([[headline, ...table], notes, ...details, advice]);
}

/** Formats a summary as a comment for a pull request. An oversized one loses its map, and then the ends of its lists. */
export function summaryMarkdown(summary: Summary, map?: ConnectionMap): string {
  const safe = oneLineIn(summary);
  const illustrated = markdown(safe, maxListLength, mermaidBlock(map));
  if (illustrated.length <= maxCharacters) return illustrated;

  for (let most = maxListLength; ; most /= 2) {
    const text = markdown(safe, most);
    if (text.length <= maxCharacters || most === 1) return text;
  }
}

const maxListLength = 4_096;
const maxLineLength = 1_000;
const shortened = (text: string): string => (text.length > maxLineLength ? `${text.slice(0, maxLineLength)}…` : text);
const prose = (text: string): string => escapeMarkdown(shortened(text));

function markdown(
  { headline, rows, notes, sections, advice }: Summary,
  most: number,
  picture: readonly string[] = [],
): string {
  const restOf = ({ length }: readonly unknown[]) => (length > most ? ['', `and ${length - most} more`] : []);
  const some = (lines: readonly string[]) => [...lines.slice(0, most), ...restOf(lines)];
  // A line may be a shell comment, which must not become a heading.
  const bullet = (text: string) => `- ${prose(text).replace(/^#/, '\\#')}`;

  const table = rows.map(([stack, files, verdict]) => {
    const cells = [codeSpan(stack), codeSpan(shortened(files)), prose(verdict)];
    return `| ${cells.map((cell) => cell.replaceAll('|', '\\|')).join(' | ')} |`;
  });
  const details = sections
    .slice(0, most)
    .map(({ title, items }) => [
      `**${prose(title)}**`,
      '',
      ...some(items.map(({ text, more = [] }) => [bullet(text), ...more.slice(0, most).map(prose)].join('<br>'))),
    ]);
  return paragraphs([
    [`### ${headline}`],
    ['| Stack | Files | Result |', '| --- | --- | --- |', ...some(table)],
    some(notes.map(bullet)),
    picture,
    ...details,
    restOf(sections),
    advice.map(prose),
  ]);
}

/** Joins groups of lines, with a blank line between two groups. */
export const paragraphs = (all: readonly (readonly string[])[]): string =>
  all
    .filter((lines) => lines.length > 0)
    .map((lines) => `${lines.join('\n')}\n`)
    .join('\n');
