import type { LoadedStack } from '../../../stack/compose/load';
import { shortName } from '../../../stack/convert/namespace';
import type { Neighbour } from '../../complete/fitting/neighbours';
import { missedNeighbours } from '../../complete/fitting/neighbours';
import { withFileValues } from '../../plan/credentials';
import type { Guess } from '../../plan/guesses';
import { withOwnImages } from '../../plan/own-images';
import type { Plan, PlanOptions } from '../../plan/plan';
import { revertedChanges } from '../../plan/reverted';
import { lostValues, variablesCausingRefusal } from '../../plan/unset-variables';
import { withExampleDoubts } from '../change/example-doubts';
import { wordsFor } from '../change/result';
import { tryWithProxy } from './assumed-proxy';
import type { TriedStack } from './try-stacks';
import { refusalAlone, tryStacks } from './try-stacks';

const maxNeighbours = 10;

/** Tries a deployment on a copy of the cluster, without contacting or changing the original. */
export async function planStack(options: PlanOptions): Promise<Plan> {
  const [plan] = await planStacks([{ ...options, isNeighbour: false }]);
  return plan!;
}

/**
 * Deploys stacks to one copy, in their order, and returns a plan for each stack that isn't a neighbour. The options
 * that describe the cluster are the same for all stacks.
 */
export async function planStacks(stacks: readonly PlanOptions[]): Promise<Plan[]> {
  const results = await tryWithProxy(withOwnImages(stacks), async (all) => (await tryWithAssumptions(all)).results);

  const plans: Plan[] = [];
  for (const { options, plan } of results) {
    if (options.isNeighbour) continue;

    const judged = await withExampleDoubts(plan, options);
    plans.push(await withUnsetVariables(withRevertedChanges(judged, options), options));
  }
  return plans;
}

/** Runs a trial to find the other stacks' services that this stack needs on external networks. */
export async function neighboursOf(options: PlanOptions): Promise<readonly Neighbour[]> {
  const isJoined = Object.values(options.loaded.config.networks).some(({ external }) => external);
  return isJoined ? (await tryWithAssumptions([options])).neighbours : [];
}

/** Repeats the trial until no failure rests on a guess, or on a host that an unknown stack may provide. */
async function tryWithAssumptions(stacks: readonly PlanOptions[]) {
  const neighbours: Neighbour[] = [];
  const guesses: Guess[] = [];

  for (;;) {
    const results = await tryStacks(stacks, neighbours, guesses);
    if (stacks[0]?.signal?.aborted) return { results, neighbours };

    const known = neighbours.length + guesses.length;
    const assumedHosts = new Set(neighbours.map(({ host }) => host));
    for (const result of results) {
      const missed = assumedHosts.size < maxNeighbours ? unknownNeighbours(result, stacks) : [];
      if (missed.every(({ host }) => assumedHosts.has(host))) guesses.push(...result.guesses);
      neighbours.push(...missed.filter(({ host }) => !neighbours.some((other) => other.host === host)));
    }
    if (neighbours.length + guesses.length === known) return { results, neighbours };
  }
}

/** Returns the hosts that a stack misses on an assumed cluster, unless another of the stacks has such a service. */
function unknownNeighbours({ options, plan }: TriedStack, stacks: readonly PlanOptions[]): Neighbour[] {
  if (options.cluster) return [];

  const hasService = ({ stack, loaded }: PlanOptions, host: string) =>
    Object.hasOwn(loaded.config.services, shortName(stack, host));
  return missedNeighbours(plan.pending, options.loaded.config, options.stack).filter(
    ({ host }) => !stacks.some((other) => other !== options && hasService(other, host)),
  );
}

function withRevertedChanges(plan: Plan, options: PlanOptions): Plan {
  if (!options.cluster) return plan;

  const words = wordsFor(options);
  const reverted = revertedChanges(plan, withFileValues(options.cluster, options).cluster, options).map(
    ({ message, fix, ...warning }) => ({ ...warning, message: words(message), fix: fix && words(fix) }),
  );
  return reverted.length > 0 ? { ...plan, warnings: [...reverted, ...(plan.warnings ?? [])] } : plan;
}

/** Adds the running values that unset variables would change, and names the variables that cause a refusal. */
async function withUnsetVariables(plan: Plan, options: PlanOptions): Promise<Plan> {
  const { stack, loaded, cluster, env } = options;
  if (!env) return plan;

  const words = wordsFor(options);
  const lost = cluster ? lostValues(cluster, loaded, stack, env) : [];
  const warnings = lost.map(({ code, services, message }) => ({ code, services, message: words(message) }));

  const refusalOf = (other: LoadedStack) => refusalAlone(options, other);
  const cause = plan.refusal && (await variablesCausingRefusal(plan.refusal, loaded, env, refusalOf));

  return {
    ...plan,
    ...(cause && { refusal: `${plan.refusal?.trimEnd()}\n${words(cause)}` }),
    ...(warnings.length > 0 && { warnings: [...warnings, ...(plan.warnings ?? [])] }),
  };
}
