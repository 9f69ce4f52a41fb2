// Checks the invariants of a whole cluster under random sequences of API requests and faults.
import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import type { NodeSpec, RestartPolicy, ServiceMode, ServiceSpec, TaskSpec, TaskState, UpdateConfig } from '../src/api';
import { compareTaskStates, isTerminal } from '../src/api';
import { Cluster } from '../src/simulation/engine/cluster';
import type { ClusterConfig } from '../src/simulation/engine/config';
import { defaultConfig } from '../src/simulation/engine/config';
import type { EngineResponse } from '../src/simulation/engine/http';
import { LiveCluster } from '../src/simulation/engine/lifecycle/live-cluster';
import { nodeTimers } from '../src/simulation/engine/listeners/host-timers';
import { ApiServer } from '../src/simulation/engine/request/api-server';
import { allRoutes } from '../src/simulation/engine/routes';
import type { Micros } from '../src/simulation/runtime';
import { hour, minute, second } from '../src/simulation/runtime';
import type { StoredService, StoredTask } from '../src/simulation/swarm/objects';
import type { Store } from '../src/simulation/swarm/store';

const cpus = 4;
const limit = 3;

/** One user action or fault. `which` and `node` are indexes into the existing services, tasks or nodes. */
type Step =
  | { readonly do: 'create'; readonly kind: Kind; readonly replicas: number; readonly reserve: number }
  | { readonly do: 'scale'; readonly which: number; readonly replicas: number }
  | { readonly do: 'command'; readonly which: number; readonly command: Command }
  | { readonly do: 'config'; readonly which: number; readonly config: UpdateConfig }
  | { readonly do: 'rollback'; readonly which: number }
  | { readonly do: 'remove'; readonly which: number }
  | { readonly do: 'kill'; readonly which: number }
  | { readonly do: 'availability'; readonly node: number; readonly to: 'active' | 'pause' | 'drain' }
  | { readonly do: 'power'; readonly node: number }
  | { readonly do: 'cut'; readonly node: number }
  | { readonly do: 'leader' }
  | { readonly do: 'label'; readonly node: number; readonly zone: string }
  | { readonly do: 'role'; readonly node: number; readonly to: 'manager' | 'worker' }
  | { readonly do: 'root' }
  | { readonly do: 'registry' }
  | { readonly do: 'heal' }
  | { readonly do: 'wait'; readonly time: Micros };
const kinds = [
  'vip',
  'dnsrr',
  'global',
  'published',
  'host port',
  'spread',
  'zone',
  'global zone',
  'job',
  'global job',
] as const;
type Kind = (typeof kinds)[number];
const commands = ['serve', 'crash', 'finish', 'other image', 'sick'] as const;
type Command = (typeof commands)[number];

/** A request to an engine, or a span of virtual time to let pass. */
type Action =
  | { readonly node: string; readonly method: string; readonly path: string; readonly body?: unknown }
  | { readonly pass: Micros };

const pick = fc.nat(50);
const which = { which: pick };
const node = { node: fc.nat(4) };
const is = <T extends string>(value: T) => fc.constant(value);

const requests: fc.Arbitrary<Step>[] = [
  fc.record({
    do: is('create'),
    kind: fc.constantFrom(...kinds),
    replicas: fc.nat(6),
    reserve: fc.nat(2),
  }),
  fc.record({ do: is('scale'), ...which, replicas: fc.nat(8) }),
  fc.record({
    do: is('command'),
    ...which,
    command: fc.constantFrom(...commands),
  }),
  fc.record({
    do: is('config'),
    ...which,
    config: fc.record({
      Parallelism: fc.nat(2),
      Delay: fc.constantFrom(0, 2e9),
      Monitor: fc.constant(3e9),
      FailureAction: fc.constantFrom('pause' as const, 'continue' as const, 'rollback' as const),
      Order: fc.constantFrom('stop-first' as const, 'stop-first' as const, 'start-first' as const),
    }),
  }),
  fc.record({ do: is('label'), ...node, zone: fc.constantFrom('a', 'b') }),
  fc.record({ do: is('rollback'), ...which }),
  fc.record({ do: is('remove'), ...which }),
  fc.record({ do: is('kill'), ...which }),
  fc.record({
    do: is('availability'),
    ...node,
    to: fc.constantFrom('active' as const, 'pause' as const, 'drain' as const),
  }),
];
const faults: readonly fc.Arbitrary<Step>[] = [
  fc.record({ do: is('power'), ...node }),
  fc.record({ do: is('cut'), ...node }),
  fc.record({ do: is('leader') }),
  fc.record({ do: is('role'), ...node, to: fc.constantFrom('manager' as const, 'worker' as const) }),
  fc.record({ do: is('root') }),
  fc.record({ do: is('registry') }),
  fc.record({ do: is('heal') }),
];
const waits: fc.Arbitrary<Step>[] = [
  fc.record({ do: is('wait'), time: fc.integer({ min: 0, max: 40 * second }) }),
  fc.record({ do: is('wait'), time: fc.integer({ min: 0, max: 3 * second }) }),
];
/** Generates a history: two services, then up to `maxLength` random steps, of which about a third let time pass. */
function history(maxLength: number, steps: readonly fc.Arbitrary<Step>[]): fc.Arbitrary<Step[]> {
  const begin: Step[] = [
    { do: 'create', kind: 'vip', replicas: 4, reserve: 1 },
    { do: 'create', kind: 'global', replicas: 0, reserve: 0 },
    { do: 'wait', time: 5 * second },
  ];
  const any = fc.oneof(...steps, ...waits, ...waits);
  return fc.array(any, { maxLength, size: 'max' }).map((rest) => [...begin, ...rest]);
}

const config: fc.Arbitrary<ClusterConfig> = fc
  .record({ seed: fc.nat(1_000_000), nodes: fc.integer({ min: 3, max: 5 }), managers: fc.constantFrom(1, 3) })
  .map(({ nodes, ...rest }) => ({
    ...defaultConfig,
    ...rest,
    nodes: Array.from({ length: nodes }, () => ({ cpus, memoryBytes: 8 * 2 ** 30 })),
  }));

function nth<T>(items: readonly T[], index: number): T | undefined {
  return items.length > 0 ? items[index % items.length] : undefined;
}

/** Wraps a cluster and turns steps into requests for it. */
class World {
  #services = 0;

  constructor(readonly cluster: Cluster) {}

  get store(): Store {
    return this.cluster.engines[0]!.membership!.swarm.store;
  }

  get services(): StoredService[] {
    return [...this.store.all('service')];
  }

  /** Yields the actions that perform a step in the cluster's current state. */
  *actions(step: Step): Generator<Action> {
    const service = 'which' in step ? nth(this.services, step.which) : undefined;
    const machine = 'node' in step ? nth(this.cluster.engines, step.node)! : undefined;
    switch (step.do) {
      case 'create':
        yield* this.#create(step);
        break;
      case 'scale':
        if (service?.Spec.Mode?.Replicated) {
          yield this.update(service, { Mode: { Replicated: { Replicas: step.replicas } } });
        }
        break;
      case 'command':
        if (service) yield this.update(service, { TaskTemplate: withCommand(service.Spec.TaskTemplate, step.command) });
        break;
      case 'config':
        if (service) yield this.update(service, { UpdateConfig: step.config });
        break;
      case 'rollback':
        if (service) yield this.update(service, {}, '&rollback=previous');
        break;
      case 'remove':
        if (service) yield this.ask('DELETE', `/services/${service.ID}`);
        break;
      case 'kill': {
        const running = [...this.store.all('task')].filter((task) => task.Status.State === 'running');
        const task = nth(running, step.which);
        const home = this.cluster.engines.find(({ membership }) => membership?.nodeID === task?.NodeID);
        const id = task?.Status.ContainerStatus?.ContainerID;
        if (home?.power === 'on' && id) yield { node: home.name, method: 'POST', path: `/containers/${id}/kill` };
        break;
      }
      case 'availability':
        yield* this.updateNode(machine!.membership!.nodeID, { Availability: step.to });
        break;
      case 'power':
        yield* this.powerOff(machine!.name);
        break;
      case 'cut':
        yield this.ask('POST', '/lab/faults', { kind: 'cut', node: machine!.name });
        break;
      case 'leader': {
        const { raft } = this.cluster.engines[0]!.membership!.swarm;
        const leader = this.cluster.engines.find(({ membership }) => membership!.nodeID === raft.leader);
        if (leader) yield* this.powerOff(leader.name);
        break;
      }
      case 'label':
        yield* this.updateNode(machine!.membership!.nodeID, { Labels: { zone: step.zone } });
        break;
      case 'role':
        yield* this.updateNode(machine!.membership!.nodeID, { Role: step.to });
        break;
      case 'root': {
        const { Spec, Version } = this.store.cluster!;
        const ForceRotate = (Spec.CAConfig?.ForceRotate ?? 0) + 1;
        const CAConfig = { ...Spec.CAConfig, ForceRotate };
        yield this.ask('POST', `/swarm/update?version=${Version.Index}`, { ...Spec, CAConfig });
        break;
      }
      case 'registry':
        yield this.ask('POST', '/lab/faults', { kind: 'registry down' });
        break;
      case 'heal':
        for (const { id } of this.cluster.faults.list()) yield this.ask('DELETE', `/lab/faults/${id}`);
        break;
      case 'wait':
        yield { pass: step.time };
        break;
    }
  }

  /** Heals all faults, activates all nodes, updates every service to a working spec, and lets time pass. */
  *settle(round: number): Generator<Action> {
    yield* this.actions({ do: 'heal' });
    yield { pass: minute };
    for (const { ID } of [...this.store.all('node')]) yield* this.updateNode(ID, { Availability: 'active' });
    for (const service of this.services) {
      const job = isJob(service);
      yield this.update(service, {
        ...(job ? {} : { UpdateConfig: { Parallelism: 0, Monitor: 1e9, FailureAction: 'continue' } }),
        TaskTemplate: { ...withCommand(service.Spec.TaskTemplate, job ? 'finish' : 'serve'), ForceUpdate: round },
      });
    }
    yield { pass: 4 * minute };
  }

  /** Powers off a node, unless it is the last one running: one node must stay to receive requests. */
  *powerOff(node: string): Generator<Action> {
    const others = this.cluster.engines.filter(({ name, power }) => name !== node && power === 'on');
    if (others.length > 0) yield this.ask('POST', '/lab/faults', { kind: 'node down', node });
  }

  *updateNode(id: string, change: Partial<NodeSpec>): Generator<Action> {
    const stored = this.store.get('node', id);
    if (!stored) return;
    yield this.ask('POST', `/nodes/${id}/update?version=${stored.Version.Index}`, { ...stored.Spec, ...change });
  }

  update({ ID, Version, Spec }: StoredService, change: Partial<ServiceSpec>, options = ''): Action {
    return this.ask('POST', `/services/${ID}/update?version=${Version.Index}${options}`, { ...Spec, ...change });
  }

  /** Builds a request to the first running manager, or else to any running node. */
  ask(method: string, path: string, body?: unknown): Action {
    const manager = this.cluster.engines.find((engine) => engine.power === 'on' && engine.isManager);
    const asked = manager ?? this.cluster.engines.find((engine) => engine.power === 'on');
    return { node: asked?.name ?? this.cluster.engines[0]!.name, method, path, body };
  }

  *#create({ kind, replicas, reserve }: Extract<Step, { do: 'create' }>): Generator<Action> {
    const number = ++this.#services;
    const Name = `s${number}`;
    const network = `net${number % 3}`;
    yield this.ask('POST', '/networks/create', { Name: network, Driver: 'overlay', CheckDuplicate: true });
    const RestartPolicy: RestartPolicy = { Condition: 'any', Delay: 1e9 };
    yield this.ask('POST', '/services/create', {
      Name,
      TaskTemplate: {
        ContainerSpec: { Image: 'nginx:1', StopGracePeriod: 3e9 },
        RestartPolicy,
        Networks: [{ Target: network }],
        // Jobs reserve no CPU, because these engines count a finished job task's reservation and then reject other
        // tasks (ORCH-75).
        Resources: { Reservations: { NanoCPUs: kind.endsWith('job') ? 0 : reserve * 1e9 } },
        ...(kind === 'spread' && {
          Placement: { MaxReplicas: 2, Preferences: [{ Spread: { SpreadDescriptor: 'node.labels.zone' } }] },
        }),
        ...(kind.endsWith('zone') && { Placement: { Constraints: ['node.labels.zone!=b'] } }),
      },
      Mode: modeOf(kind, replicas),
      EndpointSpec: {
        Mode: kind === 'dnsrr' ? 'dnsrr' : 'vip',
        ...(kind === 'published' && { Ports: [{ TargetPort: 80 }] }),
        ...(kind === 'host port' && { Ports: [{ TargetPort: 80, PublishedPort: 8_080, PublishMode: 'host' }] }),
      },
    });
  }
}

function modeOf(kind: Kind, replicas: number): ServiceMode {
  if (kind === 'job') return { ReplicatedJob: { MaxConcurrent: 2, TotalCompletions: replicas } };
  if (kind === 'global job') return { GlobalJob: {} };
  return kind.startsWith('global') ? { Global: {} } : { Replicated: { Replicas: replicas } };
}

function isJob({ Spec: { Mode } }: StoredService): boolean {
  return Boolean(Mode?.ReplicatedJob || Mode?.GlobalJob);
}

function withCommand(template: TaskSpec, command: Command): TaskSpec {
  const { Command: _, Healthcheck: __, ...rest } = template.ContainerSpec!;
  const Image = command === 'other image' ? 'nginx:2' : rest.Image!;
  const given = command === 'crash' ? ['false'] : command === 'finish' ? ['sleep', '4'] : undefined;
  const Healthcheck = command === 'sick' && { Test: ['CMD', 'false'], Interval: 1e9, Retries: 1 };
  return {
    ...template,
    ContainerSpec: { ...rest, Image, ...(given && { Command: given }), ...(Healthcheck && { Healthcheck }) },
  };
}

/** Checks each commit to the managers' store, and throws if it violates an invariant. */
function watch({ cluster, store }: World, calm: boolean): void {
  const forward = (from: TaskState, to: TaskState) => compareTaskStates(from, to) <= 0;
  /** The time of the last spec change, by service ID. */
  const changedAt = new Map<string, Micros>();
  /** Services that have ever used start-first, for which two tasks in a slot are temporarily correct. */
  const startFirst = new Set<string>();
  const quietSince = (task: StoredTask) => cluster.sim.now - (changedAt.get(task.ServiceID ?? '') ?? 0) > 6 * second;
  store.observe(['task', 'service', 'node', 'network'], (changes) => {
    for (const change of changes) {
      if (change.kind === 'service' && change.object.Spec !== change.previous?.Spec) {
        changedAt.set(change.object.ID, cluster.sim.now);
        if (change.object.Spec.UpdateConfig?.Order === 'start-first') startFirst.add(change.object.ID);
      }
      if (change.kind !== 'task' || change.action === 'remove') continue;
      const { object: task, previous } = change;
      if (previous && !forward(previous.Status.State, task.Status.State)) throw new Error(`${task.ID} went back`);
      if (previous && !forward(previous.DesiredState, task.DesiredState)) throw new Error(`${task.ID} is wanted back`);
      if (!startFirst.has(task.ServiceID ?? '')) checkSlot(store, task, calm && quietSince(task));
      if (task.NodeID && previous?.NodeID !== task.NodeID) checkNode(store, task.NodeID);
    }
  });
}

/**
 * Checks that with stop-first updates, a slot never has two tasks with desired state running, nor (without faults) two
 * running tasks. Swarm doesn't wait for three kinds of old tasks: those of a global service on a changed node
 * (ORCH-35), those removed by scaling, and those that the previous update is still stopping. So the second check
 * applies only some time after the service's last change.
 */
function checkSlot(store: Store, { ServiceID, Slot, NodeID }: StoredTask, calm: boolean): void {
  if (!ServiceID) return;
  const tasks = [...store.tasksInSlot(ServiceID, Slot, NodeID).values()];
  const service = store.get('service', ServiceID);
  if (service?.Spec.Mode?.ReplicatedJob) {
    checkJob(store, service);
    return;
  }
  const meant = tasks.filter((task) => task.DesiredState === 'running');
  if (meant.length > 1) throw new Error(`${meant.length} tasks are to run in slot ${Slot ?? NodeID} of ${ServiceID}`);
  const running = tasks.filter((task) => task.Status.State === 'running' && task.DesiredState !== 'remove');
  if (calm && Slot && running.length > 1) throw new Error(`${running.length} tasks run in slot ${Slot ?? NodeID}`);
}

/** Throws if a job exceeds its maximum of concurrent tasks or its total completions. */
function checkJob(store: Store, { ID, JobStatus, Spec }: StoredService): void {
  const { MaxConcurrent = 1, TotalCompletions = 1 } = Spec.Mode!.ReplicatedJob!;
  const tasks = [...store.tasksOfService(ID).values()].filter(
    ({ JobIteration }) => (JobIteration?.Index ?? 0) === JobStatus!.JobIteration.Index,
  );
  const complete = tasks.filter(({ Status }) => Status.State === 'complete').length;
  const live = tasks.filter(
    ({ DesiredState, Status }) => compareTaskStates(DesiredState, 'complete') <= 0 && !isTerminal(Status.State),
  ).length;
  if (live > MaxConcurrent) throw new Error(`${live} tasks of job ${ID} at once`);
  if (complete > TotalCompletions) throw new Error(`job ${ID} completed ${complete} times`);
}

/** Throws if a node's CPUs are over-reserved or one of its host ports is used twice. */
function checkNode(store: Store, nodeID: string): void {
  let reserved = 0;
  const ports = new Set<number>();
  for (const task of store.tasksOnNode(nodeID).values()) {
    if (compareTaskStates(task.Status.State, 'assigned') < 0 || isTerminal(task.Status.State)) continue;
    reserved += task.Spec.Resources?.Reservations?.NanoCPUs ?? 0;
    for (const { PublishMode, PublishedPort } of task.Endpoint?.Ports ?? []) {
      if (PublishMode !== 'host' || !PublishedPort) continue;
      if (ports.has(PublishedPort)) throw new Error(`port ${PublishedPort} is taken twice on ${nodeID}`);
      ports.add(PublishedPort);
    }
  }
  if (reserved > cpus * 1e9) throw new Error(`${reserved / 1e9} CPUs are reserved on ${nodeID}`);
}

/**
 * Throws if live tasks, virtual IPs or load balancers share an address in a network, or services share an ingress port.
 */
function checkAddresses(store: Store): void {
  const held = new Map<string, string>();
  const hold = (what: string, holder: string) => {
    const other = held.get(what);
    if (other !== undefined) throw new Error(`${what} belongs to ${other} and ${holder}`);
    held.set(what, holder);
  };
  for (const service of store.all('service')) {
    for (const { NetworkID, Addr } of service.Endpoint.VirtualIPs ?? []) {
      if (Addr) hold(`${NetworkID} ${Addr}`, service.Spec.Name);
    }
    for (const port of service.Endpoint.Ports ?? []) {
      if (port.PublishMode !== 'host') hold(`${port.Protocol} ${port.PublishedPort}`, service.Spec.Name);
    }
  }
  for (const { ID, Attachments } of store.all('node')) {
    for (const { NetworkID, Address } of Attachments ?? []) hold(`${NetworkID} ${Address}`, ID);
  }
  for (const task of store.all('task')) {
    if (isTerminal(task.Status.State)) continue;
    for (const { Network, Addresses } of task.NetworksAttachments ?? []) {
      for (const address of Addresses ?? []) hold(`${Network.ID} ${address}`, task.ID);
    }
  }
}

const apiServer = new ApiServer(allRoutes());

/** Runs a whole history on a new cluster while checking the invariants. */
function play(config: ClusterConfig, steps: readonly Step[], calm = false): World {
  const world = new World(new Cluster(config));
  watch(world, calm);
  act(world, [setHistoryLimit(world)]);
  for (const step of steps) {
    act(world, world.actions(step));
    checkAddresses(world.store);
  }
  return world;
}

function setHistoryLimit(world: World): Action {
  const { Spec, Version } = world.store.cluster!;
  return world.ask('POST', `/swarm/update?version=${Version.Index}`, {
    ...Spec,
    Orchestration: { TaskHistoryRetentionLimit: limit },
  });
}

function act(world: World, actions: Iterable<Action>): void {
  const { cluster } = world;
  for (const action of actions) {
    if ('pass' in action) {
      const most = cluster.sim.executed + 300_000;
      const until = cluster.sim.now + action.pass;
      while (cluster.sim.step(until)) if (cluster.sim.executed > most) throw new Error('events without end');
      cluster.sim.runUntil(until);
      continue;
    }
    const engine = cluster.machine(action.node);
    if (engine.power === 'off') continue;
    const { method, path, body } = action;
    const request = { method, path, body, headers: { 'content-type': 'application/json' } };
    const answer = apiServer.open(engine, request).begin(request);
    // Asynchronous responses aren't awaited. The others must not be unexpected server errors.
    if (!(answer instanceof Promise)) checkAnswer(answer);
  }
}

function checkAnswer({ status, json }: EngineResponse): void {
  const message = String((json as { message?: unknown } | undefined)?.message ?? '');
  if (status >= 500)
    expect(message, `status ${status}`).toMatch(/rpc error|not a swarm manager|^network \w+ not found/);
}

/** Serializes the managers' store and the engines' containers for comparison. */
function dump(cluster: Cluster): string {
  const { store } = cluster.engines[0]!.membership!.swarm;
  const tables = (['cluster', 'node', 'service', 'task', 'network'] as const).map((kind) => [...store.all(kind)]);
  const containers = cluster.engines.map(({ name, power, daemon }) => [
    name,
    power,
    daemon.containers.list().map(({ id, name: called, status, exitCode }) => [id, called, status, exitCode]),
  ]);
  return JSON.stringify({ now: cluster.sim.now, index: store.index, tables, containers });
}

function liveTasks(store: Store, serviceID: string): StoredTask[] {
  return [...store.tasksOfService(serviceID).values()].filter((task) => task.DesiredState === 'running');
}

/** Checks that each service has all its tasks, and that a task is pending only if no node has room for it. */
function checkConverged(world: World): void {
  const { store, cluster } = world;
  const withoutMesh = cluster.engines.filter(({ daemon }) => !daemon.networks.list().some(({ ingress }) => ingress));
  expect(withoutMesh.map(({ name }) => name)).toEqual([]);
  for (const service of store.all('service')) {
    if (isJob(service)) {
      checkJobDone(store, service);
      continue;
    }
    const places = cluster.engines.filter(({ membership }) => allows(store, service, membership!.nodeID));
    const wanted = service.Spec.Mode?.Global ? places.length : service.Spec.Mode!.Replicated!.Replicas!;
    const live = liveTasks(store, service.ID);
    expect(live.length, `${service.Spec.Name}: ${JSON.stringify(service.UpdateStatus)}`).toBe(wanted);
    expect(new Set(live.map((task) => task.Slot ?? task.NodeID)).size).toBe(wanted);
    for (const task of live) {
      if (task.Status.State === 'running') continue;
      expect([task.Status.State, task.Status.Err]).toEqual([
        'pending',
        expect.stringMatching(/insufficient|host-mode|max replicas|constraints not satisfied/),
      ]);
      expect(cluster.engines.filter((engine) => hasRoom(store, engine.membership!.nodeID, task))).toEqual([]);
    }
  }
}

/** Checks that the job's last iteration has all its completions, unless a task is pending for lack of resources. */
function checkJobDone(store: Store, { ID, Spec, JobStatus }: StoredService): void {
  const tasks = [...store.tasksOfService(ID).values()].filter(
    ({ JobIteration }) => (JobIteration?.Index ?? 0) === JobStatus!.JobIteration.Index,
  );
  if (tasks.some(({ Status }) => Status.State === 'pending' && Status.Err?.includes('insufficient'))) return;
  const wanted = Spec.Mode?.GlobalJob ? store.count('node') : Spec.Mode!.ReplicatedJob!.TotalCompletions;
  const complete = tasks.filter(({ Status }) => Status.State === 'complete');
  expect(complete.length, `${Spec.Name}: ${JSON.stringify(tasks.map(({ Status }) => Status))}`).toBe(wanted);
}

function allows(store: Store, { Spec }: Pick<StoredService, 'Spec'>, nodeID: string): boolean {
  return !Spec.TaskTemplate.Placement?.Constraints || store.get('node', nodeID)?.Spec.Labels?.zone !== 'b';
}

function hasRoom(store: Store, nodeID: string, wanted: StoredTask): boolean {
  if (wanted.NodeID && wanted.NodeID !== nodeID) return false;
  if (!allows(store, store.get('service', wanted.ServiceID!)!, nodeID)) return false;
  const there = [...store.tasksOnNode(nodeID).values()].filter(
    (task) =>
      task !== wanted && compareTaskStates(task.Status.State, 'assigned') >= 0 && !isTerminal(task.Status.State),
  );
  const cpu = (task: StoredTask) => task.Spec.Resources?.Reservations?.NanoCPUs ?? 0;
  const usesPort = (task: StoredTask) => task.Endpoint?.Ports?.some(({ PublishMode }) => PublishMode === 'host');
  const copies = there.filter((task) => task.ServiceID === wanted.ServiceID).length;
  return (
    there.reduce((sum, task) => sum + cpu(task), cpu(wanted)) <= cpus * 1e9 &&
    !(usesPort(wanted) && there.some(usesPort)) &&
    copies < (wanted.Spec.Placement?.MaxReplicas || Number.POSITIVE_INFINITY)
  );
}

describe('a whole cluster under random histories', () => {
  it('ORCH-12, ORCH-13, ORCH-56, ORCH-87, SCHED-12, SCHED-16, ALLOC-42: random requests never double-book a slot, port, address or CPU', async () => {
    let placed = 0;
    await fc.assert(
      fc.property(config, history(25, requests), (given, steps) => {
        const { store } = play(given, steps, true);
        placed += [...store.all('task')].filter(({ NodeID }) => NodeID).length;
      }),
      { numRuns: 60 },
    );
    expect(placed).toBeGreaterThan(0);
  });

  it('ORCH-22, ORCH-30, ORCH-71, CTRL-8: services converge after random faults, and task history stays within its limit', async () => {
    await fc.assert(
      fc.property(config, history(25, [...requests, ...faults]), (given, steps) => {
        const world = play(given, steps);
        act(world, world.settle(1));
        checkConverged(world);
        checkAddresses(world.store);
        // A node stays down until its tasks are orphaned (ORCH-103), and then comes back.
        act(world, [...world.actions({ do: 'power', node: 1 }), { pass: 25 * hour }]);
        checkAddresses(world.store);
        act(world, world.settle(2));
        checkConverged(world);
        for (const task of world.store.all('task')) {
          if (!task.ServiceID || task.DesiredState !== 'running' || task.Status.State !== 'running') continue;
          const slot = world.store.tasksInSlot(task.ServiceID, task.Slot, task.NodeID);
          // Allows one extra task, because the previous task may still be stopping when the reaper runs.
          expect(slot.size).toBeLessThanOrEqual(limit + 1);
        }
      }),
      { numRuns: 40 },
    );
  });

  it('ORCH-27, ORCH-73, ALLOC-33: deleting all services after a random history leaves no tasks or containers', async () => {
    await fc.assert(
      fc.property(config, history(15, [...requests, ...faults]), (given, steps) => {
        const world = play(given, steps);
        act(world, world.actions({ do: 'heal' }));
        act(world, [{ pass: minute }]);
        for (const { ID } of world.services) act(world, [world.ask('DELETE', `/services/${ID}`)]);
        act(world, [{ pass: 2 * minute }]);
        expect([...world.store.all('task')]).toEqual([]);
        for (const { daemon } of world.cluster.engines) {
          expect(daemon.containers.list().filter((container) => container.task)).toEqual([]);
        }
      }),
      { numRuns: 40 },
    );
  });

  it("replaying a random history's journal with the same seed restores exactly the same cluster", async () => {
    await fc.assert(
      fc.property(config, history(15, [...requests, ...faults]), async (given, steps) => {
        const live = await LiveCluster.create({ config: given, host: nodeTimers, paused: true });
        const world = new World(live.cluster);
        // Ends with a wait, because the journal omits a final time span shorter than a millisecond.
        for (const step of [...steps, { do: 'wait', time: second } as const]) {
          for (const action of world.actions(step)) {
            if ('pass' in action) await live.pacer.advanceTo(live.cluster.sim.now + action.pass);
            else {
              const { node: asked, ...request } = action;
              // The response isn't awaited, because some responses take virtual time and some nodes are off.
              void live.request(asked, request).catch(() => {});
              await live.pacer.advanceTo(live.cluster.sim.now);
            }
          }
        }
        const before = dump(live.cluster);
        const { live: again, damage } = await LiveCluster.restore(live.journal, {
          config: given,
          host: nodeTimers,
          paused: true,
        });
        expect(damage).toBeUndefined();
        expect(dump(again.cluster)).toBe(before);
        await again.close();
        await live.close();
      }),
      { numRuns: 25 },
    );
  });
});
