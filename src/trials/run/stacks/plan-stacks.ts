import { shortName } from '../../../stack/convert/namespace';
import type { Neighbour } from '../../complete/fitting/neighbours';
import { missedNeighbours } from '../../complete/fitting/neighbours';
import { wordsFor } from '../../plan/context';
import type { Guess } from '../../plan/guesses';
import { withOwnImages } from '../../plan/own-images';
import type { PlanOptions } from '../../plan/plan';
import { variablesCausingRefusal } from '../../plan/unset-variables';
import { withExampleDoubts } from '../change/example-doubts';
import { tryWithProxy } from './assumed-proxy';
import type { TriedStack } from './try-stacks';
import { refusalAlone, tryStacks } from './try-stacks';

const maxNeighbours = 10;

/**
 * Deploys stacks to one copy, in their order, and returns the facts of each stack that isn't a neighbour. It neither
 * contacts nor changes the original. The options that describe the cluster are the same for all stacks.
 */
export async function tryDeployment(stacks: readonly PlanOptions[]): Promise<TriedStack[]> {
  const results = await tryWithProxy(withOwnImages(stacks), async (all) => (await tryWithAssumptions(all)).results);

  const own: TriedStack[] = [];
  for (const result of results)
    if (!result.options.isNeighbour) own.push(await nameRefusedVariables(await withExampleDoubts(result)));
  return own;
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

/** Adds the unset variables that cause a refusal to its text. */
async function nameRefusedVariables(tried: TriedStack): Promise<TriedStack> {
  const { plan, options } = tried;
  const { loaded, env } = options;
  if (!env || !plan.refusal) return tried;

  const cause = await variablesCausingRefusal(plan.refusal, loaded, env, (other) => refusalAlone(options, other));
  if (!cause) return tried;

  return { ...tried, plan: { ...plan, refusal: `${plan.refusal.trimEnd()}\n${wordsFor(options)(cause)}` } };
}
