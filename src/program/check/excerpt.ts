// Shows the line of a file that a finding is about, and the lines that its fix writes.

import { oneLine } from '../../formats/one-line';
import type { Palette } from '../../formats/palette';
import { lineCellWidth } from '../../formats/width';
import type { TextEdit } from '../../problems/fix';
import type { FileProblem } from '../../stack/checks';
import { redactedLine } from '../../stack/checks/redacted-fix';
import { applyEdits } from '../../stack/fixes/text-edits';
import type { SourceDocument } from '../../stack/yaml/source';

const lineEnd = /\r\n?|\n/;
/** In characters. A longer line shows only the part around the finding. */
const maxLength = 100;
const maxLead = 40;

const printable = (text: string): string => oneLine(text.replaceAll('\t', ' '));

/** Returns the line with its number, and a second line that underlines the finding. Credentials are hidden. */
export function excerptLines(document: SourceDocument, range: FileProblem['range'], palette: Palette): string[] {
  const { line, column } = document.position(range.start);
  const start = column - 1;
  const [written = ''] = document.text.slice(range.start - start).split(lineEnd, 1);
  const shown = redactedLine(document, written);
  if (shown.trim() === '') return [];

  const from = shown.length > maxLength ? Math.max(0, start - maxLead) : 0;
  const lead = from > 0 ? '…' : '';
  const tail = shown.length > from + maxLength ? '…' : '';
  const gutter = (label: string) => palette.quiet(`${label.padStart(String(line).length + 4)} |`);
  const text = `${gutter(String(line))} ${lead}${printable(shown.slice(from, from + maxLength))}${tail}`;

  // A hidden value before the finding would shift the underline.
  if (shown.slice(0, start) !== written.slice(0, start)) return [text];

  const end = Math.min(start + range.end - range.start, from + maxLength);
  const indent = ' '.repeat(lineCellWidth(lead + printable(shown.slice(from, start))));
  const underline = '^'.repeat(Math.max(1, lineCellWidth(printable(shown.slice(start, end)))));
  return [text, `${gutter('')} ${indent}${palette.bad(underline)}`];
}

const maxNewLines = 8;

/** Returns the lines that a fix writes. Credentials are hidden. */
export function newLines(document: SourceDocument, edits: readonly TextEdit[], palette: Palette): string[] {
  const { text } = document;
  const byLine = Map.groupBy(edits, ({ start }) => start - document.position(start).column + 1);

  const written = [...byLine].flatMap(([from, own]) => {
    const end = Math.max(...own.map((edit) => edit.end));
    const [rest = ''] = text.slice(end).split(lineEnd, 1);
    const before = text.slice(from, end) + rest;
    const after = applyEdits(
      before,
      own.map((edit) => ({ ...edit, start: edit.start - from, end: edit.end - from })),
    );

    const old = new Set(before.split(lineEnd));
    return after.split(lineEnd).filter((line) => line.trim() !== '' && !old.has(line));
  });

  const shown = written.slice(0, maxNewLines).map((line) => printable(redactedLine(document, line)));
  const lines = shown.map((line) => (line.length > maxLength ? `${line.slice(0, maxLength)}…` : line));
  return [...lines, ...(written.length > maxNewLines ? ['…'] : [])].map(
    (line) => `      ${palette.quiet('+')} ${line}`,
  );
}
