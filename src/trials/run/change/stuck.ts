// Decides which services of a trial no waiting can help.

import type { Service } from '../../../api';
import { isTerminal } from '../../../api';
import type { ServiceState } from '../../../diagnosis';
import { isJob, isUpdating } from '../../../observation/observation';
import { isLive } from '../../../observation/slots';
import { isAboutToExit, isStarting, servesForEver } from '../../../simulation/daemon/containers/processes/unknown-work';
import { second } from '../../../simulation/runtime';
import { nodeStateError } from '../../copy/failures';
import type { RolloutRecorder } from '../../copy/rollout';
import { readStates } from '../../copy/service-states';
import { isAtRest } from '../../copy/sick-services';
import type { TrialCluster } from '../../copy/trial-cluster';
import { crashesOnDistantName, findNamedServices, findPeers, sharesMount } from './peers';
import { isOnlyPolling } from './polling';
import { isSpinning } from './spinning';

/**
 * A slot is in a lasting crash loop if it has had more than `tasks` tasks after `after` milliseconds. Until then, its
 * program may be waiting for a slow server.
 */
const crashLoop = { after: 5 * 60_000, tasks: 25 };
/** A task that has outlived its peers' start by this many milliseconds has had its chance to reach them. */
const fairChance = 30_000;
/** A loop whose cause can't go away is followed for this many tasks or milliseconds, as evidence for the report. */
const hopelessLoop = { after: 60_000, tasks: 5 };

/** A service that has lacked an address for this many milliseconds has seen several rounds of restarts fail. */
const addressWait = 30_000;

/** After this many failures on a node, the scheduler prefers another one. */
const failuresPerNode = 5;

interface Watched {
  readonly service: Service;
  readonly state: ServiceState;
}

export class StuckServices {
  /** The names of each failing service's peers, by its ID. */
  readonly #peers = new Map<string, readonly string[]>();
  /** The time on the swarm's clock since which a service has offered all that it is going to, by its name. */
  #arrivals = new Map<string, number>();
  /** The trial's time since which a service has failed for a full subnet, by its ID. */
  #withoutAddress = new Map<string, number>();
  /** The services whose failure no waiting heals. The swarm's tasks may not show that clearly yet. */
  hopeless: readonly Service[] = [];
  /** The services that have become well since the look before the last. */
  newlyWell: readonly Service[] = [];
  /** The names of the services that the last look found stuck. */
  stuck: ReadonlySet<string> = new Set();
  /** The names of the services that it found neither stuck nor settled. */
  open: ReadonlySet<string> = new Set();

  constructor(
    private readonly trial: TrialCluster,
    private readonly recorder: RolloutRecorder,
    private readonly names: ReadonlySet<string>,
  ) {}

  get #elapsed(): number {
    return this.trial.now - this.recorder.began;
  }

  async look(): Promise<void> {
    const watched = await this.#read();
    const restless = watched.filter(({ state }) => !isAtRest(state));

    const stuck = new Set(restless.filter((one) => this.#isAtDeadEnd(one)));
    const arrived = namesOf(watched.filter((one) => stuck.has(one) || this.#hasArrived(one)));
    this.#arrivals = new Map([...arrived].map((name) => [name, this.#arrivals.get(name) ?? this.trial.clock]));

    const loops = this.#findHopelessLoops(
      watched,
      restless.filter((one) => !stuck.has(one)),
    );
    this.hopeless = [...stuck, ...loops].map(({ service }) => service);
    for (const one of loops) if (this.#hasShownLoop(one)) stuck.add(one);
    for (const one of this.#findWithoutAddress(restless, stuck)) stuck.add(one);
    for (const one of this.#findEndlessWaits(watched, stuck)) stuck.add(one);

    this.newlyWell = watched
      .filter(({ service, state }) => state.kind === 'well' && this.open.has(service.Spec.Name))
      .map(({ service }) => service);
    this.stuck = namesOf([...stuck]);
    this.open = namesOf(watched.filter((one) => !hasSettled(one) && !stuck.has(one)));
  }

  async #read(): Promise<Watched[]> {
    const { services, stateOf } = await readStates(this.trial);
    return services
      .filter(({ Spec }) => this.names.has(Spec.Name))
      .map((service) => ({ service, state: stateOf(service) }));
  }

  /** True if a service is stuck whatever the others do. */
  #isAtDeadEnd({ service, state }: Watched): boolean {
    if (isSpinning(this.trial, service)) return true;

    const { mostTasks, isRejected } = this.recorder.progressOf(service.ID);
    if (isRejected || (this.#elapsed > crashLoop.after && mostTasks > crashLoop.tasks)) return true;
    if (isEndless(service) && mostTasks >= hopelessLoop.tasks - 1 && crashesOnDistantName(this.trial, service))
      return true;

    const tasks = this.trial.tasksOf(service.ID);
    const isStill = tasks.every((task) => isLive(task) === (task.Status.State === 'running'));
    if (!isStill || mayRollBack(service)) return false;

    const containers = this.trial.containersOf(service.ID).filter(({ running }) => running);
    return isJob(service) && containers.length > 0 ? containers.every(servesForEver) : state.isFinal === true;
  }

  /** Returns the loops that have failed anew since their last peer arrived, and whose other peers are as hopeless. */
  #findHopelessLoops(watched: readonly Watched[], restless: readonly Watched[]): Watched[] {
    const services = watched.map(({ service }) => service);
    let hopeless = restless.filter(({ service }) => this.#hasFailedAnew(service, services));

    for (;;) {
      const names = namesOf(hopeless);
      const isOver = (name: string) => this.#arrivals.has(name) || names.has(name);
      hopeless = hopeless.filter(({ service }) => this.#peers.get(service.ID)?.every(isOver));
      if (hopeless.length === names.size) return hopeless;
    }
  }

  #hasShownLoop({ service, state }: Watched): boolean {
    const { mostTasks } = this.recorder.progressOf(service.ID);
    const isLong = this.trial.clock - Date.parse(service.UpdatedAt) > hopelessLoop.after && mostTasks > 2;
    if (state.kind !== 'sick' || !isEndless(service) || (mostTasks < hopelessLoop.tasks && !isLong)) return false;

    return mostTasks > failuresPerNode * this.trial.engines.length + 1 || !this.#mayMissName(service);
  }

  /** True if a service's tasks end before a node that has just joined their network can know a peer's name. */
  #mayMissName(service: Service): boolean {
    const { trial } = this;
    const endsAtOnce = trial
      .containersOf(service.ID)
      .some(({ status, startedAt, finishedAt }) => status === 'exited' && finishedAt - startedAt < second);
    return endsAtOnce && findNamedServices(trial, service, trial.all('service')).length > 0;
  }

  /** True if a service offers its clients all that it is going to. */
  #hasArrived({ service, state }: Watched): boolean {
    if (!isAtRest(state)) return this.#isUnplaced(service);
    if (this.#arrivals.has(service.Spec.Name)) return true;

    const now = this.trial.clock * 1_000;
    return !this.trial
      .containersOf(service.ID)
      .some((container) => isStarting(container, now) || isAboutToExit(container));
  }

  #hasFailedAnew(service: Service, services: readonly Service[]): boolean {
    const { trial } = this;
    const containers = trial.containersOf(service.ID);
    const last = containers.findLast(({ status }) => status === 'exited');
    if (!last || mayRollBack(service) || (isJob(service) && last.exitCode === 0)) return false;

    const peers = this.#peers.get(service.ID) ?? findPeers(trial, service, services).map(({ Spec }) => Spec.Name);
    this.#peers.set(service.ID, peers);
    const arrival = peers.reduce(
      (latest, name) => Math.max(latest, this.#arrivals.get(name) ?? 0),
      Date.parse(service.UpdatedAt),
    );

    // A first, quick failure may have prepared the second attempt. A task that outlives the last one may be the cure.
    const start = last.startedAt / 1_000;
    const end = last.finishedAt / 1_000;
    const isRepeated = start >= arrival && this.recorder.progressOf(service.ID).mostTasks > 2;
    const next = containers.slice(containers.indexOf(last) + 1).find(({ running }) => running);
    const isOutlived = next && trial.clock - next.startedAt / 1_000 > 2 * (end - start);

    return (
      (isRepeated || end - Math.max(start, arrival) >= fairChance) &&
      !isOutlived &&
      !this.#mayRunElsewhere(service, services)
    );
  }

  /** True if another node may suit the service. The scheduler leaves a node only after several quick failures there. */
  #mayRunElsewhere(service: Service, services: readonly Service[]): boolean {
    const { trial } = this;
    const { Precedents = [] } = trial.swarm.store.get('service', service.ID) ?? {};
    const isUnhealthy = trial.containersOf(service.ID).some(({ health }) => health && health.streak > 1);
    const platforms = new Set(trial.all('node').map(({ Description }) => Description?.Platform?.Architecture));

    return (
      trial.isExact ||
      platforms.size > 1 ||
      Precedents.some(({ When }) => When.NodeID) ||
      (!isUnhealthy && services.some((other) => other !== service && sharesMount(service, other, 'volume'))) ||
      trial.tasksOf(service.ID).some(({ Status }) => Status.State === 'rejected')
    );
  }

  /** Returns the jobs that only poll, and the services with a task that finds no node. */
  #findEndlessWaits(watched: readonly Watched[], stuck: ReadonlySet<Watched>): Watched[] {
    const others = watched.filter((one) => !stuck.has(one));
    const restless = others.filter(({ state }) => !isAtRest(state));
    const unplaced = restless.filter(({ service }) => this.#isUnplaced(service));
    if (restless.length === 0) return [];

    const services = others.map(({ service }) => service);
    if (isOnlyPolling(this.trial, this.recorder, services))
      return [...unplaced, ...restless.filter(({ service }) => isJob(service))];

    // A pending task may still get the room of a job or of a stopping task.
    const isAlone =
      unplaced.length === restless.length &&
      unplaced.every(({ service, state }) => state.kind === 'sick' && !isJob(service));
    return stuck.size > 0 || (isAlone && !this.#isAnyTaskStopping()) ? unplaced : [];
  }

  /**
   * Returns the services that a full subnet keeps from running. Its last addresses may go round among their rejected
   * tasks for ever, so each service changes now and then, and none has many failures.
   */
  #findWithoutAddress(restless: readonly Watched[], stuck: ReadonlySet<Watched>): Watched[] {
    const { now } = this.trial;
    const lacking = restless.filter(({ service }) => this.#lacksAddress(service));
    this.#withoutAddress = new Map(lacking.map(({ service: { ID } }) => [ID, this.#withoutAddress.get(ID) ?? now]));

    const lasting = lacking.filter(
      ({ service, state }) =>
        state.kind === 'sick' && now - (this.#withoutAddress.get(service.ID) ?? now) >= addressWait,
    );
    if (lasting.length === 0) return [];

    // A job, an update or a stopping task may still give an address back.
    const mayRelease = (one: Watched) =>
      !stuck.has(one) &&
      (mayRollBack(one.service) || (isJob(one.service) && !this.#withoutAddress.has(one.service.ID)));
    return restless.some(mayRelease) || this.#isAnyTaskStopping() ? [] : lasting;
  }

  /** True if a task waits for its address, or if no container has run since a task or its node lacked one. */
  #lacksAddress({ ID }: Service): boolean {
    const tasks = this.trial.tasksOf(ID);
    if (tasks.some((task) => isLive(task) && task.Status.State === 'new')) return true;
    if (this.trial.containersOf(ID).some(({ running }) => running)) return false;

    const last = tasks.findLast(({ Status }) => isTerminal(Status.State));
    return last ? last.Status.Err?.includes(nodeStateError) === true : this.#withoutAddress.has(ID);
  }

  #isAnyTaskStopping(): boolean {
    return this.trial.all('task').some((task) => !isLive(task) && task.Status.State === 'running');
  }

  #isUnplaced(service: Service): boolean {
    const { changedAt } = this.recorder.progressOf(service.ID);
    const waits = this.trial.tasksOf(service.ID).some(({ Status }) => ['new', 'pending'].includes(Status.State));
    return waits && this.#elapsed - changedAt > updateTime(service, this.trial.engines.length);
  }
}

const namesOf = (watched: readonly Watched[]) => new Set(watched.map(({ service }) => service.Spec.Name));

const hasSettled = ({ state }: Watched): boolean => isAtRest(state) && !state.isVerifying;

const mayRollBack = (service: Service): boolean =>
  service.PreviousSpec !== undefined && (!service.UpdateStatus || isUpdating(service));

/** False if a rollback or a limit of attempts may end a service's loop while a trial follows it. */
function isEndless(service: Service): boolean {
  const limit = service.Spec.TaskTemplate.RestartPolicy?.MaxAttempts || Infinity;
  return !mayRollBack(service) && limit > crashLoop.tasks;
}

/** Returns an upper bound, in milliseconds, for a service's successful update. */
export function updateTime({ Spec: { Mode, UpdateConfig, TaskTemplate } }: Service, nodes: number): number {
  const { Parallelism = 1, Delay = 0, Monitor = 0 } = UpdateConfig ?? {};
  const { Healthcheck, StopGracePeriod = 0 } = TaskTemplate.ContainerSpec ?? {};
  const step = Delay + StopGracePeriod + (Healthcheck?.StartPeriod ?? 0) + (Healthcheck?.Interval ?? 0) + 60e9;
  const steps = Parallelism ? Math.ceil((Mode?.Replicated?.Replicas ?? nodes) / Parallelism) : 1;
  return ((steps + 1) * step + Monitor) / 1e6;
}
