import type { LabFault } from '../../api';
import { messageOf } from '../../api/errors';
import type { EngineClient } from '../../client/engine-client';
import { formatMessage } from '../../formats/message';
import { withTimeout } from '../../observation/requests';
import type { TriedConnection } from '../../trials/connections/connection';
import { connectionKey } from '../../trials/connections/connection';
import { age } from '../model/age';
import type { ClusterModel } from '../model/cluster-model';
import type { ConnectionResults } from '../model/health';
import { t } from '../model/l10n';
import type { TimeTravel } from '../timeline/time-travel';
import { isBroken, servicesOn } from './broken';
import type { RunTrial } from './live-trial';
import type { TriedSwarm } from './removed-servers';
import { withRemovedServers } from './removed-servers';
import { SwarmFacts } from './swarm-facts';
import type { TrialInput } from './trial-input';
import { TrialInputReader } from './trial-input';

export interface ConnectionsState {
  /**
   * `unknown`: this swarm has no results yet, and at most an outline. `outdated`: the swarm or the displayed moment has
   * changed since the last trial, or the manager doesn't answer. `failed`: the swarm couldn't be copied, or a mystery
   * holds the results back.
   */
  readonly status: 'unknown' | 'current' | 'outdated' | 'failed';
  readonly tried: readonly TriedConnection[];
  /** The sentences that say where the results come from and how old they are. A current simulation has none. */
  readonly note: string;
}

export interface LiveConnectionsOptions {
  readonly model: ClusterModel;
  readonly client: EngineClient;
  readonly travel?: TimeTravel;
  readonly runTrial: RunTrial;
}

interface Results extends TriedSwarm {
  readonly failure?: string | undefined;
  /** True if a request or the trial itself failed, so that another trial of the same swarm may do better. */
  readonly needsRetry?: boolean;
  /** The revision, the moment and the wall time at the start of the trial. */
  readonly revision: number;
  readonly moment: string | undefined;
  readonly began: number;
}

/** In wall milliseconds. */
const delays = {
  /** A trial starts when the swarm has been quiet for this long, but at most `longest` after the first change. */
  quiet: 300,
  longest: 2_000,
  /** The interval for looking at the results' age, and at the clock after a fault. */
  tick: 1_000,
  timeout: 60_000,
  /** The delay of a retry doubles with each failure in a row. */
  firstRetry: 3_000,
  longestRetry: 300_000,
};

/**
 * The simulated milliseconds after a fault or its healing at which the connections are tried again. The nodes' gossip
 * needs that time to notice, and no event reports it.
 */
const gossipDelays = [10_000, 30_000, 90_000, 360_000];

/** Matches the `/lab` writes that change faults, or a machine's power or files. */
const disturbingPath = /^\/lab\/(faults|nodes)/;

const noConnections: readonly TriedConnection[] = [];
const faultsMark = (faults: readonly LabFault[]): string => faults.map(({ id }) => id).join();

/**
 * The connections of the displayed swarm, for the map, the rows, the notifications and the DNS panel. It runs one trial
 * at a time, and only after a change that can affect a result.
 */
export class LiveConnections {
  readonly #options: LiveConnectionsOptions;
  readonly #facts: SwarmFacts;
  readonly #listeners = new Set<() => void>();
  readonly #subscriptions: ((() => void) | undefined)[];
  #reader: TrialInputReader;
  #state: ConnectionsState = { status: 'unknown', tried: noConnections, note: '' };
  #results: Results | undefined;
  /** The connections in a large swarm's specs, which the views show until the first results arrive. */
  #outline = noConnections;
  /** The last results of the present, which outlast a visit to the past. */
  #present: Results | undefined;
  /** Counts the changes that need a new trial. */
  #revision = 0;
  #moment: string | undefined;
  #faults = '';
  /** The simulated times of the trials that still follow the last fault. */
  #followUps: number[] = [];
  /** The wall times of the first and the last change that no trial has seen. */
  #burst: { readonly first: number; readonly last: number } | undefined;
  #restsUntil = 0;
  /** The wall time and the delay of the last trial's retry, if it needs one. */
  #retry: { readonly at: number; readonly delay: number } | undefined;
  #loads = 0;
  #running: AbortController | undefined;
  #timer: ReturnType<typeof setTimeout> | undefined;
  /** The callers of `whenCurrent`. Each gets its revision as soon as the facts are complete. */
  readonly #waiting = new Set<{ revision?: number; readonly done: (state: ConnectionsState) => void }>();
  #isDisposed = false;

  constructor(options: LiveConnectionsOptions) {
    const { model, client, travel } = options;
    this.#options = options;
    this.#facts = new SwarmFacts(model);
    this.#reader = new TrialInputReader(model, client);
    this.#subscriptions = [
      model.onDidChange(({ services }) => this.#onModelChange(services)),
      travel?.onDidChange(() => this.#onModelChange([])),
    ];
    this.#reset();
  }

  get state(): ConnectionsState {
    return this.#state;
  }

  /** True if the results are those of a swarm with services. Those of an empty swarm outlast its first service briefly. */
  get hasTriedServices(): boolean {
    return this.#state.status === 'current' && (this.#results?.services.size ?? 0) > 0;
  }

  onDidChange(listener: () => void): () => void {
    this.#listeners.add(listener);
    return () => this.#listeners.delete(listener);
  }

  /** Returns the connections that a service declares. */
  of(serviceName: string): readonly TriedConnection[] {
    return this.#state.tried.filter(({ service }) => service === serviceName);
  }

  /** Reads the displayed swarm for another trial, such as that of a repair. */
  readInput(): Promise<TrialInput> {
    return this.#reader.read(this.#facts.services);
  }

  /** Resolves when the results include all changes before this call, or when no trial is possible. Never rejects. */
  async whenCurrent(): Promise<ConnectionsState> {
    const { model, travel } = this.#options;
    // The model reports its own failure as an outage.
    if (travel?.moment === undefined) await model.refresh().catch(() => {});
    if (this.#isDisposed) return this.#state;
    if (this.#results?.failure !== undefined) this.#invalidate();

    return new Promise((done) => {
      this.#waiting.add({ done });
      this.#stepIn(0);
    });
  }

  /** Shows the failures that the tasks' logs have proved, until the next trial. */
  showLogged(failures: readonly TriedConnection[]): void {
    if (!this.#results || failures.length === 0) return;

    // A log may also name a connection that no setting declares.
    const { tried } = this.#results;
    const byKey = new Map(failures.map((failure) => [connectionKey(failure), failure]));
    const known = new Set(tried.map(connectionKey));
    const corrected = tried.map((one) => byKey.get(connectionKey(one)) ?? one);
    const added = failures.filter((failure) => !known.has(connectionKey(failure)));

    this.#results = { ...this.#results, tried: [...corrected, ...added] };
    this.#publish();
  }

  /** Follows a `/lab` write, because faults have no events. */
  labChanged(path: string): void {
    const { client, model } = this.#options;
    if (disturbingPath.test(path)) this.#onFault();
    else if (model.simulated && this.#moment === undefined) {
      // Another window's fault arrives as a change of the clock.
      client.lab.faults().then(
        (faults) => faultsMark(faults) !== this.#faults && this.#onFault(),
        () => {},
      );
    }
  }

  /** Forgets all results, and starts no trial while the model loads another history. */
  async resetDuring(loading: Promise<void>): Promise<void> {
    this.#loads++;
    this.#reset();
    await loading.finally(() => {
      this.#loads--;
      this.#stepIn(0);
    });
  }

  #reset(): void {
    this.#running?.abort();
    this.#running = undefined;
    this.#results = undefined;
    this.#outline = noConnections;
    this.#present = undefined;
    this.#followUps = [];
    this.#faults = '';
    this.#restsUntil = 0;
    this.#retry = undefined;
    this.#reader = new TrialInputReader(this.#options.model, this.#options.client);
    this.#facts.reset();
    this.#publish();
    this.#stepIn(0);
  }

  dispose(): void {
    this.#isDisposed = true;
    clearTimeout(this.#timer);
    this.#running?.abort();
    for (const unsubscribe of this.#subscriptions) unsubscribe?.();
    for (const { done } of this.#waiting) done(this.#state);
  }

  #onModelChange(services: Iterable<string>): void {
    const { model, travel } = this.#options;
    this.#facts.touch(services);
    if (model.state !== 'running' && (this.#results || this.#running)) this.#reset();

    if (travel?.moment !== this.#moment) {
      this.#moment = travel?.moment;
      this.#invalidate();
      this.#publish();
    }

    // The model judges the services after it has reported their change.
    this.#stepIn(0);
  }

  #onFault(): void {
    const now = Date.parse(this.#options.model.now());
    this.#followUps = gossipDelays.map((delay) => now + delay);
    this.#invalidate();
    this.#publish();
    this.#stepIn(0);
  }

  #invalidate(): void {
    this.#revision++;
    this.#burst = { first: this.#burst?.first ?? Date.now(), last: Date.now() };
  }

  #stepIn(delay: number | undefined): void {
    clearTimeout(this.#timer);
    if (delay !== undefined && !this.#isDisposed) this.#timer = setTimeout(() => this.#stepIn(this.#step()), delay);
  }

  /** Takes in the changes, and starts a trial if one is due. Returns the delay of the next step, if one is needed. */
  #step(): number | undefined {
    const { model, travel } = this.#options;
    if (this.#facts.update() || this.#takeFollowUps() || this.#takeRetry()) this.#invalidate();
    this.#publish();
    if (!this.#facts.isComplete) return 0;

    const isPossible = model.state === 'running' && !model.connection.outage && travel?.limit === undefined;
    for (const waiter of this.#waiting) {
      waiter.revision ??= this.#revision;
      if (isPossible && (this.#results?.revision ?? -1) < waiter.revision) continue;

      this.#waiting.delete(waiter);
      waiter.done(this.#state);
    }

    const isLoading = this.#loads > 0 || travel?.going || travel?.following;
    if (!isPossible || isLoading || this.#running) return undefined;
    if (this.#results?.revision === this.#revision) {
      return model.simulated && this.#followUps.length === 0 && !this.#retry ? undefined : delays.tick;
    }

    const delay = this.#nextStart() - Date.now();
    if (delay > 0) return delay;

    void this.#runTrial();
    return undefined;
  }

  #takeFollowUps(): boolean {
    const now = Date.parse(this.#options.model.now());
    const count = this.#followUps.length;
    this.#followUps = this.#followUps.filter((time) => time > now);
    return this.#followUps.length < count;
  }

  #takeRetry(): boolean {
    if (!this.#retry || this.#retry.at > Date.now()) return false;

    this.#retry = { ...this.#retry, at: Number.POSITIVE_INFINITY };
    return true;
  }

  #nextStart(): number {
    if (!this.#burst || !this.#results || this.#waiting.size > 0) return 0;

    const { first, last } = this.#burst;
    return Math.max(this.#restsUntil, Math.min(last + delays.quiet, first + delays.longest));
  }

  async #runTrial(): Promise<void> {
    const abort = new AbortController();
    const services = new Map(this.#facts.services.map(({ service }) => [service.Spec.Name, service]));
    const basis = { revision: this.#revision, moment: this.#moment, services, began: Date.now() };
    this.#running = abort;
    this.#burst = undefined;

    const outcome = await withTimeout(delays.timeout, (signal) => this.#tryAll(signal), abort.signal).catch(
      (error: unknown) => ({
        tried: noConnections,
        failure: t("The connections couldn't be tested: {0}", messageOf(error)),
        needsRetry: true,
      }),
    );
    if (abort.signal.aborted) return;

    // A change may have caused the failure, as leaving a moment cancels its requests. The next trial decides.
    const isOvertaken = basis.revision !== this.#revision || basis.moment !== this.#options.travel?.moment;
    if (outcome.failure === undefined || !isOvertaken || this.#waiting.size > 0) this.#store({ ...basis, ...outcome });

    const delay = Math.min(this.#retry ? 2 * this.#retry.delay : delays.firstRetry, delays.longestRetry);
    this.#retry = outcome.needsRetry ? { at: Date.now() + delay, delay } : undefined;

    // A swarm that changes all the time gets at most half of a core.
    this.#restsUntil = Date.now() + (Date.now() - basis.began);
    this.#running = undefined;
    this.#stepIn(0);
  }

  #store(results: Results): void {
    this.#results = results;
    if (results.moment !== undefined || results.failure !== undefined) return;

    if (this.#present) this.#results = { ...results, tried: withRemovedServers(this.#present, results) };
    this.#present = this.#results;
  }

  async #tryAll(signal: AbortSignal): Promise<Pick<Results, 'tried' | 'surelyUsed' | 'failure' | 'needsRetry'>> {
    const { services } = this.#facts;
    if (services.length === 0) return { tried: noConnections };

    const earlier = this.#results?.moment === this.#moment ? this.#state.tried : [];
    const knownFailures = earlier.filter(isBroken).map(connectionKey);
    const input = await this.#reader.read(services);
    signal.throwIfAborted();
    this.#faults = faultsMark(input.faults);

    const tried: TriedConnection[] = [];
    const takePart = async (part: readonly TriedConnection[]) => void tried.push(...part);
    const showOutline = async () => {
      signal.throwIfAborted();
      this.#outline = tried.splice(0);
      this.#publish();
    };

    const trial = { ...input, knownFailures, takePart, signal, ...(!this.#results && { showOutline }) };
    const { failure, surelyUsed } = await this.#options.runTrial(trial);
    const needsRetry = this.#reader.lacksConfigs;
    return { tried, surelyUsed, needsRetry, failure: failure && t('Not checked: {0}', formatMessage(failure, t)) };
  }

  #publish(): void {
    const { model } = this.#options;
    const old = this.#state;
    const state = this.#describe();
    const isNews = state.status !== old.status || state.tried !== old.tried || state.note !== old.note;
    if (isNews) this.#state = state;

    if (model.health.setConnections(this.#resultsForRows())) model.redraw();
    if (isNews) for (const listener of [...this.#listeners]) listener();
  }

  #describe(): ConnectionsState {
    const { model, travel } = this.#options;
    if (travel?.limit !== undefined) {
      return {
        status: 'failed',
        tried: noConnections,
        note: t("The connections couldn't be tested: {0}", travel.limit),
      };
    }
    if (model.faults.holdsBack) {
      const note = t('In a mystery, the map shows no connections until you choose Let the Views Explain.');
      return { status: 'failed', tried: noConnections, note };
    }
    if (!this.#results) {
      const note = t("Testing the connections… So far, the map shows only what the services' settings declare.");
      return { status: 'unknown', tried: this.#outline, note: this.#outline.length > 0 ? note : '' };
    }

    const { tried, failure, revision, began } = this.#results;
    if (failure !== undefined) return { status: 'failed', tried, note: failure };

    const origin = model.simulated ? '' : originText(began);
    const outdated = (why: string) => ({ status: 'outdated', tried, note: `${why} ${origin}`.trim() }) as const;
    if (model.connection.outage) return outdated(t("Outdated: Swarmscope can't read the swarm right now."));
    if (revision !== this.#revision) return outdated(t('Outdated: testing the connections again…'));
    return { status: 'current', tried, note: origin };
  }

  /** Returns the results of the displayed moment. Each one holds until a service on its way changes. */
  #resultsForRows(): ConnectionResults | undefined {
    const results = this.#results;
    if (!results || results.moment !== this.#moment || this.#options.model.faults.holdsBack) return undefined;

    const isUnchanged = (name: string) => {
      const tried = results.services.get(name);
      return tried?.Version.Index === this.#options.model.objects.services.get(tried?.ID ?? '')?.Version.Index;
    };
    return { tried: results.tried, isCurrent: (connection) => servicesOn(connection).every(isUnchanged) };
  }
}

function originText(began: number): string {
  if (Date.now() - began < 60_000) return t('Tested on a copy of the swarm less than a minute ago.');
  return t('Tested on a copy of the swarm {0} ago.', age(new Date(began).toISOString(), new Date().toISOString()));
}
