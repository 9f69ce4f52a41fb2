import type { TaskStatus } from '../../../api';
import { isTerminal } from '../../../api';
import type {
  Container,
  Daemon,
  StoredAgentTask,
  StoredContainer,
  StoredDaemon,
  StoredImage,
  StoredVolume,
} from '../../daemon';
import { storedContainer, storedImage } from '../../daemon';
import type { StoredController } from '../../network';
import type { ObjectKind, StoredObjects, StoredTask } from '../../swarm/objects';
import { taskName } from '../../swarm/objects';
import type { Store } from '../../swarm/store';
import type { Cluster, StoredCluster } from '../cluster';
import type { Machine, NodeEngine, StoredEngine } from '../machines/node-engine';
import type { StoredSwarm } from '../managers/swarm';

/** The kinds of objects in the managers' store, in the order in which they are stored. */
export const objectKinds: readonly ObjectKind[] = [
  'cluster',
  'node',
  'network',
  'secret',
  'config',
  'volume',
  'service',
  'task',
];

/** A snapshot of a swarm and the objects in its store. */
export interface SwarmSnapshot {
  readonly state: StoredSwarm;
  readonly objects: { readonly [K in ObjectKind]: readonly StoredObjects[K][] };
}

/** A snapshot of a machine and everything on it. */
export interface MachineSnapshot {
  readonly machine: Machine;
  readonly engine: StoredEngine;
  /** The way in which the machine's engine ended, if the machine runs without it. */
  readonly ended: 'stopped' | 'killed' | undefined;
  /** The number of the machine's swarm. */
  readonly swarm: number | undefined;
  readonly daemon: StoredDaemon;
  readonly network: StoredController;
  readonly images: readonly StoredImage[];
  /** Removed images that containers still use. */
  readonly removedImages: readonly StoredImage[];
  readonly volumes: readonly StoredVolume[];
  readonly containers: readonly StoredContainer[];
  readonly tasks: readonly StoredAgentTask[];
}

/** An immutable snapshot of a whole cluster at one moment. */
export interface ClusterSnapshot {
  readonly cluster: StoredCluster;
  readonly swarms: readonly SwarmSnapshot[];
  /**
   * One function per machine, which returns the machine's snapshot. The snapshot is taken at the call, or earlier if
   * the machine is about to change.
   */
  readonly machines: readonly (() => MachineSnapshot)[];
}

export function snapshotOf(cluster: Cluster): ClusterSnapshot {
  const swarms = [...cluster.swarms].map((swarm): SwarmSnapshot => {
    const entries = objectKinds.map((kind) => [kind, swarm.store.list(kind)]);
    return { state: swarm.state, objects: Object.fromEntries(entries) as SwarmSnapshot['objects'] };
  });
  const tasks = new Map(
    [...cluster.swarms].map(({ number, store }, index) => [number, tasksOf(store, swarms[index]!.objects.task)]),
  );
  const machines = cluster.engines.map((engine) => {
    const swarm = engine.membership?.swarm.number;
    const task = swarm === undefined ? () => undefined : tasks.get(swarm)!;
    const facts = {
      machine: engine.machine,
      engine: engine.state,
      ended: cluster.endOf(engine.name),
      swarm,
    };
    const marks = engine.peek((daemon) => daemon.networks.marks);
    return engine.lazySnapshot(() => {
      const network = engine.peek((daemon) => daemon.networks.stateWith(marks));
      return { ...facts, network, ...contentsOf(engine, task) };
    });
  });
  return { machines, swarms, cluster: cluster.state };
}

/** Returns a function that finds a task by ID among the store's current tasks, which `all` lists. */
function tasksOf(store: Store, all: readonly StoredTask[]): (id: string) => StoredTask | undefined {
  const { index } = store;
  let byID: Map<string, StoredTask> | undefined;
  return (id) => {
    if (!byID) {
      const task = store.get('task', id);
      if (store.index === index || (task && task.Version.Index < index)) return task;
    }
    byID ??= new Map(all.map((task) => [task.ID, task]));
    return byID.get(id);
  };
}

type Contents = Omit<MachineSnapshot, 'machine' | 'engine' | 'ended' | 'swarm' | 'network'>;

/** Returns a snapshot of a machine's contents. `taskOf` looks up its swarm's tasks. */
function contentsOf({ daemon }: NodeEngine, taskOf: (id: string) => StoredTask | undefined): Contents {
  const { agent, execs, images, volumes } = daemon;
  const table = daemon.containers;
  const containers = table.list().reverse();
  const used = new Set(containers.map(({ image }) => image));
  const removed = [...used].filter((image) => images.find(image.id) !== image);
  return {
    daemon: daemon.state,
    images: images.state,
    removedImages: removed.map(storedImage),
    volumes: volumes.state,
    containers: containers.map((container) => {
      const controller = container.task && agent.tasks.get(container.task.taskID);
      const task = controller?.container === container && taskOf(controller.task.ID);
      const follows = task ? followsFrom(task, container) : false;
      const { joined, sandbox } = container;
      const shares = joined !== undefined && table.find(joined.id)?.sandbox === sandbox;
      return storedContainer(container, execs.state(container), { follows, shares });
    }),
    tasks: agentTasks(daemon, taskOf),
  };
}

/** Returns true if a container's whole configuration can be derived from its task. */
function followsFrom(task: StoredTask, { task: plan, updated, mounts, name }: Container): boolean {
  return !updated && mounts.length === 0 && !plan?.files && plan?.unreadable === undefined && name === taskName(task);
}

/**
 * Returns the tasks that must be stored for a node's agent, because their state differs from the default that
 * `usualTask` derives.
 */
function agentTasks(daemon: Daemon, taskOf: (id: string) => StoredTask | undefined): StoredAgentTask[] {
  const tasks: StoredAgentTask[] = [];
  for (const { task, status, container, state } of daemon.agent.tasks.values()) {
    const known = taskOf(task.ID);
    const told = known !== undefined && isSameStatus(known.Status, status);
    if (told && container && isUsual(state, status, container.isUp)) continue;
    tasks.push({ ID: task.ID, ...(!known && { Task: task }), ...(!told && { Status: status }), ...state });
  }
  return tasks;
}

/**
 * Returns the default state that a node's agent has for a task, if the task has a container and the managers know its
 * status.
 */
export function usualTask(ID: string, { State }: TaskStatus, ContainerID: string, isUp: boolean): StoredAgentTask {
  return { ID, ContainerID, ...(!isTerminal(State) && { UsesNetworks: true }), ...(isUp && { Started: true }) };
}

/** Returns true if the agent's state for a task with a container is the default that `usualTask` derives. */
function isUsual(task: Omit<StoredAgentTask, 'ID'>, { State }: TaskStatus, isUp: boolean): boolean {
  const { UsesNetworks = false, Started = false, Unhealthy, Untold } = task;
  return UsesNetworks === !isTerminal(State) && Started === isUp && !Unhealthy && Untold === undefined;
}

function isSameStatus(a: TaskStatus, b: TaskStatus): boolean {
  return a.State === b.State && a.Timestamp === b.Timestamp && a.Message === b.Message && a.Err === b.Err;
}
