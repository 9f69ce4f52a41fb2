import type { ProfileName } from '../../api';
import { defaultProfile } from '../../api';
import { EngineClient } from '../../client/engine-client';
import type { OpenSimulation } from '../../client/simulation';
import { openSimulation } from '../../client/simulation';
import { identity } from '../../daemon/images/registry';
import type { NodeConfig } from '../../engine/config';
import type { NodeEngine } from '../../engine/node-engine';
import type { HostTimers } from '../../engine/pacer';
import type { Swarm } from '../../engine/swarm';
import { familiarName, isImageReference, parseReference } from '../../formats/reference';
import type { ObjectKind, StoredObjects } from '../../swarm/objects';
import type { Precedent } from '../../swarm/precedent';
import type { Change, Store } from '../../swarm/store';

export interface TrialOptions {
  readonly host: HostTimers;
  readonly seed?: number;
  readonly profile?: ProfileName;
  /** How many machines, or each of them; three when absent. Managers come first. */
  readonly nodes?: number | readonly NodeConfig[];
  readonly managers?: number;
  /** Additions to the image catalogue, as text. */
  readonly images?: string | undefined;
  /**
   * What `client.lab.state()` of a simulated cluster gave: the trial goes on from there, with the same machines, engine, IDs,
   * containers and files. Options that say how a new cluster is made count for nothing then, but for the seed.
   */
  readonly state?: readonly string[] | undefined;
}

/** Wall time after which the host gets its turn, in microseconds. */
const sliceTarget = 8_000;

/** Once nothing has changed for this long, in virtual microseconds, names and connections are as they will be. */
const calm = 5 * 60_000_000;

/**
 * A cluster to try things on: it is made, asked and thrown away within one call, and nobody else sees it. Its time passes only
 * when it is told to, from event to event, so hours take a moment.
 */
export class TrialCluster {
  /** The engine of the first manager. */
  readonly client: EngineClient;
  readonly #simulation: OpenSimulation;
  readonly #host: HostTimers;
  readonly #begin: number;
  /** It goes on from the state of a simulated cluster. */
  readonly isExact: boolean;
  #changed = true;
  #rested: number;

  private constructor(simulation: OpenSimulation, host: HostTimers, isExact: boolean) {
    this.isExact = isExact;
    this.#simulation = simulation;
    this.#host = host;
    this.#begin = simulation.cluster.sim.now;
    this.#rested = host.now();
    this.client = this.clientOf(this.#manager.name);
    this.observe(['service', 'task', 'node', 'network'], () => {
      this.#changed = true;
    });
  }

  static async open(options: TrialOptions) {
    const { host, seed, profile = defaultProfile, nodes = 3, managers = 1, images, state } = options;
    const config = { seed: seed ?? 1, profile, nodes, managers, ...(images === undefined ? {} : { images }) };
    const journal = state && (seed === undefined ? state : state.map((line) => withSeed(line, seed)));
    const simulation = await openSimulation({ host, config, paused: true, ...(journal && { journal }) });
    if (simulation.damage !== undefined)
      throw new Error(`the state of the cluster can't be read: ${simulation.damage}`);
    return new TrialCluster(simulation, host, state !== undefined);
  }

  /** The first manager that works; of a swarm without one, the first machine. */
  get #manager(): NodeEngine {
    const { engines } = this.#simulation.cluster;
    return engines.find(({ isManager, power }) => isManager && power === 'on') ?? engines[0]!;
  }

  /** Virtual milliseconds since the beginning. */
  get now(): number {
    return (this.#simulation.cluster.sim.now - this.#begin) / 1_000;
  }

  /** The cluster's clock: milliseconds since 1970. */
  get clock(): number {
    return this.#simulation.cluster.sim.now / 1_000;
  }

  clientOf(machine: string): EngineClient {
    const inner = this.#simulation.transportFor(machine);
    const engine = this.#simulation.cluster.engines.find(({ name }) => name === machine);
    return new EngineClient({
      label: inner.label,
      request: async (request) => {
        if (engine && !request.path.startsWith('/lab/')) await this.#awaitElection(engine);
        return inner.request(request);
      },
      open: (request) => inner.open(request),
      hijack: (request) => inner.hijack(request),
      close: () => inner.close(),
    });
  }

  /** A manager holds requests back during an election (CTRL-5), which never ends while the trial's clock stands still. */
  async #awaitElection(engine: NodeEngine): Promise<void> {
    const { live, cluster } = this.#simulation;
    const until = cluster.sim.now + calm;
    while (engine.power === 'on' && engine.membership && cluster.sim.now < until) {
      const why = engine.managedSwarm?.leaderless(engine.membership.nodeID);
      if (!why || why.code === 'Unknown') return;
      await live.pacer.advanceTo(Math.min(cluster.sim.next ?? until, cluster.sim.now + 1_000_000));
    }
  }

  /** Calls `react` with every change of the swarm's objects, as it is made; `now` tells when. */
  observe(kinds: readonly ObjectKind[], react: (changes: readonly Change[]) => void): void {
    this.#store.observe(kinds, react);
  }

  /** All objects of a kind as they are now. */
  all<K extends ObjectKind>(kind: K): readonly StoredObjects[K][] {
    return [...this.#store.all(kind)];
  }

  /** The IDs of the nodes whose machines have no power. */
  get poweredOff(): ReadonlySet<string> {
    const { engines } = this.#simulation.cluster;
    return new Set(
      engines.flatMap(({ power, membership }) => (power === 'off' && membership ? membership.nodeID : [])),
    );
  }

  /** The same clock as the API prints it. */
  get timestamp(): string {
    return this.#simulation.cluster.sim.timestamp;
  }

  /** Makes the registry have an image that is known to exist, whatever the simulation thinks of its name. */
  provideImage(image: string): void {
    const { registry } = this.#simulation.cluster;
    const reference = isImageReference(image) && parseReference(image);
    if (!reference || registry.known(reference)) return;
    const { repository, tag, digest = identity('provided', image) } = reference;
    const definition = registry.catalogue.get(repository, tag);
    registry.pushed(familiarName(reference), { definition, id: identity('image', image), digest });
  }

  changePrecedents(service: string, change: (known: readonly Precedent[]) => readonly Precedent[]): void {
    const found = this.#store.named('service', service);
    if (found)
      this.#store.update((tx) => tx.update('service', { ...found, Precedents: change(found.Precedents ?? []) }));
  }

  get #store(): Store {
    return this.swarm.store;
  }

  get swarm(): Swarm {
    return this.#simulation.cluster.managedSwarm(this.#manager);
  }

  /**
   * Lets time pass: at most `milliseconds`, and not further once `enough` says so, which is asked whenever something in the
   * swarm has changed, and every `pulse` milliseconds for what changes without the managers. True if it did.
   */
  async pass(
    milliseconds: number,
    enough: () => Promise<boolean> | boolean = () => false,
    pulse = Number.POSITIVE_INFINITY,
  ): Promise<boolean> {
    const { live, cluster } = this.#simulation;
    // A rest below a microsecond has to pass too, or a loop that waits for a deadline never ends.
    const until = cluster.sim.now + Math.max(Math.round(milliseconds * 1_000), Math.sign(milliseconds));
    this.#changed = true;
    let look = cluster.sim.now;
    let changed = look;
    for (;;) {
      if (this.#changed || cluster.sim.now >= look) {
        if (this.#changed) changed = cluster.sim.now;
        this.#changed = false;
        look = cluster.sim.now - changed < calm ? cluster.sim.now + pulse * 1_000 : Number.POSITIVE_INFINITY;
        if (await enough()) return true;
      }
      if (cluster.sim.now >= until) return false;
      await live.pacer.advanceTo(Math.min(cluster.sim.next ?? until, until, look));
      await this.#rest();
    }
  }

  /** Gives the host its turn when it has waited long enough: an editor goes on meanwhile. */
  async #rest(): Promise<void> {
    if (this.#host.now() - this.#rested < sliceTarget) return;
    await new Promise<void>((resolve) => {
      this.#host.schedule(0, resolve);
    });
    this.#rested = this.#host.now();
  }

  close(): Promise<void> {
    return this.#simulation.close();
  }
}

/** A line of a state, with another seed in the head and in the first record. */
function withSeed(line: string, seed: number): string {
  if (!/^\{"(?:swarmscope"|kind":"head")/.test(line)) return line;
  const record = JSON.parse(line) as { readonly config: object };
  return JSON.stringify({ ...record, config: { ...record.config, seed } });
}
