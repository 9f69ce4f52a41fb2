// The exceptions that make a problem milder than its cause says. The first one that applies decides.

import type { Message } from '../../formats/message';
import { say } from '../../formats/message';
import { containsWords } from '../../formats/word-search';
import type { SwarmProblem } from '../../observation/swarm-problem';
import type { Age, Excuse, Wording } from '../../problems/judgement';
import type { Level } from '../../problems/level';
import { breaks, isMilder } from '../../problems/level';
import type { Problem } from '../../problems/problem';
import { firstService } from '../../problems/problem';
import { causeOf } from '../../rules/codes';
import { brokenConnection } from '../../rules/connections/broken-connection';
import { dataLeftBehind } from '../../rules/data/data-left-behind';
import { doubtPlace, isDataProblem } from '../../rules/data/left-data';
import { movedData } from '../../rules/data/moved-data';
import { portNotServed } from '../../rules/ports/port-not-served';
import { siteFailed } from '../../rules/routes/site-failed';
import { nodeSettings } from '../../rules/unchecked/node-settings';
import { updateDeadlock } from '../../rules/updates/update-deadlock';
import { updateStuck } from '../../rules/updates/update-stuck';
import { isFileProblem } from '../../stack/checks/file-problem';
import { scopedName } from '../../stack/convert/namespace';
import type { TriedConnection } from '../connections/connection';
import { restsOnNodes } from '../copy/blame/data';
import { isBrokenConnection } from '../plan/connection-problem';
import type { Plan } from '../plan/plan';
import { listRemovedServices } from '../plan/removed-services';
import { changeOf, changesKey, triedConnections } from '../plan/verdict';
import type { Facts } from './facts';
import type { WaitedProblem } from './planned';
import { isPlanned } from './planned';
import { lacksProof } from './proof';

interface Case extends Facts {
  readonly age: Age;
}

interface Exception {
  readonly excuse: Excuse;
  readonly applies: (problem: Problem, facts: Case) => boolean | undefined;
  readonly reason: Message;
  /** The worst level that the problem keeps. */
  readonly lowersTo: Level | ((problem: Problem) => Level);
  readonly isListed?: false;
  /** Replaces the words that would claim more than the exception leaves. */
  readonly reword?: (problem: Problem) => Partial<Wording>;
}

const unlisted = { lowersTo: 'note', isListed: false } as const;

/** The strongest exception comes first. */
const exceptions: readonly Exception[] = [
  {
    excuse: 'silenced',
    applies: (problem, { silenced, isWait }) => silenced?.has(problem) && !(isWait && isResultOfDeployment(problem)),
    reason: say('A comment or "ignore" silences it.'),
    ...unlisted,
  },
  {
    excuse: 'in-base',
    applies: (_, { age, earlier }) => age === 'old' && earlier?.kind === 'base',
    reason: say('The base has it too.'),
    ...unlisted,
  },
  {
    excuse: 'note',
    applies: ({ kind, level }, { plan, earlier }) =>
      kind === 'file' && level === 'note' && plan && !earlier?.judgements,
    reason: say('A plan lists only the notes that a change brings into a stack.'),
    ...unlisted,
  },
  {
    excuse: 'in-swarm',
    applies: (_, { age }) => age === 'old',
    reason: say('The swarm has it already.'),
    lowersTo: 'note',
    reword: ({ kind, message }) =>
      kind === 'connection'
        ? { message: say('Already failing: {0}', [message]), clause: 'a connection fails already' }
        : { clause: 'the files have an older problem' },
  },
  {
    excuse: 'other-stack',
    applies: isFaultOfOtherStack,
    reason: say('It is the fault of another stack, and the connection didn’t work before either.'),
    lowersTo: 'note',
    reword: () => ({ clause: 'a connection of another stack fails' }),
  },
  {
    excuse: 'spare-port',
    applies: isSparePort,
    reason: say('The port has never answered, and the service has another one that does.'),
    lowersTo: 'warning',
  },
  {
    excuse: 'passed-in-plan',
    applies: hasPassedInPlan,
    reason: say('The plan has let it pass, because it isn’t new.'),
    // The user has asked about this site, so the report still names it.
    lowersTo: ({ code }) => (code === siteFailed.code ? 'warning' : 'note'),
  },
  {
    excuse: 'new-volume',
    applies: (problem, { newVolumes }) => isDataProblem(problem) && newVolumes?.has(problem.volume),
    reason: say('The volume came with the release that is taken back, and it stays on its node.'),
    lowersTo: 'note',
  },
  {
    excuse: 'guessed-owner',
    applies: ({ kind }, { earlier }) => kind === 'refusal' && earlier?.isRefusedByGuess,
    reason: say('It rests on a guess about which stack owns a network.'),
    ...unlisted,
  },
  {
    excuse: 'untried',
    applies: ({ kind }, { earlier }) =>
      (kind === 'doubt' || kind === 'limit') && (earlier?.isStillRefused || earlier?.isRefusedByGuess),
    reason: say('The whole change of its stack counts as not checked.'),
    ...unlisted,
  },
  {
    excuse: 'leftover',
    applies: namesLeftover,
    reason: say('The removed service goes on running, and still answers to this name.'),
    ...unlisted,
  },
  {
    excuse: 'assumed-nodes',
    applies: ({ code }, { earlier }) => code === nodeSettings.code && earlier?.hasInventedNodes,
    reason: say('The assumptions list what the nodes must offer.'),
    ...unlisted,
  },
  {
    excuse: 'settled',
    applies: (problem) => problem.kind === 'spec' && causeOf(problem)?.whileRunning === 'settled',
    reason: say('The running tasks show whether it does harm.'),
    ...unlisted,
  },
  {
    excuse: 'evidence',
    applies: (problem) => (problem as SwarmProblem).isEvidence,
    reason: say('Its effect is judged in its place.'),
    ...unlisted,
  },
  {
    excuse: 'elsewhere',
    applies: (problem: WaitedProblem, { isWait }) =>
      isWait && !breaks(problem) && !problem.serviceIDs && problem.kind !== 'spec',
    reason: say('It concerns the whole swarm, and breaks nothing.'),
    ...unlisted,
  },
  {
    excuse: 'one-node',
    applies: (problem, { isOneNode }) => isOneNode && problem.level === 'warning' && causeOf(problem)?.isAboutNodeData,
    reason: say('Nothing in the project suggests a second node.'),
    lowersTo: 'note',
  },
  {
    excuse: 'only-in-spec',
    applies: ({ kind }) => kind === 'spec',
    reason: say('The running tasks show whether it does harm.'),
    lowersTo: (problem) => (causeOf(problem)?.whileRunning === 'harms-requests' ? besideRunningTasks(problem) : 'note'),
  },
  {
    excuse: 'outlasted',
    applies: (problem, { isWait }) => isWait && problem.level === 'failure' && !decidesWait(problem),
    reason: say('The deployment didn’t fail because of it.'),
    lowersTo: besideRunningTasks,
  },
  {
    excuse: 'invented-nodes',
    applies: risksDataOnInventedNodes,
    reason: say('It depends on the nodes, which Swarmscope has invented.'),
    lowersTo: 'doubt',
    reword: doubtPlace,
  },
  {
    excuse: 'spare-node',
    applies: lacksSpareNode,
    reason: say('The updates of the base needed a spare node too.'),
    lowersTo: 'doubt',
    reword: (problem) => ({
      code: updateDeadlock.code,
      message: say(
        'With start-first, the update of {0} finishes only if another node has room for its new task. The invented swarm has none.',
        firstService(problem) ?? '',
      ),
      clause: 'the plan has a specific doubt',
      evidence: undefined,
    }),
  },
  {
    excuse: 'unusable-mount',
    applies: wasUnusable,
    reason: say('The server of the base refuses this mount, so it may have stored nothing there.'),
    lowersTo: 'doubt',
    reword: () => ({ clause: 'data may stay behind' }),
  },
  {
    excuse: 'unknown-age',
    applies: (_, { age }) => age === 'unknown',
    reason: say('The running services can’t show whether it is new.'),
    lowersTo: ({ level }) => (level === 'warning' ? 'note' : 'doubt'),
  },
  {
    excuse: 'simulated-swarm',
    applies: (problem, { isSimulated }) =>
      isSimulated && isFileProblem(problem) && problem.isAboutCluster && !causeOf(problem)?.clashesWithSwarm,
    reason: say('The file may be meant for another swarm than the simulated one.'),
    lowersTo: 'doubt',
  },
  {
    excuse: 'unsure',
    applies: (_, { isUnsure }) => isUnsure,
    reason: say('Swarmscope isn’t sure that you deploy this file.'),
    lowersTo: 'doubt',
  },
  {
    excuse: 'unproven',
    applies: lacksProof,
    reason: say('Nothing proves it before the real run.'),
    lowersTo: 'doubt',
  },
  {
    excuse: 'only-in-files',
    applies: (problem, { plan }) => problem.kind === 'file' && plan !== undefined && isSparedByTrial(problem, plan),
    reason: say('The files have this error, but the trial doesn’t fail for it.'),
    lowersTo: 'harm',
  },
];

/** An exception that would raise a problem's level, or keep it, doesn't apply. */
export function findException(problem: Problem, age: Age, facts: Facts) {
  const known = { ...facts, age };
  for (const { applies, lowersTo, ...exception } of exceptions) {
    const level = typeof lowersTo === 'string' ? lowersTo : lowersTo(problem);
    if ((exception.isListed === false || isMilder(level, problem.level)) && applies(problem, known))
      return { ...exception, level };
  }
  return undefined;
}

/** A stack answers for another stack's connection only if it breaks one that worked, or if it has to change for it. */
function isFaultOfOtherStack(problem: Problem, { plan }: Case): boolean {
  if (!isBrokenConnection(problem) || !plan?.stack || !plan.services) return false;

  const { service, fault, before } = problem.connection;
  const isOwn = (name = '') => changeOf(plan, name) !== undefined || name.startsWith(scopedName(plan.stack, ''));
  return before !== 'works' && !isOwn(service) && !isOwn(fault?.service);
}

/** Nothing shows that a visitor needs such a published port, unless it has worked or the change adds it. */
function isSparePort(problem: Problem, { plan }: Case): boolean {
  if (!isBrokenConnection(problem) || !plan) return false;

  const { kind, code, service, before } = problem.connection;
  const isWayIn = (other: TriedConnection) =>
    other.kind === 'port' && other.service === service && other.result === 'works';
  const isWanted = before === 'works' || (changeOf(plan, service) !== 'create' && changesKey(plan, service, ['ports']));
  return kind === 'port' && code === portNotServed.code && !isWanted && triedConnections(plan).some(isWayIn);
}

/** A copy can't show every fault that stops a task, so a change that brings in such a fault still fails. */
function isSparedByTrial(problem: Problem, plan: Plan): boolean {
  const name = firstService(problem) ?? '';
  const keys = causeOf(problem)?.stopsTasks?.keys;
  const isBroughtIn = keys && (changeOf(plan, name) === 'create' || changesKey(plan, name, keys));

  return plan.refusal === undefined && !(isBroughtIn && plan.rollouts.some(({ service }) => service === name));
}

/** The tasks decide a wait, and so does a site that its visitors or the wait's own requests have found down. */
function decidesWait({ code, endsWait, sites = [] }: WaitedProblem): boolean {
  const isOutage = code === brokenConnection.code && sites.some(({ isDown }) => isDown);
  return endsWait === true || code === siteFailed.code || isOutage;
}

/** Only a standing problem can be silenced: not a failure of this deployment, nor data that it has left behind. */
const isResultOfDeployment = (problem: WaitedProblem): boolean =>
  problem.code === dataLeftBehind.code || (decidesWait(problem) && !problem.wasFailing);

/** Tasks that begin to fail during a wait are news, whatever their files have long risked. */
function hasPassedInPlan(problem: WaitedProblem, { planned = [] }: Case): boolean {
  const passed = planned.filter(({ age, excuse }) => age === 'old' || excuse === 'new-volume');
  return (!problem.endsWait || problem.wasFailing === true) && isPlanned(problem, passed);
}

function besideRunningTasks(problem: Problem): Level {
  return problem.level === 'harm' || causeOf(problem)?.level === 'harm' ? 'harm' : 'warning';
}

function namesLeftover({ kind, host }: Problem, { plan, earlier }: Case): boolean {
  if (kind !== 'file' || host === undefined || !plan || earlier?.kind !== 'base') return false;

  const leftovers = listRemovedServices(plan).filter(({ isPruned }) => !isPruned);
  return leftovers.some(({ clients }) => clients.some((client) => client.host === host));
}

function risksDataOnInventedNodes(problem: Problem, { plan, earlier }: Case): boolean {
  if (!isDataProblem(problem) || !plan || !earlier?.hasInventedNodes) return false;

  // The real value of a variable may choose the same node as before.
  const { isCertain, move, services } = problem;
  const isStated = (constraint: string) => !earlier.exampleValues?.some((value) => containsWords(constraint, value));
  const stated = move && { from: move.from.filter(isStated), to: move.to.filter(isStated) };
  return restsOnNodes({ isCertain, move: stated, isPlacedAnew: changesKey(plan, services[0], placingKeys) });
}

const placingKeys = ['placement', 'replicas', 'mode'];

/** The rule only warns of such an update if the nodes are unknown, so the invented ones must not decide it. */
function lacksSpareNode(problem: Problem, { earlier }: Case): boolean {
  if (problem.code !== updateStuck.code || earlier?.kind !== 'base') return false;

  return earlier.kept.some(
    (old) => old.code === updateDeadlock.code && old.level === 'warning' && firstService(old) === firstService(problem),
  );
}

function wasUnusable(problem: Problem, { earlier }: Case): boolean {
  if (problem.kind !== 'data' || earlier?.kind !== 'base') return false;

  return earlier.gone.some(
    (old) => old.code === movedData.code && old.level === 'failure' && firstService(old) === firstService(problem),
  );
}
