import { shortName } from '../../../stack/convert/namespace';
import type { Neighbour } from '../../complete/fitting/neighbours';
import { missedNeighbours } from '../../complete/fitting/neighbours';
import type { Assumed, Copy } from '../../copy/with-copy';
import { nothingAssumed } from '../../copy/with-copy';
import { wordsFor } from '../../plan/context';
import type { StackInput, TrialSettings } from '../../plan/inputs';
import { withOwnImages } from '../../plan/own-images';
import { variablesCausingRefusal } from '../../plan/unset-variables';
import { withExampleDoubts } from '../change/example-doubts';
import { tryWithProxy } from './assumed-proxy';
import type { TriedStack } from './try-stacks';
import { refusalAlone, tryStacks } from './try-stacks';

const maxNeighbours = 10;

/** Deploys stacks to one copy, in their order, and returns the facts of each stack that isn't a neighbour. */
export async function tryDeployment(given: TrialSettings, stacks: readonly StackInput[]): Promise<TriedStack[]> {
  const settings = withOwnImages(given, stacks);
  const results = await tryWithProxy(settings, stacks, (watched, all) =>
    tryStacks(watched, all, (tried, copy) => assumeMore(tried, copy, settings)),
  );

  const own: TriedStack[] = [];
  for (const result of results.filter(({ input }) => !input.isNeighbour))
    own.push(await nameRefusedVariables(settings, await withExampleDoubts(settings, result)));
  return own;
}

/** Returns what a plan of the stack assumes, for a copy that is asked another question about it. */
export async function findAssumed(settings: TrialSettings, stack: StackInput): Promise<Assumed> {
  let assumed = nothingAssumed;
  await tryStacks(settings, [stack], (tried, copy) => {
    assumed = { neighbours: copy.neighbours, guesses: copy.guesses };
    assumeMore(tried, copy, settings);
  });
  return assumed;
}

/** Asks for another copy if a failure rests on a guess, or on a host that an unknown stack may provide. */
function assumeMore(results: readonly TriedStack[], copy: Copy, { cluster }: TrialSettings): void {
  const assumedHosts = new Set(copy.neighbours.map(({ host }) => host));

  for (const result of results) {
    const neighbours = !cluster && assumedHosts.size < maxNeighbours ? unknownNeighbours(result, results) : [];
    const hasAllHosts = neighbours.every(({ host }) => assumedHosts.has(host));
    copy.assume({ neighbours, guesses: hasAllHosts ? result.guesses : [] });
  }
}

/** Returns the hosts that a stack misses, unless another of the stacks has such a service. */
function unknownNeighbours({ input, plan }: TriedStack, all: readonly TriedStack[]): Neighbour[] {
  const hasService = ({ stack, loaded }: StackInput, host: string) =>
    Object.hasOwn(loaded.config.services, shortName(stack, host));
  return missedNeighbours(plan.pending, input.loaded.config, input.stack).filter(
    ({ host }) => !all.some((other) => hasService(other.input, host)),
  );
}

/** Adds the unset variables that cause a refusal to its text. */
async function nameRefusedVariables(settings: TrialSettings, tried: TriedStack): Promise<TriedStack> {
  const { plan, input } = tried;
  const { loaded, env } = input;
  if (!env || !plan.refusal) return tried;

  const retry = (other: StackInput['loaded']) => refusalAlone(settings, input, other);
  const cause = await variablesCausingRefusal(plan.refusal, loaded, env, retry);
  if (!cause) return tried;

  return { ...tried, plan: { ...plan, refusal: `${plan.refusal.trimEnd()}\n${wordsFor(settings)(cause)}` } };
}
