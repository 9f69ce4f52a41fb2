// Says whether a rule's fix or the last commit's value is the likelier repair.
import type { Fix } from '../../../problems/fix';
import { findFileStep } from '../../../problems/fix';
import type { TextRange } from '../../../stack/checks/file-problem';

/** A fix that leaves the underlined line alone adapts the rest to it, as a declaration of a misspelt name does. */
export function isAdaptation(fix: Fix, file: string, line: TextRange): boolean {
  const step = findFileStep(fix);
  const isOnLine = step?.file === file && step.edits.some(({ start, end }) => start <= line.end && line.start <= end);
  return !fix.isSafe && !isOnLine;
}
