// The one answer to "would it work?", for the first line, the page and the dialog.

import type { Message } from '../../formats/message';
import { say } from '../../formats/message';
import { shortList } from '../../observation/swarm-problem';
import { stops, worstLevelFirst } from '../../problems/judgement';
import { clauseOf } from '../../problems/problem';
import { isDataProblem } from '../../rules/data/left-data';
import { emptiedValue } from '../../rules/variables/emptied-value';
import type { JudgedPlan } from '../plan/plan';
import {
  brokenConnectionsOf,
  doubtsAndLimits,
  fileProblemsOf,
  hasChanges,
  hasFailure,
  isPartial,
  isRefusedByChance,
  listedIn,
  planFails,
  triedConnections,
} from '../plan/verdict';
import { seconds } from './changes';
import type { Mood, ReportedProblem, Verdict } from './report';
import { isOldFault } from './report';

export interface PlanVerdict extends Verdict {
  /** The worst that happens, as a sentence for the editor. */
  readonly sentence: Message;
  /** True if the change does no harm, and the copy has shown all of it. Enter may then send it. */
  readonly isSafe: boolean;
}

/** `problems` are the plan's own, the worst first. The headline says "would work" only if nothing harms. */
export function verdictOf(plan: JudgedPlan, problems: readonly ReportedProblem[]): PlanVerdict {
  const unsafe = (mood: Mood, headline: string, sentence: Message) => ({ mood, headline, sentence, isSafe: false });

  if (plan.isUntried) {
    const sentence = say(
      'The deployment is not checked: a value is missing, and Docker refuses the example value that Swarmscope used in its place.',
    );
    const headline = 'the deployment isn’t checked, because Docker refuses an example value';
    const stopping = problems.find(isStopping);
    return unsafe('warn', stopping?.clause ? `${headline}, and ${stopping.clause}` : headline, sentence);
  }

  if (isRefusedByChance(plan)) {
    const sentence = say(
      'The engine may refuse the deployment, depending on the order in which Docker updates the services.',
    );
    return unsafe('bad', 'the deployment would be refused or not, by chance', sentence);
  }

  if (plan.refusal !== undefined) {
    const sentence = plan.stack
      ? say('The engine would refuse the deployment.')
      : say('The engine would refuse the change.');
    return unsafe('bad', 'the deployment would be refused', sentence);
  }

  const [worst] = problems;
  if (hasFailure(plan) && worst?.rank !== 'quorum') {
    const sentence = plan.stack ? say('The deployment would fail.') : say('The change would fail.');
    const { mood, headline } = failureVerdict([plan], problems);
    return unsafe(mood, headline, sentence);
  }

  const headline = successHeadline(plan);
  const isSafe = !isPartial(plan) && problems.every(({ rank }) => isOldFault(rank));
  if (worst) return { mood: worst.mood, headline, sentence: problemSentence(worst, problems, plan), isSafe };
  if (!isSafe)
    return unsafe('warn', headline, say('The simulated copy of the swarm can’t show all effects of this change.'));

  return { mood: 'good', headline, sentence: successSentence(plan), isSafe };
}

export const isStopping = ({ gate, rank, level }: ReportedProblem): boolean =>
  rank === 'refusal' ? level === 'failure' : gate?.isAccepted === false;

/** Words the failures of plans. The headline says "would fail" only if that gives the exit status 1. */
export function failureVerdict(plans: readonly JudgedPlan[], problems: readonly ReportedProblem[]): Verdict {
  if (plans.some(planFails)) return { mood: 'bad', headline: 'the deployment would fail' };

  const excused = 'you have accepted or silenced each failure';
  const stopping = problems.find(isStopping);
  return stopping
    ? { mood: 'bad', headline: `${excused}, but ${clauseOf(stopping)}` }
    : { mood: 'warn', headline: excused };
}

function successHeadline(plan: JudgedPlan): string {
  const drawbacks = drawbacksOf(plan);
  const works = drawbacks.length > 0 ? 'the tasks would start' : 'the deployment would work';
  const hasOpenConnection = triedConnections(plan).some(
    ({ result, isPartial }) => result === 'not checked' || isPartial,
  );

  const clauses = [hasChanges(plan) ? works : 'the deployment would change nothing'];
  if (doubtsAndLimits(plan).length > 0 || plan.assumed?.length || hasOpenConnection)
    clauses.push('as far as it was checked');
  if (drawbacks.length > 0) clauses.push(`but ${drawbacks.join(' and ')}`);
  return clauses.join(', ');
}

function drawbacksOf(plan: JudgedPlan): string[] {
  const counted: readonly (readonly [entries: readonly object[], one: string, several: string])[] = [
    [brokenConnectionsOf(plan, true), 'a connection would fail', '# connections would fail'],
    [brokenConnectionsOf(plan, false), 'a connection fails already', '# connections fail already'],
    [fileProblemsOf(plan, 'error'), 'the files have an error', 'the files have # errors'],
  ];
  const drawbacks = counted
    .filter(([entries]) => entries.length > 0)
    .map(([{ length }, one, several]) => (length === 1 ? one : several.replace('#', String(length))));

  // An error of check that the plan shows as a warning is a drawback only if it stops the deployment.
  const named = new Set(counted.flatMap(([entries]) => entries));
  for (const judgement of worstLevelFirst(listedIn(plan))) {
    const { problem, level } = judgement;
    const isHarm = level === 'harm' && problem.kind !== 'file';
    if ((stops(judgement) || isHarm) && !named.has(problem)) drawbacks.push(clauseOf(problem));
  }
  return [...new Set(drawbacks)];
}

function problemSentence(worst: ReportedProblem, problems: readonly ReportedProblem[], plan: JudgedPlan): Message {
  switch (worst.rank) {
    case 'data':
      return listedIn(plan).some(({ problem, level }) => level && isDataProblem(problem) && problem.isCertain)
        ? say('The tasks would start, but their existing data stays behind in the old storage.')
        : say('The tasks would start, but their existing data may stay behind in the old storage.');
    case 'outage': {
      const down = problems.filter(({ rank }) => rank === 'outage').flatMap(({ services }) => services);
      return say('{0} would stay down.', shortList(down));
    }
    case 'value':
      return worst.code === emptiedValue.code
        ? say('Unset variables would replace values of the running services with empty strings.')
        : say('Some variables aren’t set, so their defaults would overwrite values that the running services use now.');
    case 'connection': {
      const { length } = brokenConnectionsOf(plan, true);
      return length === 1
        ? say('The tasks would start, but a connection would fail.')
        : say('The tasks would start, but {0} connections would fail.', length);
    }
    case 'error':
      return say('The tasks would run, but the files have errors.');
    case 'old-connection':
      return say('The tasks would run, but not all connections work.');
    default:
      return say('{0}', worst.message);
  }
}

function successSentence(plan: JudgedPlan): Message {
  if (plan.stack && !hasChanges(plan)) return say('Nothing would change.');
  if (plan.rollouts.length === 0) return say('No task would be replaced.');

  return say('All services would be ready after {0}.', seconds(plan.settledAt ?? 0));
}
