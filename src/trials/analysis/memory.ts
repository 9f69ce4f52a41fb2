// Keeps the results of earlier trials, so that an edit tries only the stacks that it can affect.

import { stackOf } from '../../observation/observation';
import { stackLabel } from '../../stack/convert/namespace';
import { fingerprint } from '../../stack/snapshot/fingerprint';
import type { SourceDocument } from '../../stack/yaml/source';
import type { AssumptionKind } from '../complete/fitting/assumption';
import type { StackInput, TrialSettings } from '../plan/inputs';
import type { Deployment } from './deploy';
import { deployStacks } from './deploy';
import type { Footprint } from './footprint';
import { readFootprints } from './footprint';
import { findInfluences } from './influence';

interface Remembered {
  /** One stack's part of a trial. */
  readonly part: Deployment;
  /** The swarm on which that trial ran. */
  readonly swarm: string;
}

/** The results that are kept for each stack, on average. A search for a repair and an undo go back to earlier ones. */
const resultsPerStack = 4;

const hashOf = (text: string): string => fingerprint(new TextEncoder().encode(text));

/** The swarms whose results are kept. */
const maxSwarms = 100;

export class TrialMemory {
  /** The least recently used swarm comes first. */
  readonly #swarms = new Map<string | undefined, SwarmMemory>();

  /** The parsed stack files of each swarm's last trial, by their texts. */
  get documents(): ReadonlyMap<string, SourceDocument> {
    return new Map([...this.#swarms.values()].flatMap(({ documents }) => documents));
  }

  get size(): number {
    return [...this.#swarms.values()].reduce((sum, { size }) => sum + size, 0);
  }

  /** Works as `deployStacks` does when it lists connections. `swarm` is the key of the stacks' round. */
  deploy(settings: TrialSettings, stacks: readonly StackInput[], swarm?: string): Promise<Deployment> {
    const memory = this.#swarms.get(swarm) ?? new SwarmMemory();
    this.#swarms.delete(swarm);
    this.#swarms.set(swarm, memory);
    for (const old of [...this.#swarms.keys()].slice(0, -maxSwarms)) this.#swarms.delete(old);

    return memory.deploy(settings, stacks);
  }
}

class SwarmMemory {
  /** The least recently used result comes first. */
  readonly #results = new Map<string, Remembered>();
  #last: { readonly key: string; readonly deployment: Deployment } | undefined;
  documents: (readonly [text: string, SourceDocument])[] = [];

  get size(): number {
    return this.#results.size;
  }

  async deploy(settings: TrialSettings, stacks: readonly StackInput[]): Promise<Deployment> {
    this.documents = stacks.flatMap(({ loaded }) =>
      loaded.sources.map(({ document }) => [document.text, document] as const),
    );

    const needsWholeCopy = settings.cluster || settings.earlier || settings.afterTrial || settings.onOutput;
    if (stacks.length === 0 || needsWholeCopy) return deployStacks(settings, stacks, true);

    const footprints = await readFootprints(settings, stacks);
    const influences = findInfluences(footprints);
    const keys = makeKeys(settings, stacks, influences);
    const key = JSON.stringify([keys, stacks.map(({ assumptions, isNeighbour }) => [assumptions, isNeighbour])]);
    if (this.#last?.key === key) return this.#last.deployment;

    // A neighbour has no plan, so such a trial can only be remembered as a whole.
    const isDivisible = stacks.every(({ isNeighbour }) => !isNeighbour);
    const known = keys.map((own) => this.#results.get(own));
    const inParts = isDivisible ? await deployChanged(settings, stacks, influences, known) : undefined;
    const deployment = inParts ?? (await deployStacks(settings, stacks, true));
    if (settings.signal?.aborted) return deployment;

    this.#last = { key, deployment };
    if (isDivisible) this.#remember(keys, deployment);
    return deployment;
  }

  #remember(keys: readonly string[], deployment: Deployment): void {
    const swarm = describeSwarm(deployment);
    for (const [index, key] of keys.entries()) {
      this.#results.delete(key);
      this.#results.set(key, { swarm, part: cutOutStack(deployment, deployment.plans[index]?.plan.stack) });
    }

    for (const key of [...this.#results.keys()].slice(0, -resultsPerStack * keys.length)) this.#results.delete(key);
  }
}

type Influences = ReadonlyMap<Footprint, readonly Footprint[]>;

/** Returns for each stack a key that changes with everything that its result depends on. */
function makeKeys(settings: TrialSettings, stacks: readonly StackInput[], influences: Influences): string[] {
  const { images, profile, seed, showValues, resolveImage, translations } = settings;
  // Any stack may run an image that another one builds.
  const built = stacks.flatMap(({ imageRecords = [] }) => imageRecords);
  const common = hashOf(JSON.stringify([images, built, profile, seed, showValues, resolveImage, translations]));
  const hashes = new Map([...influences.keys()].map((own) => [own, hashOf(own.text)]));

  return [...influences].map(([own, all]) => hashOf([common, own.stack, ...all.map((one) => hashes.get(one))].join()));
}

/** Tries the stacks without a known result. Returns undefined if the known results are from another swarm. */
async function deployChanged(
  settings: TrialSettings,
  stacks: readonly StackInput[],
  influences: Influences,
  known: readonly (Remembered | undefined)[],
): Promise<Deployment | undefined> {
  const footprints = [...influences.keys()];
  const changed = footprints.filter((_, index) => !known[index]);
  const tried = new Set(changed.flatMap((own) => influences.get(own) ?? []));

  // Only a route shows whether the project's proxy reads labels.
  const routed = [...tried, ...footprints].find(({ hasRoutes }) => hasRoutes) ?? footprints[0];
  for (const one of (routed && influences.get(routed)) ?? []) tried.add(one);

  const kept = footprints.map((own, index) => (tried.has(own) ? undefined : known[index]));
  const fresh = await deployStacks(
    settings,
    stacks.map((stack, index) => ({ ...stack, isSkipped: kept[index] !== undefined })),
    true,
  );
  const swarm = describeSwarm(fresh);
  if (kept.some((result) => result && result.swarm !== swarm)) return undefined;

  const parts = [fresh, ...kept.flatMap((result) => result?.part ?? [])];
  return {
    nodeCount: fresh.nodeCount,
    // The assumptions cover the whole project, so only the new ones are right.
    plans: fresh.plans.map((tried, index) => {
      const earlier = kept[index]?.part.plans[0];
      return earlier ? { ...earlier, plan: { ...earlier.plan, assumptions: tried.plan.assumptions } } : tried;
    }),
    services: parts.flatMap(({ services }) => services),
    networks: parts.flatMap(({ networks }) => networks),
    ofCrashed: parts.flatMap(({ ofCrashed }) => ofCrashed),
  };
}

/** The assumptions that one stack causes, and that all stacks then meet. */
const sharedKinds: readonly AssumptionKind[] = ['node', 'neighbour', 'ordinary-proxy'];

function describeSwarm({ plans, nodeCount }: Deployment): string {
  const shared = plans.flatMap(({ plan }) => plan.assumptions ?? []).filter(({ kind }) => sharedKinds.includes(kind));
  return [nodeCount, ...new Set(shared.map(({ line }) => line))].join('\n');
}

function cutOutStack(deployment: Deployment, stack: string | undefined): Deployment {
  const services = deployment.services.filter(({ service }) => stackOf(service) === stack);
  const names = new Set(services.map(({ service }) => service.Spec.Name));

  return {
    nodeCount: deployment.nodeCount,
    plans: deployment.plans.filter(({ plan }) => plan.stack === stack),
    services,
    networks: deployment.networks.filter(({ Labels }) => Labels?.[stackLabel] === stack),
    ofCrashed: deployment.ofCrashed.filter(({ service }) => names.has(service)),
  };
}
