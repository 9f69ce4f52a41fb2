import type { Fix, TextEdit } from '../../../problems/fix';
import { findFileStep } from '../../../problems/fix';
import { checkStacks } from '../../../rules/check/check';
import { english } from '../../checks/file-problem';
import { loadStack } from '../../compose/load';
import { applyEdits } from '../text-edits';

/** Loads the files `0.yml`, `1.yml` and so on as one stack. */
export function loadTexts(...texts: string[]) {
  const files = texts.map((text, index) => ({ name: `${index}.yml`, text }));
  return loadStack({ files, folder: '/shop', env: {}, keepUnset: true });
}

export const checkTexts = (...texts: string[]) => checkStacks([{ stack: loadTexts(...texts), name: 'shop' }]);

/** Applies the first fix of the first problem that has this code. */
export function applyFirstFix(code: string, ...before: string[]) {
  const problem = checkTexts(...before).find((one) => one.code === code);
  const fix = problem?.fixes[0];
  const step = fix && findFileStep(fix);
  if (!step) throw new Error(`no fix for ${code}`);

  const { file, edits } = step;
  const texts = before.map((text, index) => (file === `${index}.yml` ? applyEdits(text, edits) : text));
  return {
    title: english(fix.title),
    isSafe: fix.isSafe ?? false,
    texts,
    services: loadTexts(...texts).config.services,
  };
}

export const editsOf = (fix: Fix | undefined): readonly TextEdit[] => (fix && findFileStep(fix)?.edits) ?? [];
