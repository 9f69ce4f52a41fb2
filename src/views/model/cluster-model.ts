import type { LabClock, NetworkResource } from '../../api';
import type { EngineClient } from '../../client/engine-client';
import { EngineApiError } from '../../client/transport';
import { parseTimestamp } from '../../sim';
import { AssumedImages } from './assumed-images';
import type { Change } from './cluster-state';
import { ClusterState, isEmpty, noChange } from './cluster-state';
import { DataListing, isData } from './data-listing';
import { Health } from './health';
import { NextLook } from './next-look';
import { settlingServices } from './settling';
import { Stale, some } from './stale';
import { TaskListing } from './task-listing';
import { WaitReasons } from './wait-reasons';

/** How often things are looked at, in wall milliseconds. */
const pace = {
  /** Events that come together are answered by one refresh. */
  debounce: 40,
  /** However much happens, looks begin this far apart. */
  apart: 250,
  /** Tasks of a real swarm have no events: how often those on their way are looked at, and how long after the last change. */
  lively: 700,
  patience: 9_000,
  /** The same when nothing has changed for longer. */
  slow: 4_000,
  /** A settled real swarm. */
  idle: 15_000,
  /** After a stream broke or a listing was refused; and when that happens again. */
  again: 250,
  reconnect: 1_000,
};

/** An engine that makes no docker_gwbridge, as on Windows, is not asked for it for ever. */
const mostBridgeLooks = 10;

export type ModelState = 'stopped' | 'starting' | 'running' | 'failed';

/**
 * A live picture of the cluster for the faces. It listens to the engine's events and lists again only what they name. A
 * simulation also tells which tasks changed, so nothing else is asked there. Of a real swarm the tasks that are on their way
 * are looked at, slower when nothing changes. Not here: anything about how it is shown.
 */
export class ClusterModel {
  readonly objects = new ClusterState();
  readonly #client: EngineClient;
  readonly #listeners = new Set<(change: Change) => void>();
  #state: ModelState = 'stopped';
  #failure = '';
  #swarm = 'inactive';
  #name = '';
  #clock: LabClock | undefined;
  #clockReadAt = 0;
  /** Milliseconds by which a real engine's clock is ahead of this machine's. */
  #skew = 0;
  #stale = new Stale();
  readonly #next = new NextLook(() => this.#look());
  readonly #tasks: TaskListing;
  /** Why tasks wait, where the engine's own lists do not say. */
  readonly waits: WaitReasons;
  readonly assumed: AssumedImages;
  readonly health: Health = new Health(this, (services) => this.#emit({ ...noChange(), services }));
  readonly data: DataListing;
  /** When a look last found something new. */
  #changedAt = 0;
  readonly #unsure = new Set<string>();
  #bridgeLooks = 0;
  /** Listings that were refused since one was not. */
  #refused = 0;
  /** Something happened in the present while an earlier moment was shown. */
  #missed = false;
  #refreshing: Promise<void> | undefined;
  /** Called when all but the tasks of a large cluster is there. */
  #opened = (): void => {};
  #abort: AbortController | undefined;
  #requests = 0;
  /** Only what the managers' store has is listed: all else of the moment on show is not known yet. */
  #glancing = false;
  /** Objects that were forgotten, and not told of yet. */
  #gone: Change = noChange();

  constructor(client: EngineClient) {
    this.#client = client;
    this.waits = new WaitReasons(client, this.objects, (service) =>
      this.#emit({ ...noChange(), services: new Set([service]) }),
    );
    this.assumed = new AssumedImages(client, this.objects, (services) =>
      this.#emit({ ...noChange(), services: new Set(services) }),
    );
    this.data = new DataListing(client, () => this.redraw());
    this.#tasks = new TaskListing(client, this.objects, {
      tell: (change) => this.#tell(change),
      opened: () => this.#opened(),
      worked: (milliseconds) => this.#next.rest(2 * milliseconds),
    });
  }

  get state(): ModelState {
    return this.#state;
  }

  /** Why the model could not start. */
  get failure(): string {
    return this.#failure;
  }

  /** `LocalNodeState` of the node at the other end (API-80), `worker`, or `off` when all simulated machines are. */
  get swarm(): string {
    return this.#swarm;
  }

  /** Name of the node at the other end. */
  get nodeName(): string {
    return this.#name;
  }

  /** Whether the other end is a simulation. */
  get simulated(): boolean {
    return this.#clock !== undefined;
  }

  get clock(): LabClock | undefined {
    return this.#clock;
  }

  /** Number of refreshes so far: a measure of work done. */
  get refreshes(): number {
    return this.#requests;
  }

  /** Whether the model waits for an event and has no look planned. */
  get isResting(): boolean {
    return this.#state === 'running' && !this.#refreshing && !this.#next.isPlanned;
  }

  /** The cluster's present: virtual for a simulation. */
  now(): string {
    const clock = this.#clock;
    if (!clock) return new Date(Date.now() + this.#skew).toISOString();
    if (clock.paused || clock.speed === 0) return clock.now;
    const passed = (Date.now() - this.#clockReadAt) * clock.speed;
    return new Date(parseTimestamp(clock.now) / 1_000 + passed).toISOString();
  }

  /** Calls the listener after each refresh that changed something; returns how to stop that. */
  onDidChange(listener: (change: Change) => void): () => void {
    this.#listeners.add(listener);
    return () => this.#listeners.delete(listener);
  }

  /** Another cluster is being opened: until `start` there is nothing to see. */
  opening(): void {
    this.stop();
    this.#state = 'starting';
    this.#emit({ ...noChange(), clock: true });
  }

  /**
   * Lists everything and begins to follow; the tasks of a large cluster come later, as changes. Rejects with the engine's
   * refusal; then `state` is `failed`.
   */
  async start(): Promise<void> {
    this.opening();
    const abort = new AbortController();
    this.#abort = abort;
    try {
      void this.#follow(
        abort,
        (signal) => this.#client.system.events({ signal }),
        (event) => {
          if (isData(event.Type)) this.data.touch();
          return this.#stale.take(event);
        },
      );
      void this.#follow(
        abort,
        (signal) => this.#client.lab.changes(signal),
        (change) => this.#stale.change(change),
      );
      this.#stale = Stale.everything();
      const opened = new Promise<void>((done) => {
        this.#opened = done;
      });
      const listed = this.#refresh();
      await Promise.race([listed, opened]);
      if (abort.signal.aborted) return;
      this.#state = 'running';
      this.#emit({ ...noChange(), clock: true });
      listed.catch((error: unknown) => this.#lost(error));
    } catch (error) {
      this.fail(error);
      throw error;
    }
  }

  /** There is no cluster to follow, and why. */
  fail(error: unknown): void {
    this.stop();
    this.#state = 'failed';
    this.#failure = error instanceof Error ? error.message : String(error);
    this.#emit({ ...noChange(), clock: true });
  }

  stop(): void {
    this.#abort?.abort();
    this.#abort = undefined;
    this.#next.cancel();
    this.#state = 'stopped';
    this.#clock = undefined;
    this.#glancing = false;
    this.#stale = new Stale();
    this.#clear();
  }

  /** Lists everything again at once; resolves when that is done. */
  async refresh(): Promise<void> {
    this.#glancing = false;
    if (!this.#abort) return;
    this.#stale = Stale.everything();
    await this.#refresh();
  }

  /** Another history is on show, in which the same ID and version may be another object: nothing is compared. */
  async anew(): Promise<void> {
    this.#clear();
    await this.refresh();
    this.#emit({ ...noChange(), clock: true });
  }

  /** Lists nodes, services, tasks and the swarm's networks, and nothing else before the next `refresh`: what can be told of an earlier moment at once. */
  async glance(): Promise<void> {
    if (!this.#abort || this.#swarm !== 'active') return;
    this.#stale = Stale.everything();
    this.#glancing = true;
    await this.#refresh();
  }

  /** Tasks of a service (or of all) may have changed: the engine's own signal, or the end of a command. */
  touch(serviceID?: string): void {
    if (!this.#abort) return;
    if (serviceID === undefined) {
      this.#stale.services = 'all';
      this.#stale.tasks = 'all';
    } else this.#stale.addService(serviceID);
    this.#soon();
  }

  /** Something may have changed that no event tells: soon everything is listed again. */
  touchAll(): void {
    if (!this.#abort) return;
    this.#stale = Stale.everything();
    this.#soon();
  }

  /** Asks the faces to draw again, although no object has changed. */
  redraw(): void {
    this.#emit({ ...noChange(), clock: true });
  }

  /** The clock was paused, set going, or given another speed. */
  setClock(clock: LabClock): void {
    this.#clock = clock;
    this.#clockReadAt = Date.now();
    this.#emit({ ...noChange(), clock: true });
    this.touch();
  }

  /** Hears what a stream tells, and opens it again when it breaks. `take` marks what is stale, if anything is. */
  async #follow<T>(
    abort: AbortController,
    open: (signal: AbortSignal) => AsyncIterable<T>,
    take: (told: T) => boolean,
  ): Promise<void> {
    const { signal } = abort;
    while (!signal.aborted) {
      const began = Date.now();
      try {
        for await (const told of open(signal)) {
          if (signal.aborted) return;
          // An earlier moment does not change.
          if (this.#clock?.present) this.#missed = true;
          else if (take(told)) this.#soon();
        }
      } catch (error) {
        if (error instanceof EngineApiError && error.status === 404) return; // A real engine has no such stream.
        // It broke: what was missed is listed again below.
      }
      const wait = Date.now() - began > pace.reconnect ? pace.again : pace.reconnect;
      do await new Promise((done) => setTimeout(done, wait));
      while (this.#swarm === 'off' && !signal.aborted);
      if (signal.aborted || this.#state !== 'running') continue;
      this.#stale = Stale.everything();
      this.#soon();
    }
  }

  #soon(): void {
    // Of a swarm that is new to this node nothing is known yet.
    if (this.#swarm !== 'active') this.#stale = Stale.everything();
    this.#next.planSoon(pace.debounce);
  }

  /** A refresh that nobody waits for. A real engine that went away is lost; a refusal may pass, and is tried again. */
  #look(): void {
    this.#refresh().catch((error: unknown) => this.#lost(error));
  }

  #lost(error: unknown): void {
    if (this.#state === 'running' && !this.#clock && !(error instanceof EngineApiError)) this.fail(error);
    else if (this.#abort) {
      this.#stale = Stale.everything(); // what was to be listed still is
      this.#next.planSoon(this.#refused++ === 0 ? pace.again : pace.reconnect);
    }
  }

  /** One refresh at a time; what became stale meanwhile is refreshed after it. */
  async #refresh(): Promise<void> {
    while (this.#refreshing) await this.#refreshing.catch(() => {});
    const abort = this.#abort;
    if (!abort) return;
    this.#refreshing = this.#list(abort);
    try {
      await this.#refreshing;
    } finally {
      this.#refreshing = undefined;
    }
  }

  async #list(abort: AbortController): Promise<void> {
    const stale = this.#stale;
    this.#stale = new Stale();
    // A simulation names the services whose tasks changed.
    if (!this.#clock) stale.spread(this.objects);
    this.#requests++;
    this.#next.rest(pace.apart);
    if (this.#lacksBridge) {
      stale.networks = true;
      this.#bridgeLooks++;
    }
    if (stale.watched.size > 0) {
      const tasks = await this.#tasks.tasksOf(stale.watched);
      if (abort.signal.aborted) return;
      for (const id of this.objects.withOtherTasks(tasks, stale.watched)) stale.addService(id);
      if (stale.isEmpty) return this.#planNext();
    }
    const full = !this.#glancing && stale.nodes && stale.services === 'all' && stale.tasks === 'all';
    if (full) {
      this.#missed = false;
      this.data.touch();
      const info = await this.#client.system.info().catch(async (error: unknown) => {
        if (!(await this.#allOff())) throw error;
        return undefined;
      });
      if (!info) return this.#showAllOff(abort);
      this.#swarm = info.Swarm.LocalNodeState;
      this.#name = info.Name;
      this.#skew = Date.parse(String(info.SystemTime)) - Date.now() || 0;
      if (!info.Swarm.ControlAvailable) this.#swarm = info.Swarm.LocalNodeState === 'active' ? 'worker' : this.#swarm;
    }
    const control = this.#swarm === 'active';
    const { services: staleServices, tasks: staleTasks } = stale;
    const [nodes, services, networks, containers, clock] = await Promise.all([
      stale.nodes && control ? this.#client.nodes.list() : undefined,
      control && some(staleServices)
        ? this.#client.services.list({
            status: true,
            ...(staleServices !== 'all' && { filters: { id: [...staleServices] } }),
          })
        : undefined,
      stale.networks ? this.#listNetworks() : undefined,
      stale.networks && !this.#glancing
        ? this.#client.containers.list({ filters: { 'is-task': ['false'] } })
        : undefined,
      full || this.#clock ? this.#client.lab.clock().catch(() => undefined) : undefined,
    ]);
    if (abort.signal.aborted) return;
    const change = noChange();
    if (full && !control) this.#forgetSwarm(change);
    if (nodes) for (const { id } of this.objects.nodes.replace(nodes)) change.nodes.add(id);
    if (services) {
      const scope = staleServices === 'all' ? undefined : staleServices;
      for (const { id, before, after } of this.objects.services.replace(services, scope)) {
        change.services.add(id);
        // A service whose counts changed without an event has tasks that changed.
        if (staleTasks !== 'all' && !staleTasks.has(id) && after) this.#stale.addTasksOf(id);
        for (const vip of [...(before?.Endpoint.VirtualIPs ?? []), ...(after?.Endpoint.VirtualIPs ?? [])]) {
          change.networks.add(vip.NetworkID);
        }
      }
    }
    if (networks) for (const { id } of this.objects.networks.replace(networks)) change.networks.add(id);
    if (containers) {
      for (const { before, after } of this.objects.containers.replace(containers)) {
        for (const container of [before, after]) {
          for (const settings of Object.values(container?.NetworkSettings.Networks ?? {})) {
            if (settings.NetworkID) change.networks.add(settings.NetworkID);
          }
        }
      }
    }
    if (clock) {
      const known = this.#clock;
      change.clock =
        clock.paused !== known?.paused ||
        clock.speed !== known?.speed ||
        (clock.present && clock.now) !== (known?.present && known?.now);
      this.#clockReadAt = Date.now();
    }
    if (full || clock) this.#clock = clock;
    const changed = change.services;
    if (control && some(staleTasks)) await this.#tasks.list(staleTasks, change, abort.signal);
    else this.#tell(change);
    this.#refused = 0;
    if (abort.signal.aborted) return;
    this.#note(changed, staleTasks);
    this.health.look();
    this.#planNext();
  }

  /** What a look found changed is looked at until it does not change: counts and tasks are not of the same moment. */
  #note(changed: ReadonlySet<string>, looked: ReadonlySet<string> | 'all'): void {
    if (this.#clock) {
      if (!this.#clock.present) this.waits.look(changed);
      void this.assumed.look(changed).catch(() => {});
      return;
    }
    if (looked === 'all') this.#unsure.clear();
    else for (const id of looked) this.#unsure.delete(id);
    for (const id of changed) this.#unsure.add(id);
    if (changed.size > 0) this.#changedAt = Date.now();
  }

  /** At a glance only those of the swarm are known; a node's own stay as they were. */
  async #listNetworks(): Promise<readonly NetworkResource[]> {
    if (!this.#glancing) return this.#client.networks.list();
    const own = this.objects.networks.values().filter(({ Scope }) => Scope !== 'swarm');
    return [...(await this.#client.networks.list({ scope: ['swarm'] })), ...own];
  }

  /** Whether no engine can answer because every simulated machine is switched off. */
  async #allOff(): Promise<boolean> {
    const machines = await this.#client.lab.nodes().catch(() => []);
    return machines.length > 0 && machines.every((machine) => machine.power === 'off');
  }

  /** Nothing can be listed, and nothing happens, before a machine is switched on: that is told. */
  async #showAllOff(abort: AbortController): Promise<void> {
    const clock = await this.#client.lab.clock().catch(() => undefined);
    if (abort.signal.aborted) return;
    const change = noChange();
    this.#swarm = 'off';
    this.#clock = clock;
    this.#clockReadAt = Date.now();
    this.#forgetSwarm(change);
    for (const network of this.objects.networks.replace([])) change.networks.add(network.id);
    this.objects.containers.replace([]);
    this.#emit(change);
  }

  #forgetSwarm(change: Change): void {
    this.health.clear();
    for (const node of this.objects.nodes.replace([])) change.nodes.add(node.id);
    for (const service of this.objects.services.replace([])) change.services.add(service.id);
    for (const id of this.objects.replaceTasks([]).tasks) change.tasks.add(id);
    change.clock = true;
  }

  /** Decides whether and when to look again. */
  #planNext(): void {
    if (this.#missed && !this.#clock?.present) this.#stale = Stale.everything();
    if (!this.#stale.isEmpty) {
      this.#next.planSoon(pace.debounce);
      return;
    }
    const bridge = this.#lacksBridge && !this.#clock?.paused;
    // A simulation tells of every other change.
    if (this.#clock && !bridge) return;
    const settling = this.#clock ? [] : settlingServices(this.objects);
    const unsure = [...this.#unsure];
    const restless = settling.length + unsure.length > 0;
    const lively = bridge || Date.now() - this.#changedAt < pace.patience;
    let delay = restless || bridge ? (lively ? pace.lively : pace.slow) : pace.idle;
    if (unsure.some((id) => !this.objects.isOfOneMoment(id))) delay = pace.apart;
    this.#next.plan(delay, () => {
      for (const id of unsure) this.#stale.addService(id);
      for (const id of settling) this.#stale.watched.add(id);
      if (restless || bridge) return;
      this.#stale.services = 'all'; // the counts; tasks follow where they differ
      this.#stale.nodes = true;
    });
  }

  /** Engines make docker_gwbridge a moment after they join a swarm, and no event tells of that. */
  get #lacksBridge(): boolean {
    if (this.#swarm !== 'active' || this.#clock?.present || this.#bridgeLooks > mostBridgeLooks) return false;
    return !this.objects.networks.values().some(({ Name }) => Name === 'docker_gwbridge');
  }

  /** Forgets all objects; that they are gone is told with the next change. */
  #clear(): void {
    const { nodes, services, networks, tasks } = this.objects;
    for (const { ID } of nodes.values()) this.#gone.nodes.add(ID);
    for (const { ID } of services.values()) this.#gone.services.add(ID);
    for (const { Id } of networks.values()) this.#gone.networks.add(Id);
    for (const { ID } of tasks.values()) this.#gone.tasks.add(ID);
    this.objects.clear();
    this.waits.clear();
    this.data.clear();
    this.health.clear();
  }

  /** Passes a change on if there is anything in it, and says whether there was. */
  #tell(change: Change): boolean {
    if (isEmpty(change)) return false;
    this.health.touch(change.services);
    this.#emit(change);
    return true;
  }

  #emit(change: Change): void {
    if (!isEmpty(this.#gone)) {
      merge(change, this.#gone);
      this.#gone = noChange();
    }
    for (const listener of [...this.#listeners]) listener(change);
  }
}

function merge(change: Change, more: Change): void {
  for (const key of ['nodes', 'services', 'networks', 'tasks'] as const)
    for (const id of more[key]) change[key].add(id);
}
