import type { TextEdit } from '../../../problems/fix';
import type { FileChange } from '../../../trials/repair/file-steps';

const lineEnd = /\r\n?|\n/g;

/**
 * Returns the smallest single edit that makes a change in an editor's text, which has one kind of line end. Returns
 * undefined if that text isn't the one that the change was made for.
 */
export function differenceOf(change: Omit<FileChange, 'file'>, shown: string): TextEdit | undefined {
  const ownEnd = shown.includes('\r\n') ? '\r\n' : '\n';
  if (change.before.replace(lineEnd, ownEnd) !== shown) return undefined;

  const after = change.after.replace(lineEnd, ownEnd);
  const shortest = Math.min(shown.length, after.length);

  // An editor has no position between the two characters of a line end.
  let start = 0;
  while (start < shortest && shown[start] === after[start]) start++;
  if (shown[start - 1] === '\r') start--;

  let kept = 0;
  while (start + kept < shortest && shown.at(-1 - kept) === after.at(-1 - kept)) kept++;
  if (shown.at(-1 - kept) === '\r' || after.at(-1 - kept) === '\r') kept = Math.max(0, kept - 1);

  return { start, end: shown.length - kept, text: after.slice(start, after.length - kept) };
}
