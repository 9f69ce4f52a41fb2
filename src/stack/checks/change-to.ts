import type { Fix } from '../../problems/fix';
import { replacementFix, textFix } from '../fixes/fix';
import type { Path } from '../yaml/values';
import { say } from './file-problem';
import type { StackView } from './stack-view';
import { isEnvFileEntry } from './stack-view';

export function changeTo(view: StackView, path: Path, text: string): Fix {
  return replacementFix(view, path, say('Change to "{0}"', text), text);
}

/**
 * Returns a quick fix that replaces part of a value, or no fix if the file spells that part differently, as with
 * escapes.
 */
export function changePartTo(
  view: StackView,
  path: Path,
  part: { readonly offset: number; readonly length: number },
  text: string,
): Fix[] {
  const range = view.rangeOf(path, part);
  if (isEnvFileEntry(path) || range.end - range.start !== part.length) return [];
  return [textFix(view.sourceOf(path), path, say('Change to "{0}"', text), [{ ...range, text }])];
}
