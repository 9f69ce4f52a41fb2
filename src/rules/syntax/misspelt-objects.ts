// Leaves out the problems that only follow from the misspelt name of a network, volume, secret or config.

import { uniqBy } from 'es-toolkit/array';
import { findFileStep } from '../../problems/fix';
import type { FileProblem } from '../../stack/checks/file-problem';
import type { LoadedStack } from '../../stack/compose/load';
import { loadStack } from '../../stack/compose/load';
import { applyEdits } from '../../stack/fixes/text-edits';
import { findRespelling, undeclaredObject } from './undeclared';

type Check = (stack: LoadedStack) => Generator<void, readonly FileProblem[]>;

const keyOf = ({ code, places, entry, host }: FileProblem): string => JSON.stringify([code, places, entry, host]);

/** Returns the problems without those that end when the names are corrected. Yields regularly. */
export function* dropEffectsOfMisspellings(
  loaded: LoadedStack,
  all: readonly FileProblem[],
  check: Check,
): Generator<void, readonly FileProblem[]> {
  const mayBeEffect = ({ code, level }: FileProblem) => code !== undeclaredObject.code && level !== 'note';
  const corrections = all.flatMap((problem) => findRespelling(problem) ?? []).flatMap((fix) => findFileStep(fix) ?? []);
  if (corrections.length === 0 || !all.some(mayBeEffect)) return all;

  const written = loaded.sources.map(({ name, document }) => ({ name, text: document.text, document }));
  const corrected = written.map(({ name, text }) => {
    const edits = corrections.flatMap((step) => (step.file === name ? step.edits : []));
    // The users of one anchor share their edit.
    const distinct = uniqBy(edits, ({ start }) => start);
    return { name, text: applyEdits(text, distinct) };
  });

  // The variables aren't at hand, so both forms go without them, and differ only in the names.
  const input = { folder: loaded.folder, envFiles: loaded.envFiles, env: {}, keepUnset: true };
  const before = new Set((yield* check(loadStack({ ...input, files: written }))).map(keyOf));
  const after = new Set((yield* check(loadStack({ ...input, files: corrected }))).map(keyOf));

  const effects = before.difference(after);
  return all.filter((problem) => !mayBeEffect(problem) || !effects.has(keyOf(problem)));
}
