// Joins the underlines of the rules, which come at once, with those of the background trial. Only the judge links them.
import type { Judgement } from '../../../problems/judgement';
import { distinctFindings } from '../../../rules/check/check';
import type { FileProblem } from '../../../stack/checks/diagnostic';
import type { Analysis } from '../../../trials/analysis/analysis';
import { presentMistakes } from '../../../trials/judge/present';
import type { TriedProblems } from '../../preview/model/problems';

/** Returns a key that stays the same while the user types above a mistake, and under each name of its stack. */
export const mistakeKey = ({ file, code, entry, host }: FileProblem): string =>
  JSON.stringify([file, code, entry, host]);

const isOpen = ({ outcome }: Judgement): boolean => outcome !== 'accepted';

/** Returns the mistakes that the rules find in one file. Those of its base file appear when that is open. */
export function listMistakes({ stacks }: Analysis, file: string): FileProblem[] {
  const judgements = stacks.flatMap((stack) => stack.judgements).filter(isOpen);
  return distinctFindings(presentMistakes(judgements)).filter((mistake) => mistake.file === file);
}

/**
 * Returns what to underline in one file. A mistake stands for its effects, because it has the precise range and the
 * fixes. `mistakes` is undefined for a file that the rules haven't checked.
 */
export function joinProblems(mistakes: readonly FileProblem[] | undefined, tried: Omit<TriedProblems, 'texts'>) {
  const ofRules = (mistakes ?? []).filter((mistake) => !tried.accepted.includes(mistakeKey(mistake)));
  const underlined = new Set(ofRules.filter(({ severity }) => severity !== 'note').map(mistakeKey));

  const ofTrial = tried.problems.filter(({ kind, isWeighty, mistakes: causes }) =>
    mistakes ? kind !== 'file' && !causes.some((key) => underlined.has(key)) : isWeighty,
  );
  return { ofRules, ofTrial };
}
