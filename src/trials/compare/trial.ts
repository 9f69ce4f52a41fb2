// Plans the stacks that a change affects, on a copy that runs the base.

import { say } from '../../formats/message';
import { beforeDeploy } from '../../stack/deploy/read';
import { findObjectsOfCircles, listSharedObjects } from '../../stack/project/together';
import type { AnalysedStack, CompletedStack } from '../analysis/analysis';
import type { Completion, RequestWithTrial } from '../analysis/complete';
import { completeRound, findNear } from '../analysis/complete';
import type { ReadStack } from '../analysis/read-stacks';
import type { Round } from '../analysis/rounds';
import { joinRounds, tryCompleted } from '../analysis/trial';
import { distinctAssumptions } from '../complete/fitting/assumption';
import { hasMissingInputs } from '../complete/fitting/complete-stack';
import { ordinaryTraefik } from '../complete/repository/ordinary-traefik';
import { oversizedMounts } from '../copy/mounted-files';
import type { Plan } from '../plan/plan';
import { assumptionsOf, planOf } from '../plan/verdict';
import type { Gap } from './account';
import { compareWithBaseSide } from './base-side';
import { describeInputs, followMovedCopies, renameVersionedObjects, retagRebuiltImages } from './changes';
import { findNewNeeds } from './needs';
import { findUnlistedProxies } from './proxy-edits';
import type { Sides } from './sides';
import { findEarlierRound, findPredecessors } from './sides';
import type { TriedInputs } from './stack-accounts';

interface Change {
  readonly sides: Sides;
  readonly checked: readonly AnalysedStack[];
  readonly now: RequestWithTrial;
  readonly past: RequestWithTrial;
}

export async function tryChangedStacks(rounds: readonly Round[], change: Change) {
  const parts = [];
  for (const round of rounds) parts.push(await tryRound(round, change));

  return {
    ...joinRounds(parts, change.now),
    assumptions: distinctAssumptions(parts.flatMap(({ assumptions }) => assumptions)),
    tried: new Map(parts.flatMap(({ inputs }) => inputs)),
  };
}

async function tryRound(round: Round, change: Change) {
  const { sides, checked, now, past } = change;
  const { oldRound, before, after } = await completeSides(round, change);

  const changed = await findChanged(before, after, change);
  const hasNews = (read: ReadStack) =>
    checked.some(
      ({ opened, earlier }) => opened === read.opened && earlier?.added.some(({ level }) => level !== 'note'),
    );
  const affected = new Set(round.stacks.filter((read) => changed.has(read.stack) || hasNews(read)).map(nameOf));
  const focus = (whole: Round): Round => ({
    ...whole,
    stacks: whole.stacks.filter(({ stack }) => affected.has(stack)),
    neighbours: [...whole.stacks.filter(({ stack }) => !affected.has(stack)), ...whole.neighbours],
  });
  const touched = new Set([...affected, ...changed]);
  const near = new Set([...(await findNear(before, touched, past)), ...(await findNear(after, touched, now))]);
  const narrow = (whole: Completion): Completion => ({
    ...whole,
    stacks: whole.stacks
      .filter(({ stack }) => affected.has(stack) || (near.has(stack) && affected.size > 0))
      .map((stack) => ({ ...stack, isNeighbour: !affected.has(stack.stack) })),
  });

  const old = await tryCompleted(focus(oldRound), narrow(before), past);

  const records = after.stacks.flatMap(({ imageRecords = [] }) => imageRecords);
  const running: CompletedStack[] = [];
  for (const former of old.completed.filter((stack) => changed.has(stack.stack) && isDeployable(stack))) {
    const later = after.stacks.find(({ stack }) => stack === former.stack);
    const followed = followMovedCopies(former, later, { before: past.trial.disk, after: now.trial.disk });
    running.push(await renameVersionedObjects(retagRebuiltImages(followed, records), later));
  }

  const proxyNetworks = ordinaryTraefik(before.stacks.filter(isDeployable), { absent: new Set() })?.networks;
  const renamed = new Map(round.stacks.map(({ stack, opened }) => [stack, sides.renamed.get(opened)?.stack]));
  const earlier = { stacks: running, changed, renamed, proxyNetworks, disk: past.trial.disk };
  const trial = { ...now.trial, earlier, isPresumedWorking: true };
  const tried = await tryCompleted(focus(round), narrow(after), { ...now, trial }, (side, { stack }) => {
    const former = old.stacks.find((other) => other.stack === stack);
    const base = compareWithBaseSide(former, side);
    const isRefusedByGuess = !base.isStillRefused && doubtOwnerOfNetwork(side.plan, before.stacks) !== undefined;

    const forms = [...before.stacks, ...after.stacks].filter((form) => form.stack === stack);
    const exampleValues = forms.flatMap(({ examples, env }) => examples.variables.flatMap((name) => env[name] || []));
    return { ...base, isRefusedByGuess, hasInventedNodes: !now.cluster, exampleValues };
  });

  const inputs = round.stacks.map(({ opened, stack: name }) => {
    const isOwn = ({ stack }: { readonly stack: string }) => stack === name;
    const forms = [...after.stacks, ...before.stacks].filter(isOwn);
    const own = tried.stacks.find(isOwn);
    const doubt = own?.earlier?.isRefusedByGuess ? own.plan && doubtOwnerOfNetwork(own.plan, before.stacks) : undefined;
    const found: TriedInputs = {
      isAffected: affected.has(name),
      gap: doubt ?? findGap(old.stacks.find(isOwn)?.plan, own && planOf(own)),
      oversized: now.trial.disk && forms.flatMap(({ loaded }) => oversizedMounts(loaded.config, now.trial.disk)),
      unlistedProxies: findUnlistedProxies(own?.plan, forms),
      forms: forms.map(({ loaded }) => loaded),
      dockerfiles: forms.flatMap(({ imageRecords = [] }) =>
        imageRecords.flatMap(({ dockerfile }) => dockerfile?.path ?? []),
      ),
    };
    return [opened, found] as const;
  });

  const listAssumed = (stacks: readonly AnalysedStack[]) => assumptionsOf(stacks.flatMap(({ plan }) => plan ?? []));
  const written = [...oldRound.stacks, ...oldRound.neighbours].map(({ stack, written }) => ({
    stack,
    loaded: written,
  }));
  const assumptions = findNewNeeds({
    before: [...written, ...before.stacks],
    changed: after.stacks.filter(({ stack }) => affected.has(stack) && changed.has(stack)),
    assumedBefore: [...listAssumed(old.stacks), ...before.stacks.flatMap((stack) => stack.assumptions)],
    assumedAfter: listAssumed(tried.stacks),
    hasInventedNodes: !now.cluster,
    isOneNode: round.stacks.some(({ opened }) => opened.project?.isOneNodeStated),
  });
  return { ...tried, inputs, assumptions };
}

/** The base was deployed somehow, so it gets examples for all that it lacks. The change gets those that both lack. */
async function completeSides(round: Round, change: Change) {
  const base = findEarlierRound(round, change.sides);
  const earlier = { ...base, stacks: base.stacks.map((read) => ({ ...read, assumesAll: true })) };
  const asWritten = await completeTogether(round, earlier, change);
  const lacking = asWritten.after.stacks.filter((later) => asWritten.before.stacks.some((old) => lacksToo(old, later)));
  if (lacking.length === 0 || change.now.cluster) return asWritten;

  const stacks = round.stacks.map((read) => ({
    ...read,
    assumesAll: lacking.some(({ stack }) => stack === read.stack),
  }));
  return completeTogether({ ...round, stacks }, earlier, change);
}

function lacksToo(old: CompletedStack, { stack, missing }: CompletedStack): boolean {
  const before = [...old.gaps.variables.map(({ name }) => name), ...old.gaps.files];
  const isOld = (input: string) => before.includes(input);
  return old.stack === stack && hasMissingInputs(missing) && [...missing.variables, ...missing.files].every(isOld);
}

/** A renamed stack goes on running under its old name, and so does a removed one whose services have moved. */
async function completeTogether(round: Round, earlier: Round, { sides, now, past }: Change) {
  const after = await completeRound(round, now);
  const oldRound = shareExamples(earlier, after);

  const predecessors = findPredecessors(round, sides);
  const others = oldRound.neighbours.filter((other) => !predecessors.some(({ opened }) => opened === other.opened));
  const before = await completeRound({ stacks: [...oldRound.stacks, ...predecessors], neighbours: others }, past);
  return { oldRound, before, after };
}

/** Says why the trials of a stack's two sides show nothing about its change. */
function findGap(before: Plan | undefined, after: Plan | undefined): Gap | undefined {
  if (after?.isUntried && before?.refusal !== undefined)
    return {
      reason: say(
        'Docker refuses the stack {0} before and after the change: {1}',
        after.stack,
        firstLine(before.refusal),
      ),
      step: say('Plan it without --base, and fix what Docker refuses.'),
    };
  if (after?.isUntried || (after && before?.isUntried))
    return {
      reason: say('Docker refuses an example value in the stack {0}', after.stack),
      step: say('Give the real values with --variables FILE.'),
    };
  // A change may repair a base that Docker refuses by itself. Any other base ran, so the copy must run it too.
  if (after?.earlierRefusal !== undefined && before && before.refusal === undefined)
    return {
      reason: say(
        'the simulated swarm refuses the earlier version of the stack {0}: {1}',
        after.stack,
        firstLine(after.earlierRefusal),
      ),
      step: say('Plan it against your swarm or a snapshot.'),
    };
  return undefined;
}

/**
 * The files don't show who owns a network of a circle, which no order can deploy. Nor do they show that for one which only
 * the other stacks took from elsewhere.
 */
function doubtOwnerOfNetwork({ stack, refusal }: Plan, base: readonly CompletedStack[]): Gap | undefined {
  if (!refusal) return undefined;

  const isRefused = ({ name }: { readonly name: string }) =>
    refusal.includes(`network with name ${name} already exists`);
  const listRefused = (role: 'needs' | 'creates') =>
    base.flatMap((named) =>
      listSharedObjects(named, role)
        .filter(isRefused)
        .map(({ name }) => ({ name, user: named.stack })),
    );
  const step = say('Plan it against your swarm or a snapshot.');

  const needs = listRefused('needs');
  const [invented] = listRefused('creates').length === 0 && needs.every(({ user }) => user !== stack) ? needs : [];
  if (invented) {
    const reason = say(
      'if somebody has made the network {0} by hand, Docker answers: {1}',
      invented.name,
      firstLine(refusal),
    );
    return { reason, step, isGuess: true };
  }

  const network = findObjectsOfCircles(base).find(({ name }) => refusal.includes(`with name ${name} already exists`));
  if (!network) return undefined;

  return {
    reason: say(
      'if the network {0} belongs to the stack {1}, Docker answers: {2}',
      network.name,
      network.owner.stack,
      firstLine(refusal),
    ),
    step,
    isGuess: true,
  };
}

const firstLine = (text: string): string => text.trim().split('\n', 1)[0]?.replace(/\.$/, '') ?? '';

const nameOf = ({ stack }: { readonly stack: string }): string => stack;

const isDeployable = ({ loaded, missing }: CompletedStack): boolean =>
  !hasMissingInputs(missing) && beforeDeploy(loaded).refusal === undefined;

/** Gives the base the example values of the later side, because another example would look like a change. */
function shareExamples(round: Round, after: Completion): Round {
  const share = (read: ReadStack): ReadStack => {
    const open = after.stacks.find(({ stack }) => stack === read.stack)?.gaps.variables ?? [];
    return { ...read, exampleValues: new Map(open.map(({ name, example }) => [name, example])) };
  };
  return { ...round, stacks: round.stacks.map(share), neighbours: round.neighbours.map(share) };
}

/** Returns the names of the new, edited and removed stacks. */
async function findChanged(before: Completion, after: Completion, { sides, now, past }: Change): Promise<Set<string>> {
  const oldInputs = new Map<string, string>();
  for (const stack of before.stacks) oldInputs.set(stack.stack, await describeInputs(stack, past.trial.disk));

  const changed = new Set(oldInputs.keys());
  for (const stack of after.stacks) {
    const old = oldInputs.get(stack.stack);
    // The base may not have needed this neighbour, which ran all the same.
    const isSame =
      old === undefined
        ? stack.isNeighbour && sides.earlier.has(stack.source.opened)
        : old === (await describeInputs(stack, now.trial.disk));
    if (isSame) changed.delete(stack.stack);
    else changed.add(stack.stack);
  }
  return changed;
}
