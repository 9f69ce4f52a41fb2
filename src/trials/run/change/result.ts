// Builds the result of a change from what the trial saw.

import type { Node, Task } from '../../../api';
import { byID } from '../../../observation/observation';
import { quorumOf } from '../../../observation/quorum';
import type { PlannedRollout } from '../../../observation/rollout';
import type { Problem } from '../../../problems/problem';
import type { ChangeFacts } from '../../../rules/on-copy';
import type { StoredService } from '../../../simulation/swarm/objects';
import { sameSpec } from '../../../simulation/swarm/orchestrator/spec-equality';
import type { Evidence, TrialService } from '../../../stack/change/changed-service';
import type { ClusterView } from '../../../stack/checks';
import { assumedImages } from '../../complete/fitting/assumed-images';
import { isNewlyBroken } from '../../connections/words';
import { hasUnclearExits } from '../../copy/failures';
import type { Guess } from '../../copy/guess';
import type { TrialCluster } from '../../copy/trial-cluster';
import type { WaitingTask } from '../../copy/waiting-tasks';
import type { ChangeContext } from '../../plan/context';
import { wordsFor } from '../../plan/context';
import { withoutQuotedValues } from '../../plan/credentials';
import { findNewGuess } from '../../plan/guesses';
import type { LostName } from '../../plan/names';
import type { Failure, Outcome } from '../../plan/outcome';
import { failureOf } from '../../plan/outcome';
import type { Plan } from '../../plan/plan';
import type { TriedPart } from '../../plan/services';
import { servicePlans } from '../../plan/services';
import { noteEarlierFault } from './earlier-fault';
import type { TrialEnd } from './end';
import type { Baseline } from './touched';
import { triedServices } from './tried-services';

/** What a trial saw, in all parts of its change. */
export interface Course extends Outcome, Pick<TrialEnd, 'undecided'> {
  readonly trial: TrialCluster;
  readonly old: Baseline;
  /** The copy's services right after the change, before any rollback, by name. */
  readonly written: ReadonlyMap<string, StoredService>;
  readonly lostNames: readonly LostName[];
  readonly pending: readonly WaitingTask[];
  readonly rollouts: readonly PlannedRollout[];
  /** The time at which the services settled, if the trial has watched a single part from its start. */
  readonly settledAt: number | undefined;
  /** The nodes afterwards, if the change can affect them. */
  readonly nodes: readonly Node[] | undefined;
  /** The services that run in the original, but not in the copy. */
  readonly outside: readonly string[];
  /** The original's running tasks, by their service's ID. */
  readonly runningTasks: ReadonlyMap<string | undefined, readonly Task[]>;
  readonly evidence: Evidence;
}

export interface TriedChange {
  readonly plan: Plan;
  /** What the rules need besides the plan. */
  readonly facts: ChangeFacts;
  /** What the copy's own diagnosis says about its services, and the doubts about the trial's assumptions. */
  readonly seen: readonly Problem[];
  /** The further assumptions with which another trial would get past the failures. */
  readonly guesses: readonly Guess[];
}

export function resultOf(course: Course, given: ChangeContext, part: TriedPart): TriedChange {
  const { nodes, written, evidence, undecided } = course;
  const { judged, refusal, objects, connections: compared } = part;
  const context = nodes ? { ...given, cluster: { ...given.cluster, nodes } } : given;
  const { cluster } = context;
  const isOwn = ({ service }: { readonly service: string }) => judged.has(service);

  const rollouts = course.rollouts.filter(isOwn);
  const failures = course.failures.filter(isOwn);
  const guesses = context.guesses?.filter(isOwn) ?? [];
  const lostNames = course.lostNames.filter(({ from }) => part.reachable.has(from));
  const originals = cluster?.services?.filter(({ Spec }) => judged.has(Spec.Name)) ?? [];
  const services = triedServices(course, context, part, originals, rollouts);

  const works = failures.length === 0 && !context.signal?.aborted;
  const healthCheckTime = Math.max(0, ...rollouts.map(({ delays }) => delays?.allHealthChecks ?? 0));
  const plan: Plan = {
    stack: context.stack ?? '',
    ...(refusal !== undefined && { refusal }),
    objects,
    services: servicePlans(part, services, wordsFor(context)),
    rollouts,
    pending: course.pending.filter(isOwn),
    compared,
    ...(nodes && managerChanges(given.cluster ?? {}, nodes)),
    ...(works && { settledAt: (course.settledAt ?? readyTime(rollouts)) + healthCheckTime }),
    assumedImages: undescribedImages(context, services),
  };

  const connections = compared?.connections ?? [];
  const facts: ChangeFacts = {
    ...context,
    isTried: true,
    services,
    removed: originals.filter(({ Spec }) => !written.has(Spec.Name)),
    edits: plan.services,
    written,
    routed: new Set(connections.flatMap(({ kind, leadsTo = [] }) => (kind === 'reference' ? [] : leadsTo))),
    evidence,
    hasUnclearExits: cluster && ((name) => hasUnclearExits(name, cluster)),
    undescribedImages: plan.assumedImages,
    lostNames: connections.some(isNewlyBroken) ? [] : lostNames,
    outside: course.outside.filter((name) => part.reachable.has(name)),
    undecided: {
      spinning: undecided.spinning.filter((name) => judged.has(name)),
      waiting: undecided.waiting.filter((name) => judged.has(name)),
      unsettled: undecided.unsettled.filter((name) => judged.has(name)),
      budget: undecided.budget,
    },
    guessed: guesses.flatMap(({ warning }) => warning ?? []),
  };

  const failed = failures.map((failure) => taskProblem(failure, course, given));
  const specs = [...originals, ...services.map(({ wanted }) => wanted)];
  const shown = context.showValues
    ? { plan, failures: failed }
    : withoutQuotedValues(plan, failed, context, specs, course.trial);
  const remarks = course.warnings
    .filter(isOwn)
    .map(({ code, message }): Problem => ({ kind: 'effect', code, level: 'note', message }));

  return {
    plan: shown.plan,
    facts,
    seen: [...shown.failures, ...guesses.flatMap(({ doubt }) => doubt ?? []), ...remarks],
    guesses: furtherGuesses(course, context, services, failures),
  };
}

function taskProblem(
  { service, code, message, evidence, fix, symptom }: Failure,
  course: Course,
  { cluster }: ChangeContext,
): Problem {
  const taskSpecIn = (services: Course['written']) => services.get(service)?.Spec.TaskTemplate;
  const keepsTasks = sameSpec(taskSpecIn(course.old.services), taskSpecIn(course.written));
  const history = keepsTasks ? noteEarlierFault(service, cluster) : [];

  return { ...failureOf(service, code, message), evidence: [...evidence, ...history], fix, symptom };
}

function furtherGuesses(
  { trial, evidence }: Course,
  context: ChangeContext,
  services: readonly TrialService[],
  failures: readonly Failure[],
): Guess[] {
  // An exact copy needs no assumptions, because its original runs in the same simulation.
  if (trial.isExact) return [];

  return failures.flatMap(({ service, end }) => {
    const tried = services.find(({ name }) => name === service);
    if (!tried || !end) return [];

    return findNewGuess(trial, tried, end, context, evidence) ?? [];
  });
}

/** Returns the files' images that have no description. On a given swarm, only those of new tasks count. */
function undescribedImages({ loaded, images, cluster }: ChangeContext, services: readonly TrialService[]): string[] {
  if (!loaded) return [];

  const started = new Set(services.filter(({ starts }) => starts).map(({ image }) => image));
  return assumedImages(loaded.config, images).filter((image) => !cluster || started.has(image));
}

function managerChanges(
  { nodes = [], manager }: ClusterView,
  now: readonly Node[],
): Pick<Plan, 'quorum' | 'losesManager'> {
  const before = quorumOf(nodes);
  const after = quorumOf(now);
  return {
    ...(before.managers !== after.managers && { quorum: { before, after } }),
    losesManager: manager && !byID(now, manager.nodeID)?.ManagerStatus,
  };
}

/** Returns the time at which the last update ended, or the last slot got its work going. Later runs don't count. */
function readyTime(rollouts: readonly PlannedRollout[]): number {
  let time = 0;
  for (const { tasks, updates } of rollouts) {
    time = Math.max(time, updates.at(-1)?.at ?? 0);

    const completed = new Set<number | string>();
    for (const { slot, states } of tasks) {
      const last = states.at(-1);
      if (!last || completed.has(slot)) continue;
      time = Math.max(time, last.at);
      if (last.state === 'complete') completed.add(slot);
    }
  }
  return time;
}
