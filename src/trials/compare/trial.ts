// Plans the stacks that a change affects, on a copy that runs the base.

import type { UnreadChange } from '../../client/revision';
import { say } from '../../formats/message';
import type { Matched } from '../../problems/compare';
import type { Problem } from '../../problems/problem';
import { beforeDeploy } from '../../stack/deploy/read';
import type { AnalysedStack, CompletedStack, TrialResult } from '../analysis/analysis';
import type { Completion, RequestWithTrial } from '../analysis/complete';
import { completeRound, findNear } from '../analysis/complete';
import type { ReadStack } from '../analysis/read-stacks';
import type { Round } from '../analysis/rules';
import { joinResults } from '../analysis/rules';
import { profileOf, tryCompleted } from '../analysis/trial';
import type { Assumption } from '../complete/fitting/assumption';
import { distinctAssumptions } from '../complete/fitting/assumption';
import { hasMissingInputs } from '../complete/fitting/complete-stack';
import { ordinaryTraefik } from '../complete/repository/ordinary-traefik';
import { findNewRivalries } from '../complete/repository/rival-stacks';
import { oversizedMounts } from '../copy/mounted-files';
import type { Plan } from '../plan/plan';
import { describeInputs, renameVersionedObjects, retagRebuiltImages } from './changes';
import type { ComparedPlan } from './plans';
import { compareWithBasePlan, discountInventedNodes, isError } from './plans';
import { excuseLeftoverNames, listRemovedServices } from './removed-services';
import type { Sides } from './sides';
import { findEarlierRound } from './sides';
import type { TriedInputs } from './stack-accounts';

interface Change {
  readonly sides: Sides;
  readonly checked: readonly (AnalysedStack & { readonly findings: Matched<Problem> })[];
  readonly now: RequestWithTrial;
  readonly past: RequestWithTrial;
}

export async function tryChangedStacks(rounds: readonly Round[], change: Change) {
  const parts = [];
  for (const round of rounds) parts.push(await tryRound(round, change));

  const { stacks, unread } = joinResults(parts);
  const compared = parts.flatMap((part) => part.stacks);
  const untried = change.checked.filter(({ opened }) => !stacks.some((stack) => stack.opened === opened));
  const errors = (part: 'kept' | 'gone') => untried.flatMap(({ findings }) => findings[part]).filter(isError);
  const trial: TrialResult = {
    profile: profileOf(change.now),
    nodeCount: parts.find(({ nodeCount }) => nodeCount)?.nodeCount,
    completed: parts.flatMap(({ completed }) => completed),
    rivalries: parts.flatMap(({ rivalries }) => rivalries),
  };

  return {
    stacks,
    unread,
    trial,
    olderCount: compared.reduce((sum, { olderCount }) => sum + olderCount, errors('kept').length),
    repaired: [...compared.flatMap(({ repaired }) => repaired), ...errors('gone')],
    assumptions: parts.flatMap(({ assumptions }) => assumptions),
    removedServices: stacks.flatMap(({ plan }) => (plan ? listRemovedServices(plan) : [])),
    tried: new Map(parts.flatMap(({ inputs }) => inputs)),
  };
}

async function tryRound(round: Round, change: Change) {
  const { sides, checked, now, past } = change;
  const { oldRound, before, after } = await completeSides(round, change);

  const changed = await findChanged(before, after, change);
  const hasNews = (read: ReadStack) =>
    checked.some(
      ({ opened, findings }) => opened === read.opened && findings.added.some(({ severity }) => severity !== 'note'),
    );
  const affected = new Set(round.stacks.filter((read) => changed.has(read.stack) || hasNews(read)).map(nameOf));
  const focus = (whole: Round): Round => ({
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
  const oldFormOf = ({ stack }: AnalysedStack) => old.stacks.find((other) => other.stack === stack);

  const records = after.stacks.flatMap(({ imageRecords = [] }) => imageRecords);
  const running: CompletedStack[] = [];
  for (const former of old.completed.filter((stack) => changed.has(stack.stack) && isDeployable(stack))) {
    const later = after.stacks.find(({ stack }) => stack === former.stack);
    running.push(await renameVersionedObjects(retagRebuiltImages(former, records), later));
  }

  const proxyNetworks = ordinaryTraefik(before.stacks.filter(isDeployable), { absent: new Set() })?.networks;
  const renamed = new Map(round.stacks.map(({ stack, opened }) => [stack, sides.renamed.get(opened)?.stack]));
  const earlier = { stacks: running, changed, renamed, proxyNetworks, disk: past.trial.disk };
  const trial = { ...now.trial, earlier, isPresumedWorking: true };
  const counts = new Map<string, Omit<ComparedPlan, 'plan'>>();
  const tried = await tryCompleted(focus(round), narrow(after), { ...now, trial }, (stack, whole) => {
    const discounted = now.cluster ? whole : discountInventedNodes(whole);
    const { plan, ...older } = compareWithBasePlan(oldFormOf(stack), stack.written, excuseLeftoverNames(discounted));
    counts.set(stack.stack, older);
    return plan;
  });

  const stacks = tried.stacks.map((stack) => ({ olderCount: 0, repaired: [], ...stack, ...counts.get(stack.stack) }));
  const inputs = round.stacks.map(({ opened, stack: name }) => {
    const isOwn = ({ stack }: { readonly stack: string }) => stack === name;
    const forms = [...after.stacks, ...before.stacks].filter(isOwn);
    const found: TriedInputs = {
      isAffected: affected.has(name),
      gap: findGap(old.stacks.find(isOwn)?.plan, stacks.find(isOwn)?.plan),
      oversized: now.trial.disk && forms.flatMap(({ loaded }) => oversizedMounts(loaded.config, now.trial.disk)),
      forms: forms.map(({ loaded }) => loaded),
      dockerfiles: forms.flatMap(({ imageRecords = [] }) =>
        imageRecords.flatMap(({ dockerfile }) => dockerfile?.path ?? []),
      ),
    };
    return [opened, found] as const;
  });
  return { ...tried, stacks, inputs, assumptions: findNewAssumptions(old.stacks, stacks) };
}

/** The base was deployed somehow, so a stack gets examples on both sides for the inputs that both lack. */
async function completeSides(round: Round, change: Change) {
  const asWritten = await completeTogether(round, findEarlierRound(round, change.sides), change);
  const lacking = asWritten.after.stacks.filter((later) => asWritten.before.stacks.some((old) => lacksToo(old, later)));
  if (lacking.length === 0 || change.now.cluster) return asWritten;

  const fill = ({ stacks, neighbours }: Round): Round => ({
    stacks: stacks.map((read) => ({ ...read, assumesAll: lacking.some(({ stack }) => stack === read.stack) })),
    neighbours,
  });
  return completeTogether(fill(round), fill(asWritten.oldRound), change);
}

function lacksToo(old: CompletedStack, { stack, missing }: CompletedStack): boolean {
  const before = [...old.missing.variables, ...old.missing.files];
  const isOld = (input: string) => before.includes(input);
  return old.stack === stack && hasMissingInputs(missing) && [...missing.variables, ...missing.files].every(isOld);
}

/** The base says what runs together: a renamed stack stays, and stacks that didn't clash are no alternatives. */
async function completeTogether(round: Round, earlier: Round, { sides, now, past }: Change) {
  const found = await completeRound(round, now);
  const oldRound = shareExamples(earlier, found);

  const predecessors = round.stacks.flatMap(({ opened }) => sides.renamed.get(opened) ?? []);
  const others = oldRound.neighbours.filter((other) => !predecessors.some(({ opened }) => opened === other.opened));
  const before = await completeRound({ stacks: [...oldRound.stacks, ...predecessors], neighbours: others }, past);

  const inBase = new Set([...round.stacks, ...round.neighbours].filter(({ isInBase }) => isInBase).map(nameOf));
  const together = findNewRivalries(before.rivalries, found.rivalries).filter(
    ({ stack, rival }) => inBase.has(stack) && inBase.has(rival),
  );
  return { oldRound, before, after: together.length > 0 ? await completeRound(round, now, together) : found };
}

/** Says why the trials of a stack's two sides show nothing about its change. */
function findGap(before: Plan | undefined, after: Plan | undefined): UnreadChange | undefined {
  if (after?.isUntried && before?.missing)
    return {
      reason: say('variables or files of the stack {0} are missing before and after the change', after.stack),
      step: say('Supply them, or add --assume.'),
    };
  if (after?.isUntried && before?.refusal !== undefined)
    return {
      reason: say('Docker refuses the stack {0} before and after the change', after.stack),
      step: say('Plan it without --base, and fix what Docker refuses.'),
    };
  if (after?.isUntried || (after && before?.isUntried))
    return {
      reason: say('Docker refuses an example value in the stack {0}', after.stack),
      step: say('Give the real values with --variables FILE.'),
    };
  return undefined;
}

const nameOf = ({ stack }: { readonly stack: string }): string => stack;

const isDeployable = ({ loaded, missing }: CompletedStack): boolean =>
  !hasMissingInputs(missing) && beforeDeploy(loaded).refusal === undefined;

/** Gives the base the example values of the later side, because another example would look like a change. */
function shareExamples({ stacks, neighbours }: Round, after: Completion): Round {
  const share = (read: ReadStack): ReadStack => {
    const open = after.stacks.find(({ stack }) => stack === read.stack)?.gaps.variables ?? [];
    return { ...read, exampleValues: new Map(open.map(({ name, example }) => [name, example])) };
  };
  return { stacks: stacks.map(share), neighbours: neighbours.map(share) };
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

function findNewAssumptions(before: readonly AnalysedStack[], after: readonly AnalysedStack[]): Assumption[] {
  const list = (stacks: readonly AnalysedStack[]) => stacks.flatMap(({ plan }) => plan?.assumptions ?? []);
  const keyOf = ({ kind, name, line }: Assumption) => (kind === 'node' ? line : `${kind} ${name}`);
  const known = new Set(list(before).map(keyOf));

  return distinctAssumptions(list(after).filter((assumption) => !known.has(keyOf(assumption))));
}
