// Joins the underlines of the rules, which come at once, with those of the background trial. Only the judge links them.
import type { Judgement } from '../../../problems/judgement';
import { distinctProblems } from '../../../rules/check/check';
import type { FileProblem } from '../../../stack/checks/file-problem';
import type { Analysis } from '../../../trials/analysis/analysis';
import { presentFileProblems } from '../../../trials/judge/present';
import type { TriedProblems } from '../../preview/model/problems';

/** Returns a key that stays the same while the user types above a problem, and under each name of its stack. */
export const fileProblemKey = ({ file, code, entry, host }: FileProblem): string =>
  JSON.stringify([file, code, entry, host]);

const isOpen = ({ outcome }: Judgement): boolean => outcome !== 'accepted';

/** Returns the problems that the rules find in one file. Those of its base file appear when that is open. */
export function listFileProblems({ stacks }: Analysis, file: string): FileProblem[] {
  const judgements = stacks.flatMap((stack) => stack.judgements).filter(isOpen);
  return distinctProblems(presentFileProblems(judgements)).filter((fileProblem) => fileProblem.file === file);
}

/**
 * Returns what to underline in one file. A problem in the file stands for its effects, because it has the precise range
 * and the fixes. `fileProblems` is undefined for a file that the rules haven't checked.
 */
export function joinProblems(fileProblems: readonly FileProblem[] | undefined, tried: Omit<TriedProblems, 'texts'>) {
  const ofRules = (fileProblems ?? []).filter((fileProblem) => !tried.accepted.includes(fileProblemKey(fileProblem)));
  const underlined = new Set(ofRules.filter(({ severity }) => severity !== 'note').map(fileProblemKey));

  const ofTrial = tried.problems.filter(({ kind, isWeighty, fileProblemKeys: causes }) =>
    fileProblems ? kind !== 'file' && !causes.some((key) => underlined.has(key)) : isWeighty,
  );
  return { ofRules, ofTrial };
}
