// Gives the problems of a plan their final levels, and joins the repeats of a mistake in the files.

import { say } from '../../formats/message';
import type { Problem } from '../../problems/problem';
import { clauseOfCause } from '../../rules/cause';
import type { MergedDiagnostic } from '../../rules/check/grouping';
import { groupDiagnostics } from '../../rules/check/grouping';
import { causeOf, levelOf } from '../../rules/codes';
import { unknownName } from '../../rules/names/unknown-name';
import type { FileProblem } from '../../stack/checks/diagnostic';
import { isFileProblem } from '../../stack/checks/diagnostic';
import type { JudgedPlan, Plan } from '../plan/plan';
import { hasChanges, planSucceeds } from '../plan/verdict';
import { isStartError } from './merge';

/** A note is shown only if `showsNotes` is true, because a whole project has too many for a plan. */
export function ratePlan(plan: JudgedPlan, showsNotes = false): JudgedPlan {
  const mistakes = plan.problems.filter(isFileProblem);
  const shown = mistakes.filter(({ severity }) => severity !== 'note');
  const notes = mistakes.filter(({ severity }) => severity === 'note' && showsNotes);
  const grouped = [
    ...groupDiagnostics(shown.filter(({ isMerged }) => !isMerged)),
    ...groupDiagnostics(shown.filter(({ isMerged }) => isMerged)),
    ...notes.map((note) => ({ ...note, repeats: [] })),
  ];

  const all = [
    ...plan.problems.filter((problem) => !isFileProblem(problem)),
    ...grouped.map((group) => rateMistake(group, plan)),
  ];
  return {
    ...plan,
    problems: all,
    silenced: plan.silenced?.map((problem) => (isFileProblem(problem) ? leaveFile(problem) : problem)),
  };
}

/** An error, or a warning whose cause does harm, is harm in the deployment that brings it in. */
function rateMistake(group: MergedDiagnostic, plan: JudgedPlan): Problem {
  const added = [group, ...group.repeats].filter(({ isOld }) => !isOld && hasChanges(plan));
  const isHarm = added.length > 0 && levelOf(group) !== undefined;

  return {
    ...leaveFile(group),
    ...weigh(group, plan),
    level: isHarm ? 'harm' : undefined,
    clause: isHarm ? clauseOfMistake(group) : undefined,
    services: [...new Set(added.flatMap(({ services }) => services))],
    isOld: added.length === 0,
  };
}

function clauseOfMistake(mistake: FileProblem): string {
  const cause = causeOf(mistake);
  return cause && mistake.severity !== 'error' ? clauseOfCause(cause) : 'the change brings in an error of check';
}

/** A plan crosses threads, and may be shown to people who can't read the files. So it has no edits. */
function leaveFile({
  kind,
  code,
  severity,
  stack,
  services,
  host,
  places,
  message,
  fixes,
  isMerged,
}: FileProblem): Problem {
  return { kind, code, severity, stack, services, host, places, message, fix: fixes[0]?.title, isMerged };
}

/** Turns uncertain errors, and errors that the trial disproves, into warnings with an explanation. */
function weigh(mistake: FileProblem, plan: Plan): Pick<Problem, 'severity' | 'message'> {
  const { code, severity, message } = mistake;
  if (code === unknownName.code && severity !== 'note') {
    const doubted = say(
      '{0} This may be no problem, because a standalone container or a DNS server may provide this host name.',
      [message],
    );
    return { severity: 'warning', message: doubted };
  }
  if (!isStartError(mistake)) return { severity, message };
  if (plan.isUntried) return { severity: 'warning', message };
  if (!planSucceeds(plan)) return { severity, message };

  const later = say('This problem doesn’t affect this deployment, but it can affect a later one: {0}', [message]);
  return { severity: 'warning', message: later };
}
