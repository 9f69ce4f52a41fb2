// The exceptions that make a problem milder than its cause says. The first one that applies decides.

import type { Message } from '../../formats/message';
import { say } from '../../formats/message';
import { containsWords } from '../../formats/word-search';
import type { Age, Excuse, Level } from '../../problems/judgement';
import { positionOfLevel } from '../../problems/judgement';
import type { Problem } from '../../problems/problem';
import { firstService } from '../../problems/problem';
import { isDataProblem } from '../../rules/data/left-data';
import { movedData } from '../../rules/data/moved-data';
import { nodeSettings } from '../../rules/unchecked/node-settings';
import { updateDeadlock } from '../../rules/updates/update-deadlock';
import { updateStuck } from '../../rules/updates/update-stuck';
import { restsOnNodes } from '../copy/blame/data';
import { listRemovedServices } from '../plan/removed-services';
import { changesKey } from '../plan/verdict';
import type { Facts } from './facts';

/** `level` is the usual one of the problem. */
interface Case extends Facts {
  readonly age: Age;
  readonly level: Level | undefined;
}

interface Exception {
  readonly excuse: Excuse;
  readonly applies: (problem: Problem, facts: Case) => boolean | undefined;
  readonly reason: Message;
  /** The worst level that the problem keeps. Without one, no gate stops it. */
  readonly lowersTo?: Level;
  readonly isListed?: false;
}

/** The strongest exception comes first. */
const exceptions: readonly Exception[] = [
  {
    excuse: 'silenced',
    applies: (problem, { silenced }) => silenced?.has(problem),
    reason: say('A comment or "ignore" silences it.'),
    isListed: false,
  },
  {
    excuse: 'in-base',
    applies: (_, { age, earlier }) => age === 'old' && earlier?.kind === 'base',
    reason: say('The base has it too.'),
    isListed: false,
  },
  {
    excuse: 'note',
    applies: ({ kind, severity }, { plan, earlier }) =>
      kind === 'file' && severity === 'note' && plan && (earlier?.kind !== 'base' || earlier.lacksStack),
    reason: say('A plan lists only the notes that a change brings into a stack.'),
    isListed: false,
  },
  {
    excuse: 'in-swarm',
    applies: (_, { age }) => age === 'old',
    reason: say('The swarm has it already.'),
  },
  {
    excuse: 'guessed-owner',
    applies: ({ kind }, { earlier }) => kind === 'refusal' && earlier?.isRefusedByGuess,
    reason: say('It rests on a guess about which stack owns a network.'),
    isListed: false,
  },
  {
    excuse: 'untried',
    applies: ({ kind }, { earlier }) =>
      (kind === 'doubt' || kind === 'limit') && (earlier?.isStillRefused || earlier?.isRefusedByGuess),
    reason: say('The whole change of its stack counts as not checked.'),
    isListed: false,
  },
  {
    excuse: 'leftover',
    applies: namesLeftover,
    reason: say('The removed service goes on running, and still answers to this name.'),
    isListed: false,
  },
  {
    excuse: 'assumed-nodes',
    applies: ({ code }, { earlier }) => code === nodeSettings.code && earlier?.hasInventedNodes,
    reason: say('The assumptions list what the nodes must offer.'),
    isListed: false,
  },
  {
    excuse: 'invented-nodes',
    applies: risksDataOnInventedNodes,
    reason: say('It depends on the nodes, which Swarmscope has invented.'),
    lowersTo: 'doubt',
  },
  {
    excuse: 'spare-node',
    applies: lacksSpareNode,
    reason: say('The updates of the base needed a spare node too.'),
    lowersTo: 'doubt',
  },
  {
    excuse: 'unusable-mount',
    applies: wasUnusable,
    reason: say('The server of the base refuses this mount, so it may have stored nothing there.'),
    lowersTo: 'doubt',
  },
  {
    excuse: 'unknown-age',
    applies: (_, { age }) => age === 'unknown',
    reason: say('The running services can’t show whether it is new.'),
    lowersTo: 'doubt',
  },
  {
    excuse: 'unsure',
    applies: (_, { isUnsure }) => isUnsure,
    reason: say('Swarmscope isn’t sure that you deploy this file.'),
    lowersTo: 'doubt',
  },
  {
    excuse: 'only-in-files',
    applies: ({ kind }, { plan }) => kind === 'file' && plan !== undefined,
    reason: say('The files have this error, but the trial doesn’t fail for it.'),
    lowersTo: 'harm',
  },
];

/** An exception that would raise a problem's level, or keep it, doesn't apply. */
export function findException(problem: Problem, facts: Case): Exception | undefined {
  const isMilder = (level: Level | undefined) => !level || positionOfLevel(level) > positionOfLevel(facts.level);
  return exceptions.find(({ applies, lowersTo }) => isMilder(lowersTo) && applies(problem, facts));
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
    (old) =>
      old.code === updateDeadlock.code && old.severity === 'warning' && firstService(old) === firstService(problem),
  );
}

function wasUnusable(problem: Problem, { earlier }: Case): boolean {
  if (problem.kind !== 'data' || earlier?.kind !== 'base') return false;

  return earlier.gone.some(
    (old) => old.code === movedData.code && old.severity === 'error' && firstService(old) === firstService(problem),
  );
}
