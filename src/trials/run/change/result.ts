// Builds the result of a change from what the trial saw.

import type { Node, Task } from '../../../api';
import type { Message } from '../../../formats/message';
import { english, formatMessage, say } from '../../../formats/message';
import { shortList } from '../../../observation/finding';
import { byID } from '../../../observation/observation';
import { quorumOf } from '../../../observation/quorum';
import type { StoredService } from '../../../simulation/swarm/objects';
import { sameSpec } from '../../../simulation/swarm/orchestrator/spec-equality';
import type { ClusterView } from '../../../stack/checks';
import { assumedImages } from '../../complete/fitting/assumed-images';
import type { TrialCluster } from '../../copy/trial-cluster';
import type { WaitingTask } from '../../copy/waiting-tasks';
import { withoutQuotedValues } from '../../plan/credentials';
import { dataLeftBehind } from '../../plan/data/left-data';
import { imageOf } from '../../plan/deployment';
import type { Doubt } from '../../plan/doubts';
import { doubtsOf, uncopiedDoubts } from '../../plan/doubts';
import type { ChangeContext, Evidence, TrialService } from '../../plan/evidence';
import { nodesFor } from '../../plan/evidence';
import type { Guess } from '../../plan/guesses';
import { findNewGuess } from '../../plan/guesses';
import type { KnownNames, LostName } from '../../plan/names';
import { lostNameDoubts } from '../../plan/names';
import { adviseOnOutages } from '../../plan/outage-advice';
import type { Failure, Outcome } from '../../plan/outcome';
import type { Plan, PlannedRollout } from '../../plan/plan';
import type { TriedPart } from '../../plan/services';
import { servicePlans } from '../../plan/services';
import type { Warning } from '../../plan/warnings';
import { warningsOf } from '../../plan/warnings';
import { noteEarlierFault } from './earlier-fault';
import type { TrialEnd } from './end';
import type { Baseline } from './touched';
import { triedServices } from './tried-services';

/** What a trial saw, in all parts of its change. */
export interface Course extends Outcome, Pick<TrialEnd, 'undecided' | 'budget'> {
  readonly trial: TrialCluster;
  readonly old: Baseline;
  /** The copy's services right after the change, before any rollback, by name. */
  readonly written: ReadonlyMap<string, StoredService>;
  readonly oldNames: KnownNames;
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
  readonly services: readonly TrialService[];
  readonly failures: readonly Failure[];
  /** The further assumptions with which another trial would get past the failures. */
  readonly guesses: readonly Guess[];
}

export const wordsFor =
  ({ translations }: Pick<ChangeContext, 'translations'>) =>
  (message: Message): string =>
    formatMessage(message, (text, ...values) => english({ text: translations?.[text] ?? text, values }));

export function resultOf(course: Course, given: ChangeContext, part: TriedPart): TriedChange {
  const { nodes, written, evidence } = course;
  const { judged, refusal, objects } = part;
  const context = nodes ? { ...given, cluster: { ...given.cluster, nodes } } : given;
  const words = wordsFor(context);
  const isOwn = ({ service }: { readonly service: string }) => judged.has(service);

  const rollouts = course.rollouts.filter(isOwn);
  const failures = course.failures.filter(isOwn);
  const guesses = context.guesses?.filter(isOwn) ?? [];
  const lostNames = course.lostNames.filter(({ from }) => part.reachable.has(from));
  const originals = context.cluster?.services?.filter(({ Spec }) => judged.has(Spec.Name)) ?? [];
  const services = triedServices(course, context, part, originals, rollouts);

  const removed = originals.filter(({ Spec }) => !written.has(Spec.Name));
  const data = [...dataLeftBehind(context, services, removed)].map((entry) => ({
    ...entry,
    message: words(entry.message),
    summary: words(entry.summary),
    fix: entry.fix && words(entry.fix),
  }));

  const warnings: Warning[] = [
    ...guesses.flatMap(({ warning }) => (warning ? { code: 'guess' as const, message: warning } : [])),
    ...warningsOf(context, services),
    ...adviseOnOutages(context, services, written, part.connections.compared?.connections),
    ...course.warnings.filter(isOwn).map(({ code, message }) => ({ code, message })),
  ];

  const unknown = undescribedImages(context, services);
  const breaksConnection = part.connections.brokenConnections?.some(({ isNew }) => isNew);
  const doubts = [
    ...guesses.flatMap(({ doubt }) => doubt ?? []),
    ...course.outside.filter((name) => part.reachable.has(name)).map(outsideDoubt),
    ...budgetDoubts(course, judged),
    ...uncopiedDoubts(context.uncopied ?? []),
    ...doubtsOf(context, services, evidence, unknown),
    ...(breaksConnection ? [] : lostNameDoubts(course.trial, course.oldNames, lostNames)),
    ...digestDoubts(context, services),
  ];

  const keepsTasks = (name: string) =>
    sameSpec(course.old.services.get(name)?.Spec.TaskTemplate, written.get(name)?.Spec.TaskTemplate);
  const works = failures.length === 0 && !context.signal?.aborted;
  const healthCheckTime = Math.max(0, ...rollouts.map(({ delays }) => delays?.allHealthChecks ?? 0));
  const plan: Plan = {
    stack: context.stack ?? '',
    ...(refusal !== undefined && { refusal }),
    leftData: data.filter(({ level }) => level !== 'note'),
    unusedData: data.filter(({ level }) => level === 'note'),
    failures: failures.map(({ service, code, message, evidence, fix }) => ({
      service,
      code,
      message: words(message),
      evidence: [...evidence, ...(keepsTasks(service) ? noteEarlierFault(service, given.cluster) : [])].map(words),
      fix: fix ? words(fix) : '',
    })),
    warnings: warnings.map(({ code, message, services, fix }) => ({
      code,
      message: words(message),
      services,
      fix: fix && words(fix),
    })),
    objects,
    services: servicePlans(part, services, words),
    rollouts,
    pending: course.pending.filter(isOwn),
    lostNames,
    ...part.connections,
    ...(nodes && managerChanges(given.cluster ?? {}, nodes)),
    ...(works && { settledAt: (course.settledAt ?? readyTime(rollouts)) + healthCheckTime }),
    ...doubtLists(doubts.map((doubt) => ({ ...doubt, message: words(doubt.message) }))),
    assumedImages: unknown,
  };

  const specs = [...originals, ...services.map(({ wanted }) => wanted)];
  return {
    plan: context.showValues ? plan : withoutQuotedValues(plan, context, specs, course.trial),
    services,
    failures,
    guesses: furtherGuesses(course, context, services, failures),
  };
}

/** Returns a plan's two lists of doubts, with the specific doubts first. */
export function doubtLists(doubts: readonly Doubt<string>[]): Pick<Plan, 'doubts' | 'notChecked'> {
  const notChecked = doubts.toSorted((a, b) => Number(a.kind === 'standing') - Number(b.kind === 'standing'));
  return { doubts: notChecked.map(({ message }) => message), notChecked };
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

const outsideDoubt = (service: string): Doubt => ({
  kind: 'specific',
  code: 'uncopied',
  services: [service],
  message: say('Swarmscope doesn’t know what happens to {0}, whose tasks don’t run in the simulated copy.', service),
});

function budgetDoubts({ undecided, budget }: Course, judged: ReadonlySet<string>): Doubt[] {
  const services = [...undecided].filter((name) => judged.has(name));
  if (services.length === 0) return [];

  const message = say(
    'Swarmscope doesn’t know what happens to {0}, because the simulation reached its limit of {1} events first.',
    shortList(services),
    budget,
  );
  return [{ kind: 'specific', code: 'event-limit', services, message }];
}

/** A running image without a digest may exist only on the nodes that have run it. */
function digestDoubts({ cluster, state, registry }: ChangeContext, services: readonly TrialService[]): Doubt[] {
  const doubted = services.filter(({ starts, before, after, wanted }) => {
    const image = imageOf(after.Spec.TaskTemplate);
    if (state || !starts || image.includes('@') || registry?.has(image)) return false;
    if (!cluster?.tasks || image !== imageOf(before?.Spec.TaskTemplate)) return false;

    const ran = cluster.tasks.filter(
      ({ Spec, Status }) => imageOf(Spec) === image && Status.ContainerStatus?.ContainerID,
    );
    return nodesFor(wanted, cluster).some(({ ID }) => !ran.some(({ NodeID }) => NodeID === ID));
  });
  if (doubted.length === 0) return [];

  const message = say(
    'Swarmscope doesn’t know whether each node can pull the image {0}, which has no digest.',
    shortList(doubted.map(({ image }) => image)),
  );
  return [{ kind: 'standing', code: 'no-digest', services: doubted.map(({ name }) => name), message }];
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
