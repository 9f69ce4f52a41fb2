import { isEqual } from 'es-toolkit/predicate';
import type { LabClock } from '../../api';
import type { EngineClient } from '../../client/engine-client';
import { eraOfRelease } from '../../simulation/network/eras/era';
import { AssumedImages } from './assumed-images';
import type { Change } from './cluster-state';
import { ClusterState, isEmpty, noChange } from './cluster-state';
import type { Connection, Outage } from './connection';
import { ConnectionWatch, describeOutage, findOutage, outageOf, retryPause, swarmStateOf } from './connection';
import { DataListing, isDataType } from './data-listing';
import { followStream } from './follow-stream';
import { Health } from './health';
import {
  changeOfAll,
  listNetworks,
  mergeChangeInto,
  removeSwarmObjects,
  storeLists,
  storeServices,
} from './list-changes';
import { NodeFaults } from './node-faults';
import { refreshDelays as delays } from './refresh-delays';
import { RefreshTimer } from './refresh-timer';
import { settlingServices } from './settling';
import { hasStaleIds, StaleSet } from './stale-set';
import type { Survivors } from './stored-swarm';
import { askMachines, managersOff, StoredSwarm } from './stored-swarm';
import { SwarmTime } from './swarm-time';
import { TaskListing } from './task-listing';
import { WaitReasons } from './wait-reasons';

/** The most polls for the network docker_gwbridge, which some engines, such as those on Windows, never create. */
const maxBridgePolls = 10;

export type ModelState = 'stopped' | 'starting' | 'running' | 'failed';

/**
 * The cluster's live state, for all views. It subscribes to the engine's events, and lists again only the objects that
 * they name.
 *
 * A simulation also reports changed tasks, so it needs no polling. On a real swarm, the model polls unsettled tasks,
 * less often while nothing changes. While the manager doesn't confirm the lists, the model keeps them, marks them as
 * old in `connection`, and retries.
 */
export class ClusterModel {
  readonly objects = new ClusterState();
  readonly #client: EngineClient;
  readonly #listeners = new Set<(change: Change) => void>();
  #state: ModelState = 'stopped';
  #failure = '';
  #swarm = 'inactive';
  nodeName = '';
  /** The era of the displayed swarm, which may differ from the setting. */
  era = eraOfRelease();
  readonly #time = new SwarmTime();
  #stale = new StaleSet();
  readonly #timer = new RefreshTimer(() => void this.#refresh().catch(() => {}));
  readonly #watch = new ConnectionWatch({
    probe: () =>
      this.#swarm === 'active' ? this.#client.nodes.list({ role: ['manager'] }) : this.#client.system.version(),
    onProbeFailed: (error) => this.#lose(outageOf(error)),
    onAged: () => this.redraw(),
  });
  readonly #tasks: TaskListing;
  /** The reasons why tasks are pending, for cases in which the engine's task list gives none. */
  readonly waits: WaitReasons;
  readonly assumed: AssumedImages;
  readonly health: Health = new Health(this, (services) => this.#emit({ ...noChange(), services }));
  readonly data: DataListing;
  readonly faults: NodeFaults;
  /** The time at which a refresh last found a change. */
  #changedAt = 0;
  readonly #unsure = new Set<string>();
  #bridgePolls = 0;
  /** True if the last listing failed. */
  #hasFailed = false;
  /** The number of retries since the last successful refresh. */
  #retries = 0;
  /** True if the live cluster changed while the views showed the past. */
  #missed = false;
  #refreshing: Promise<void> | undefined;
  /** Resolves `start`'s promise, on an outage or once the objects are loaded. A large cluster's tasks may follow. */
  #opened = (): void => {};
  #abort: AbortController | undefined;
  #streams: AbortController | undefined;
  #requests = 0;
  /** True if only the managers' objects are loaded, because the rest of a past moment isn't available yet. */
  #listsOnly = false;
  /** False while the lists are empty only because they haven't been read. */
  isListed = false;
  readonly #stored: StoredSwarm;
  /** Removed objects that listeners haven't been notified of yet. */
  #gone: Change = noChange();

  constructor(client: EngineClient) {
    this.#client = client;
    this.#stored = new StoredSwarm(client, this.objects);
    this.waits = new WaitReasons(client, this.objects, (service) =>
      this.#emit({ ...noChange(), services: new Set([service]) }),
    );
    this.assumed = new AssumedImages(client, this.objects, (services) =>
      this.#emit({ ...noChange(), services: new Set(services) }),
    );
    this.data = new DataListing(this.#stored.lists, () => this.redraw());
    this.faults = new NodeFaults(client, this, () =>
      this.#emit({ ...noChange(), nodes: new Set(this.objects.nodes.values().map(({ ID }) => ID)) }),
    );
    this.#tasks = new TaskListing(this.#stored.lists, this.objects, {
      onChange: (change) => this.#emitIfChanged(change),
      onOpened: () => this.#opened(),
      onFinished: (milliseconds) => this.#timer.throttle(2 * milliseconds),
    });
  }

  get state(): ModelState {
    return this.#state;
  }

  /** Returns the connection's state. A change of that state, or of the data's age, is emitted as a clock change. */
  get connection(): Connection {
    return this.#watch.state;
  }

  /** Returns the tasks that still run, while all simulated managers are off. */
  get survivors(): Survivors | undefined {
    return this.connection.outage?.cause === 'managers-off' ? this.#stored.survivors : undefined;
  }

  /** Returns the reason why the model couldn't start. */
  get failure(): string {
    return this.#failure;
  }

  /** Returns the connected node's `LocalNodeState` (API-80), `worker`, or `off` if all simulated machines are off. */
  get swarm(): string {
    return this.#swarm;
  }

  get simulated(): boolean {
    return this.#time.clock !== undefined;
  }

  get clock(): LabClock | undefined {
    return this.#time.clock;
  }

  get refreshes(): number {
    return this.#requests;
  }

  /** Returns true if no refresh is running or scheduled. */
  get isIdle(): boolean {
    return this.#state === 'running' && !this.#refreshing && !this.#timer.isScheduled;
  }

  /** Returns the cluster's current time, which is virtual for a simulation. */
  now(): string {
    return this.#time.now();
  }

  /** Calls the listener after each refresh that changed something. Returns the unsubscribe function. */
  onDidChange(listener: (change: Change) => void): () => void {
    this.#listeners.add(listener);
    return () => this.#listeners.delete(listener);
  }

  /** Clears the model while another cluster is being opened, until `start`. */
  opening(): void {
    this.stop();
    this.#state = 'starting';
    this.redraw();
  }

  /**
   * Lists everything and subscribes to events. A large cluster's tasks arrive later, as changes. If the engine refuses,
   * rejects and sets `state` to `failed`. A real swarm is then retried, and `state` becomes `running` once it answers.
   */
  async start(): Promise<void> {
    this.opening();
    const abort = new AbortController();
    this.#abort = abort;
    this.#subscribe();
    this.#client.lab.clock().catch(() => abort.signal.aborted || this.#watch.expectAnswer());
    this.#stale = StaleSet.everything();
    try {
      // During an outage, this promise resolves before the refresh rejects, so `start` doesn't throw.
      await new Promise<void>((done, fail) => {
        this.#opened = done;
        this.#refresh().then(done, fail);
      });
    } catch (error) {
      if (abort.signal.aborted) return;
      this.fail(error);
      throw error;
    }
    if (abort.signal.aborted) return;
    if (this.#state === 'failed') throw new Error(this.#failure);
    if (!this.connection.outage) this.#confirm(true);
    this.#state = 'running';
    this.redraw();
  }

  /** Stops the model, and records why the cluster can't be followed. */
  fail(error: unknown): void {
    this.stop();
    this.#state = 'failed';
    this.#failure = error instanceof Error ? error.message : String(error);
    this.redraw();
  }

  stop(): void {
    this.#abort?.abort();
    this.#abort = undefined;
    this.#streams?.abort();
    this.#timer.cancel();
    this.#watch.reset();
    this.#hasFailed = false;
    this.#retries = 0;
    this.#state = 'stopped';
    this.#time.forgetClock();
    this.era = '1.12';
    this.#listsOnly = false;
    this.#stale = new StaleSet();
    this.#clear();
  }

  /** Lists everything. If that fails, rejects with the cause in plain words. */
  async refresh(): Promise<void> {
    this.#listsOnly = false;
    this.#stored.isShown = false;
    if (!this.#abort) return;
    this.#stale = StaleSet.everything();
    await this.#refresh().catch((error: unknown) => {
      const outage = findOutage(error, this.simulated);
      if (!outage) throw error;
      if (this.#abort && !this.connection.outage) this.#lose(outage);
      throw new Error(describeOutage(outage)[1], { cause: error });
    });
  }

  /** Discards and relists all objects, because another history may reuse an ID and version for a different object. */
  async reload(): Promise<void> {
    this.#clear();
    await this.refresh();
    this.#emit({ ...noChange(), clock: true });
  }

  /** Lists only nodes, services, tasks and swarm networks until the next `refresh`. A past moment has them at once. */
  async refreshLists(): Promise<void> {
    if (!this.#abort || this.#swarm !== 'active') return;
    this.#stale = StaleSet.everything();
    this.#listsOnly = true;
    await this.#refresh();
  }

  /** Marks one service or all services as stale, after a signal from the engine or the end of a command. */
  touch(serviceID?: string): void {
    if (!this.#abort) return;
    if (serviceID === undefined) {
      this.#stale.services = 'all';
      this.#stale.tasks = 'all';
    } else this.#stale.addService(serviceID);
    this.#refreshSoon();
  }

  /** Schedules a full refresh, for changes that have no event. */
  touchAll(): void {
    if (!this.#abort) return;
    // Without a leader, the refresh that is under way may hang for a long time.
    if (this.#refreshing && this.#time.clock) void this.faults.read();
    this.#stale = StaleSet.everything();
    this.#refreshSoon();
  }

  /** Makes the views redraw, although no object has changed. */
  redraw(): void {
    this.#emit({ ...noChange(), clock: true });
  }

  /** Records that the clock was paused, resumed or given another speed. */
  setClock(clock: LabClock): void {
    this.#time.takeClock(clock);
    this.redraw();
    this.touch();
  }

  #subscribe(): void {
    this.#streams?.abort();
    this.#streams = new AbortController();
    const { signal } = this.#streams;
    void this.#follow(
      signal,
      () => this.#client.system.events({ signal }),
      (event) => {
        if (isDataType(event.Type)) this.data.takeEvent(event, this.simulated && this.objects.services.size === 0);
        return this.#stale.addEvent(event);
      },
    );
    void this.#follow(
      signal,
      () => this.#client.lab.changes(signal),
      (change) => this.#stale.addLabChanges(change),
    );
  }

  /** `take` marks stale objects, and returns true if there are any. */
  #follow<T>(signal: AbortSignal, open: () => AsyncIterable<T>, take: (message: T) => boolean): Promise<void> {
    return followStream(signal, open, {
      onMessage: (message) => {
        // A past moment doesn't change, so only record that an event was missed.
        if (this.#time.clock?.present) this.#missed = true;
        else if (take(message)) this.#refreshSoon();
      },
      isSimulated: () => this.simulated,
      isOff: () => this.#swarm === 'off',
      onReopen: () => {
        if (this.#state !== 'running') return;
        this.#stale = StaleSet.everything();
        this.#refreshSoon();
      },
    });
  }

  #refreshSoon(): void {
    // The node may just have joined a swarm, so list everything.
    if (this.#swarm !== 'active') this.#stale = StaleSet.everything();
    this.#timer.scheduleThrottled(delays.debounce);
  }

  #onRefreshError(error: unknown): void {
    const outage = findOutage(error, this.simulated);
    const isFirst = !this.#hasFailed && this.connection.kind === 'current';
    this.#hasFailed = true;
    // Don't treat the first error response as an outage: it may be about an object that was just removed, and is
    // retried at once.
    if (outage && !(isFirst && outage.cause === 'refused')) this.#lose(outage);
    else this.#retryAfter(isFirst ? delays.again : delays.reconnect);
  }

  #retryAfter(delay: number): void {
    this.#stale = StaleSet.everything(); // Reload everything, because the failed refresh didn't update its objects.
    this.#timer.cancel();
    this.#timer.scheduleThrottled(delay);
  }

  /** Records an outage: marks the data as old or never read, and schedules a retry. */
  #lose(outage: Outage): void {
    const isNews = !isEqual(outage, this.connection.outage);
    this.#watch.lose(outage, this.simulated && this.isListed);
    this.#retryAfter(this.#time.clock ? delays.reconnect : retryPause(this.#retries++));
    if (!this.#time.clock) {
      // Close the streams, because each attempt to reopen one could be another SSH login.
      this.#streams?.abort();
      if (this.connection.kind === 'unread') [this.#state, this.#failure] = ['failed', describeOutage(outage)[1]];
    }
    this.#opened();
    if (isNews) this.redraw();
  }

  /** Records that the manager answered. After an outage, only a complete refresh makes the data current again. */
  #confirm(isComplete: boolean): void {
    const { outage } = this.connection;
    if (outage && !isComplete) return;
    this.#watch.confirm(this.simulated);
    if (!outage) return;
    this.#retries = 0;
    this.#state = 'running';
    if (this.#streams?.signal.aborted) {
      this.#subscribe();
      this.touchAll(); // The event streams were closed, so changes during this refresh were missed.
    }
    this.redraw();
  }

  /** Runs one refresh at a time. Objects that become stale meanwhile are refreshed afterwards. */
  async #refresh(): Promise<void> {
    while (this.#refreshing) await this.#refreshing.catch(() => {});
    const abort = this.#abort;
    if (!abort) return;
    this.#refreshing = this.#list(abort);
    try {
      await this.#refreshing;
    } catch (error) {
      if (!abort.signal.aborted) this.#onRefreshError(error);
      throw error;
    } finally {
      this.#refreshing = undefined;
    }
  }

  async #list(abort: AbortController): Promise<void> {
    const stale = this.connection.outage ? StaleSet.everything() : this.#stale;
    this.#stale = new StaleSet();
    // Guess the affected services only on a real swarm: a simulation reports the services whose tasks changed.
    if (!this.#time.clock) stale.addAffectedServices(this.objects);
    this.#requests++;
    this.#timer.throttle(delays.apart);
    if (this.#lacksBridge) {
      stale.networks = true;
      this.#bridgePolls++;
    }
    if (stale.watched.size > 0) {
      const tasks = await this.#tasks.tasksOf(stale.watched);
      if (abort.signal.aborted) return;
      for (const id of this.objects.servicesWithChangedTasks(tasks, stale.watched)) stale.addService(id);
      this.#confirm(false);
      if (stale.isEmpty) return this.#scheduleNext();
    }
    const isComplete = stale.nodes && stale.services === 'all' && stale.tasks === 'all';
    const full = isComplete && !this.#listsOnly;
    if (full) {
      this.#missed = false;
      const { info, managerOff } = await askMachines(this.#client);
      if (managerOff) return this.#showManagersOff(managerOff, abort);
      if (!info) return this.#showAllOff(abort);
      if (abort.signal.aborted) return;
      this.nodeName = info.Name;
      this.era = eraOfRelease(info.ServerVersion);
      this.#time.takeSystemTime(String(info.SystemTime));
      this.#swarm = swarmStateOf(info.Swarm, !this.simulated && this.objects.nodes.size > 0);
      // Without a leader, the requests below fail or wait.
      if (this.survivors) this.#lose({ cause: 'no-leader', error: '' });
      if (this.simulated && info.Swarm.ControlAvailable) await this.#listStored(this.connection.outage, abort.signal);
    }
    const control = this.#swarm === 'active';
    const { services: staleServices, tasks: staleTasks } = stale;
    const clockRead = full || this.#time.clock ? this.#client.lab.clock().catch(() => undefined) : undefined;
    if (stale.nodes && !this.#listsOnly)
      void clockRead?.then((clock) => (clock && !abort.signal.aborted ? this.faults.read() : undefined));
    const [nodes, services, networks, containers, clock] = await Promise.all([
      stale.nodes && control ? this.#client.nodes.list() : undefined,
      control && hasStaleIds(staleServices)
        ? this.#client.services.list({
            status: true,
            ...(staleServices !== 'all' && { filters: { id: [...staleServices] } }),
          })
        : undefined,
      stale.networks ? listNetworks(this.#client, this.objects, this.#listsOnly) : undefined,
      stale.networks && !this.#listsOnly
        ? this.#client.containers.list({ filters: { 'is-task': ['false'] } })
        : undefined,
      clockRead,
    ]).catch(async (error: unknown) => {
      // Update the clock even if the listing failed: a simulation's time keeps running without a leader.
      const clock = await clockRead;
      if (clock && !abort.signal.aborted && this.#time.takeClock(clock)) this.redraw();
      throw error;
    });
    if (abort.signal.aborted) return;
    const change = noChange();
    this.#stored.clear();
    if (isComplete) this.isListed = true;
    if (full) this.data.touch();
    if (full && !control) this.#forgetSwarm(change);
    storeLists(this.objects, { nodes, networks, containers }, change);
    if (services) {
      for (const id of storeServices(this.objects, services, staleServices, change)) {
        // If a service's counts changed without an event, its tasks changed too.
        if (staleTasks !== 'all' && !staleTasks.has(id)) this.#stale.addTasksOf(id);
      }
    }
    if (clock) change.clock = this.#time.takeClock(clock) || change.clock;
    else if (full) this.#time.forgetClock();
    const changed = change.services;
    if (control && hasStaleIds(staleTasks)) await this.#tasks.list(staleTasks, change, abort.signal);
    else this.#emitIfChanged(change);
    if (abort.signal.aborted) return;
    this.#hasFailed = false;
    if (full || nodes || services) this.#confirm(isComplete);
    this.#trackChanges(changed, staleTasks);
    this.health.diagnose();
    this.#scheduleNext();
  }

  /**
   * Records changed services. On a real swarm, they are polled until they stop changing, because their task counts and
   * their tasks come from separate requests.
   */
  #trackChanges(changed: ReadonlySet<string>, looked: ReadonlySet<string> | 'all'): void {
    if (this.#time.clock) {
      if (!this.#time.clock.present) this.waits.check(changed);
      void this.assumed.check(changed).catch(() => {});
      return;
    }
    if (looked === 'all') this.#unsure.clear();
    else for (const id of looked) this.#unsure.delete(id);
    for (const id of changed) this.#unsure.add(id);
    if (changed.size > 0) this.#changedAt = Date.now();
  }

  /** Shows the lists that the managers left, and the tasks that still run. */
  async #showManagersOff(manager: string, { signal }: AbortController): Promise<void> {
    const [clock] = await Promise.all([this.#client.lab.clock(), this.faults.read()]);
    if (signal.aborted) return;
    const isNewTime = this.#time.takeClock(clock);
    this.#swarm = 'active';
    this.nodeName = manager;

    await this.#listStored(managersOff, signal);
    const hasChanged = await this.#stored.readSurvivors(signal);
    if (signal.aborted) return;
    this.#lose(managersOff);
    if (hasChanged) this.#emit({ ...changeOfAll(this.objects), clock: true });
    else if (isNewTime) this.redraw();
  }

  /** Reads the lists from a simulated manager's disk, once in each outage. */
  async #listStored(outage: Outage | undefined, signal: AbortSignal): Promise<void> {
    const change = outage && !this.#stored.isShown && (await this.#stored.list(signal));
    if (!change) return;

    this.isListed = true;
    this.#watch.lose(outage, true);
    this.data.touch();
    await this.#tasks.list('all', change, signal);
  }

  /** Empties the model and notifies listeners. All machines are off, and none of them is a manager. */
  async #showAllOff(abort: AbortController): Promise<void> {
    const clock = await this.#client.lab.clock().catch(() => undefined);
    if (abort.signal.aborted) return;
    const change = noChange();
    this.#swarm = 'off';
    this.isListed = true;
    if (clock) this.#time.takeClock(clock);
    else this.#time.forgetClock();
    this.#forgetSwarm(change);
    storeLists(this.objects, { networks: [], containers: [] }, change);
    this.#confirm(true);
    this.#emit(change);
  }

  #forgetSwarm(change: Change): void {
    this.health.clear();
    removeSwarmObjects(this.objects, change);
    change.clock = true;
  }

  /** Schedules the next refresh, if one is needed. */
  #scheduleNext(): void {
    if (this.#missed && !this.#time.clock?.present) this.#stale = StaleSet.everything();
    if (!this.#stale.isEmpty) {
      this.#timer.scheduleThrottled(delays.debounce);
      return;
    }
    const bridge = this.#lacksBridge && !this.#time.clock?.paused;
    // A simulation reports every other change, so it needs no polling.
    if (this.#time.clock && !bridge) return;
    const settling = this.#time.clock ? [] : settlingServices(this.objects);
    const unsure = [...this.#unsure];
    const restless = settling.length + unsure.length > 0;
    const lively = bridge || Date.now() - this.#changedAt < delays.livelyFor;
    let delay = restless || bridge ? (lively ? delays.lively : delays.slow) : delays.idle;
    if (unsure.some((id) => !this.objects.countMatchesTasks(id))) delay = delays.apart;
    this.#timer.schedule(delay, () => {
      for (const id of unsure) this.#stale.addService(id);
      for (const id of settling) this.#stale.watched.add(id);
      if (restless || bridge) return;
      if (this.#swarm !== 'active') this.#stale = StaleSet.everything();
      this.#stale.services = 'all'; // Reload the task counts. Tasks are reloaded only where they differ.
      this.#stale.nodes = true;
    });
  }

  /** Returns true while docker_gwbridge is missing. Engines create it soon after joining a swarm, with no event. */
  get #lacksBridge(): boolean {
    if (this.#swarm !== 'active' || this.#time.clock?.present || this.#bridgePolls > maxBridgePolls) return false;
    return !this.objects.networks.values().some(({ Name }) => Name === 'docker_gwbridge');
  }

  /** Removes all objects. The next change reports them as gone. */
  #clear(): void {
    mergeChangeInto(this.#gone, changeOfAll(this.objects));
    this.objects.clear();
    this.isListed = false;
    this.#stored.clear();
    this.waits.clear();
    this.data.clear();
    this.faults.clear();
    this.health.clear();
  }

  /** Emits a change unless it is empty. Returns true if it was emitted. */
  #emitIfChanged(change: Change): boolean {
    if (isEmpty(change)) return false;
    this.health.touch(change.services);
    this.#emit(change);
    return true;
  }

  #emit(change: Change): void {
    if (!isEmpty(this.#gone)) {
      mergeChangeInto(change, this.#gone);
      this.#gone = noChange();
    }
    for (const listener of [...this.#listeners]) listener(change);
  }
}
