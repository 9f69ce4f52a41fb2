import type { NodeSpec, ProfileName, ServiceSpec, Task } from '../../api';
import { defaultProfile } from '../../api';
import { EngineClient } from '../../client/engine-client';
import type { OpenSimulation } from '../../client/simulation';
import { openSimulation } from '../../client/simulation';
import { familiarName, isImageReference, parseReference } from '../../formats/reference';
import type { Container } from '../../simulation/daemon';
import { workMeters } from '../../simulation/daemon/containers/processes/work-meter';
import { withImageRecords } from '../../simulation/daemon/images/images-text';
import type { ImageRecord } from '../../simulation/daemon/images/records';
import { digestFromName } from '../../simulation/daemon/images/registry';
import type { NodeConfig } from '../../simulation/engine/config';
import type { HostTimers } from '../../simulation/engine/lifecycle/pacer';
import type { NodeEngine } from '../../simulation/engine/machines/node-engine';
import type { Swarm } from '../../simulation/engine/managers/swarm';
import { taskProjectionCache } from '../../simulation/engine/projection/task-cache';
import { memoizeByObject } from '../../simulation/runtime/once';
import type { ObjectKind, StoredObjects } from '../../simulation/swarm/objects';
import type { Precedent } from '../../simulation/swarm/precedent';
import type { Change, Store } from '../../simulation/swarm/store';
import { lowestApiVersion } from './api-limit';
import type { TaskEnd } from './waiting-tasks';
import { WorkLimit } from './work-limit';

export interface TrialOptions {
  readonly host: HostTimers;
  readonly seed?: number;
  /** The version that the user has chosen. It wins over the swarm's. */
  readonly profile?: ProfileName | undefined;
  readonly swarmProfile?: ProfileName | undefined;
  /** The oldest API version that the engines accept, if it isn't the profile's. */
  readonly minApiVersion?: string | undefined;
  /** The number of machines (default 3), or their configurations. Managers come first. */
  readonly nodes?: number | readonly NodeConfig[];
  readonly managers?: number;
  /** Extra entries for the image catalogue, as YAML. */
  readonly images?: string | undefined;
  /** What the original's manager knows about its images. */
  readonly managerImages?: readonly ImageRecord[] | undefined;
  /**
   * A state from `client.lab.state()` to resume, with the same machines, engine, IDs, containers and files. The options
   * for a new cluster are then ignored, except the seed.
   */
  readonly state?: readonly string[] | undefined;
}

/** Real microseconds after which the trial yields to the event loop. */
const sliceTarget = 8_000;

/** After this many virtual microseconds without a change, DNS and connections count as stable. */
const quietPeriod = 5 * 60_000_000;

/**
 * A private, disposable cluster for trying changes. Its clock advances only on request and jumps from event to event,
 * so hours pass in a moment.
 */
export class TrialCluster {
  readonly #clients = new Map<string, EngineClient>();
  readonly #simulation: OpenSimulation;
  readonly #host: HostTimers;
  readonly #begin: number;
  /** True if the trial resumed a simulated cluster's saved state. */
  readonly isExact: boolean;
  /** The ends of tasks that were read from their containers. A result may quote these. */
  readonly taskEnds: TaskEnd[] = [];
  /** Counts the trial's work, which is the same on every machine. Containers count from `limitWork` on. */
  readonly work: WorkLimit;
  #changed = true;
  #lastYield: number;

  private constructor(simulation: OpenSimulation, host: HostTimers, isExact: boolean) {
    this.isExact = isExact;
    this.#simulation = simulation;
    this.#host = host;
    this.#begin = simulation.cluster.sim.now;
    this.#lastYield = host.now();
    this.work = new WorkLimit(
      simulation.cluster.sim,
      memoizeByObject((container: Container) => this.#groupOf(container)),
    );
    this.observe(['service', 'task', 'node', 'network'], () => {
      this.#changed = true;
    });
  }

  static async open(options: TrialOptions) {
    const { host, seed, profile = options.swarmProfile, nodes = 3, managers = 1, state } = options;
    // A swarm of unknown version may accept an old Traefik, so its routes are tried. The rule `old-client` has the doubt.
    const minApiVersion = options.minApiVersion ?? (profile ? undefined : lowestApiVersion);
    const images = withImageRecords(options.images, options.managerImages);
    const config = {
      seed: seed ?? 1,
      profile: profile ?? defaultProfile,
      nodes,
      managers,
      ...(images === undefined ? {} : { images }),
      ...(minApiVersion && { minApiVersion }),
    };
    const journal = state && (seed === undefined ? state : state.map((line) => withSeed(line, seed)));
    const simulation = await openSimulation({ host, config, paused: true, ...(journal && { journal }) });
    if (simulation.damage !== undefined) throw new Error(`the state of the swarm can't be read: ${simulation.damage}`);
    return new TrialCluster(simulation, host, state !== undefined);
  }

  /** The first powered-on manager, or else the first machine. */
  get #manager(): NodeEngine {
    const { engines } = this.#simulation.cluster;
    return engines.find(({ isManager, power }) => isManager && power === 'on') ?? engines[0]!;
  }

  /** A client for the first manager that has power. */
  get client(): EngineClient {
    const { name } = this.#manager;
    const client = this.#clients.get(name) ?? this.clientOf(name);
    this.#clients.set(name, client);
    return client;
  }

  /** Virtual milliseconds since the trial began. */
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

  /**
   * Advances the clock through an election, during which a manager holds requests back (CTRL-5). With a stopped clock,
   * the election would never end.
   */
  async #awaitElection(engine: NodeEngine): Promise<void> {
    const { live, cluster } = this.#simulation;
    const until = cluster.sim.now + quietPeriod;
    while (engine.power === 'on' && engine.membership && cluster.sim.now < until) {
      const why = engine.managedSwarm?.leaderless(engine.membership.nodeID);
      if (!why || why.code === 'Unknown') return;
      await live.pacer.advanceTo(Math.min(cluster.sim.next ?? until, cluster.sim.now + 1_000_000));
    }
  }

  /** Calls `react` on every change to objects of these kinds. `now` holds the time of the change. */
  observe(kinds: readonly ObjectKind[], react: (changes: readonly Change[]) => void): void {
    this.#store.observe(kinds, react);
  }

  all<K extends ObjectKind>(kind: K): readonly StoredObjects[K][] {
    return [...this.#store.all(kind)];
  }

  /** Returns a service's tasks as the Engine API lists them, without the cost of a request. */
  tasksOf(serviceID: string): readonly Task[] {
    const store = this.#store;
    const tasks = [...store.tasksOfService(serviceID).values()].filter(({ Spec }) => !Spec.PluginSpec);
    return taskProjectionCache(store).project(tasks, this.#manager.profile.clusterVolumes);
  }

  get engines(): readonly NodeEngine[] {
    return this.#simulation.cluster.engines;
  }

  /** Returns the containers that a service's tasks have on the machines, the oldest first. */
  containersOf(serviceID: string): Container[] {
    return [...this.#store.tasksOfService(serviceID).values()].flatMap(({ NodeID, Status }) => {
      const engine = this.engines.find(({ membership }) => membership?.nodeID === NodeID);
      return engine?.daemon.containers.find(Status.ContainerStatus?.ContainerID ?? '') ?? [];
    });
  }

  /** Stops the containers that spin from now on. Their ports then count as unknown. */
  limitWork(): void {
    workMeters.set(this.#simulation.cluster.sim, this.work);
  }

  /** Returns the same text for the containers of a service's tasks that have one spec. */
  #groupOf({ id, task }: Container): string {
    const stored = task && this.#store.get('task', task.taskID);
    return stored ? JSON.stringify([stored.ServiceID, stored.Spec]) : id;
  }

  get poweredOff(): ReadonlySet<string> {
    const { engines } = this.#simulation.cluster;
    return new Set(
      engines.flatMap(({ power, membership }) => (power === 'off' && membership ? membership.nodeID : [])),
    );
  }

  /** The text of the images file, with the records that the trial has added. */
  get images(): string | undefined {
    return this.#simulation.cluster.config.images;
  }

  /** The cluster's clock as an API timestamp. */
  get timestamp(): string {
    return this.#simulation.cluster.sim.timestamp;
  }

  /** Adds an image that is known to exist to the simulated registry, if the registry lacks it. */
  provideImage(image: string): void {
    const { registry } = this.#simulation.cluster;
    const reference = isImageReference(image) && parseReference(image);
    if (!reference || registry.known(reference)) return;
    const { repository, tag, digest = digestFromName('provided', image) } = reference;
    const definition = registry.catalogue.get(repository, tag);
    registry.recordPush(familiarName(reference), { definition, id: digestFromName('image', image), digest });
  }

  /** Updates a service's spec, or rolls the service back. */
  async changeService(name: string, edit: ((spec: ServiceSpec) => ServiceSpec) | 'rollback'): Promise<void> {
    const { services } = this.client;
    const { ID, Version, Spec } = await services.inspect(name);
    if (edit === 'rollback') await services.update(ID, Version.Index, Spec, { rollback: 'previous' });
    else await services.update(ID, Version.Index, edit(Spec));
  }

  /** Sets a node's availability, or adds labels. */
  async changeNode(name: string, change: Partial<Pick<NodeSpec, 'Availability' | 'Labels'>>): Promise<void> {
    const { ID, Version, Spec } = await this.client.nodes.inspect(name);
    const Labels = { ...Spec.Labels, ...change.Labels };
    await this.client.nodes.update(ID, Version.Index, { ...Spec, ...change, Labels });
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
   * Advances the clock by up to `milliseconds`, and returns true as soon as `enough` does. `enough` is called after
   * each change in the swarm, and every `pulse` milliseconds for changes that bypass the managers. The clock stops
   * early once `stop` is aborted.
   */
  async pass(
    milliseconds: number,
    enough: () => Promise<boolean> | boolean = () => false,
    pulse = Number.POSITIVE_INFINITY,
    stop?: { readonly aborted: boolean },
  ): Promise<boolean> {
    const { live, cluster } = this.#simulation;
    // Round a remainder below a microsecond up, or a loop that waits for a deadline would never end.
    const until = cluster.sim.now + Math.max(Math.round(milliseconds * 1_000), Math.sign(milliseconds));
    this.#changed = true;
    let look = cluster.sim.now;
    let changed = look;
    for (;;) {
      if (this.#changed || cluster.sim.now >= look) {
        if (this.#changed) changed = cluster.sim.now;
        this.#changed = false;
        look = cluster.sim.now - changed < quietPeriod ? cluster.sim.now + pulse * 1_000 : Number.POSITIVE_INFINITY;
        if (await enough()) return true;
      }
      if (cluster.sim.now >= until || stop?.aborted) return false;
      await live.pacer.advanceTo(Math.min(cluster.sim.next ?? until, until, look));
      await this.yieldToHost();
    }
  }

  /** Yields to the event loop once per time slice, to keep the editor responsive. */
  async yieldToHost(): Promise<void> {
    if (this.#host.now() - this.#lastYield < sliceTarget) return;
    await new Promise<void>((resolve) => {
      this.#host.schedule(0, resolve);
    });
    this.#lastYield = this.#host.now();
  }

  close(): Promise<void> {
    return this.#simulation.close();
  }

  [Symbol.asyncDispose](): Promise<void> {
    return this.close();
  }
}

/** Replaces the seed in a saved state's header or first record. Other lines are returned unchanged. */
function withSeed(line: string, seed: number): string {
  if (!/^\{"(?:swarmscope"|kind":"head")/.test(line)) return line;
  const record = JSON.parse(line) as { readonly config: object };
  return JSON.stringify({ ...record, config: { ...record.config, seed } });
}
