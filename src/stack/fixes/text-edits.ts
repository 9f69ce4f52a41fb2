import type { TextEdit } from '../../problems/fix';

const lineEnd = /\r\n?|\n/;
const lastLineEnd = /\n$/;

const sortEdits = (edits: readonly TextEdit[]) => edits.toSorted((a, b) => a.start - b.start || a.end - b.end);

/** The edits must not overlap. Those at the same offset keep their order. */
export function applyEdits(text: string, edits: readonly TextEdit[]): string {
  let result = '';
  let rest = 0;

  for (const edit of sortEdits(edits)) {
    result += text.slice(rest, edit.start) + edit.text;
    rest = edit.end;
  }
  return result + text.slice(rest);
}

/**
 * Joins edits that touch, so that any editor can apply them, and gives them the text's line ends. The edits may assume
 * that the last line has an end.
 */
export function fitEdits(text: string, edits: readonly TextEdit[]): TextEdit[] {
  const joined: TextEdit[] = [];
  for (const edit of sortEdits(edits)) {
    const last = joined.at(-1)?.end === edit.start ? joined.pop() : undefined;
    joined.push(last ? { start: last.start, end: edit.end, text: last.text + edit.text } : edit);
  }

  const ownEnd = lineEnd.exec(text)?.[0] ?? '\n';
  const { length } = text;
  return joined.map(({ start, end, text: added }) => {
    const opened = start > length ? `\n${added}` : added;
    const fitted = end > length ? opened.replace(lastLineEnd, '') : opened;
    return { start: Math.min(start, length), end: Math.min(end, length), text: fitted.replaceAll('\n', ownEnd) };
  });
}
