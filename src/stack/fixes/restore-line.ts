// Builds the fix that takes lines from the last commit, for a file that isn't valid YAML and so has no settings.

import { diffArrays } from 'diff';
import { say } from '../../formats/message';
import type { Fix } from '../../problems/fix';
import type { StackSource } from '../compose/load';
import { readQuickly } from '../yaml/quick';
import { SourceDocument } from '../yaml/source';
import { fileFix } from './fix';
import { applyEdits, fitEdits } from './text-edits';

/** Lines of the commit, and as many present lines or none that they replace. */
interface Restoration {
  /** The index of the first present line. */
  readonly at: number;
  readonly replaced: number;
  readonly lines: readonly string[];
}

const mostChangedLines = 500;
const mostAttempts = 20;
const lineEnd = /\r?\n/;

/** Restores the fewest lines near the error at `offset` that make the file valid YAML. It never drops a new line. */
export function restoreLineFixes({ name, document }: StackSource, committed: string, offset: number): Fix[] {
  const { text } = document;
  const errorIndex = document.position(offset).line - 1;
  const distanceOf = ({ at }: Restoration) => Math.abs(at - errorIndex);
  const all = listRestorations(committed.split(lineEnd), text.split(lineEnd));
  const nearest = all.sort((a, b) => distanceOf(a) - distanceOf(b)).slice(0, mostAttempts);

  const starts = [0, ...[...text.matchAll(/\n/g)].map(({ index }) => index + 1)];
  const startOf = (index: number) => starts[index] ?? text.length + 1;
  // The slow parser is needed only for what the quick one can't read in the commit either.
  const needsSlowParser = !readQuickly(committed);

  for (const { at, replaced, lines } of nearest.sort((a, b) => a.lines.length - b.lines.length)) {
    const edits = fitEdits(text, [{ start: startOf(at), end: startOf(at + replaced), text: `${lines.join('\n')}\n` }]);
    const result = applyEdits(text, edits);
    if (!(needsSlowParser || readQuickly(result)) || new SourceDocument(result).problems.length > 0) continue;

    const title =
      lines.length === 1
        ? say('Restore line {0} from the last commit', at + 1)
        : say('Restore lines {0} to {1} from the last commit', at + 1, at + lines.length);
    return [fileFix(title, name, edits)];
  }
  return [];
}

function listRestorations(committed: string[], present: string[]): Restoration[] {
  const changes = diffArrays(committed, present, { maxEditLength: mostChangedLines }) ?? [];
  const restorations: Restoration[] = [];
  let at = 0;

  for (const [index, { removed, value }] of changes.entries()) {
    const next = changes[index + 1];
    if (removed) restorations.push(...pairLines(value, next?.added ? next.value : [], at));
    else at += value.length;
  }
  return restorations;
}

const firstWord = /[\w.]+/;

/** An edited line has kept its first word, unless all lines of the change have kept their places. */
function pairLines(lines: readonly string[], present: readonly string[], at: number): Restoration[] {
  if (present.length === 0) return [{ at, replaced: 0, lines }];

  const isInPlace = present.length === lines.length;
  const singles = present.flatMap((line, index) => {
    const word = firstWord.exec(line)?.[0];
    const old = isInPlace ? lines[index] : lines.find((one) => firstWord.exec(one)?.[0] === word);
    return old === undefined ? [] : { at: at + index, replaced: 1, lines: [old] };
  });
  return isInPlace && lines.length > 1 ? [...singles, { at, replaced: lines.length, lines }] : singles;
}
