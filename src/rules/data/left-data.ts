// Finds the data that a change leaves behind. Plans, forecasts and `--what-if` all ask here.

import type { Mount, Service, ServiceSpec, Task, TaskSpec } from '../../api';
import type { Message } from '../../formats/message';
import { say } from '../../formats/message';
import { compareNatural } from '../../formats/natural';
import { pathsOverlap } from '../../formats/paths';
import { isPerSlot } from '../../observation/data/mounts';
import { runsDatabaseServer } from '../../observation/data/servers';
import { byID, isJob, isRunning, stackOf } from '../../observation/observation';
import { isLive } from '../../observation/slots';
import { hostnameOf, shortList } from '../../observation/swarm-problem';
import type { Wording } from '../../problems/judgement';
import type { Level } from '../../problems/level';
import type { Problem } from '../../problems/problem';
import { withImageRecords } from '../../simulation/daemon/images/images-text';
import type { TrialService } from '../../stack/change/changed-service';
import { nodesFor } from '../../stack/change/changed-service';
import { findMovedService } from '../../stack/change/moved-services';
import type { ClusterView } from '../../stack/checks';
import { scopedName, shortName } from '../../stack/convert/namespace';
import { isNamedVolume, isPlainStackVolume, storedDataOn, volumesOn } from '../../stack/data/node-volumes';
import type { StoredData } from '../../stack/data/stored-data';
import { unreplicatedDataOf } from '../../stack/data/stored-data';
import type { ChangeInputs } from '../on-copy';
import { findBypassingFolder } from './bypassed-mount';
import type { Holder } from './holders';
import { holdersOf, isScaledToZero, lastHoldersOf, lastTaskOfEachSlot } from './holders';
import type { Separation } from './separation';
import { dependsOnPlace, separationFix, separationMessage, separationSummary } from './separation';

/**
 * It is a warning if a new task starts, or may start, without the data, and uncertain if the swarm doesn't show where
 * the data is. It is a note if no new task needs the data.
 */
export interface DataProblem extends Problem {
  readonly kind: 'data';
  readonly services: readonly [string];
  /** The name of the volume, or the path of the folder. */
  readonly volume: string;
  /** The path of the mount in the container. */
  readonly target?: string | undefined;
  /** The place of the data. An anonymous volume is deleted with its task. */
  readonly storage: StoredData['place'] | 'anonymous';
  /** False if the outcome depends on the scheduler's choice, or on something that the swarm doesn't show. */
  readonly isCertain: boolean;
  /** The data and its nodes in a few words, for a list. */
  readonly summary: Message;
  /** Set if the new task can't run on the node that has the data. */
  readonly move?: Move;
}

/** The constraints of the task that has the data, and those of its successor. */
export interface Move {
  readonly from: readonly string[];
  readonly to: readonly string[];
}

const constraintsOf = ({ Placement }: TaskSpec) => Placement?.Constraints ?? [];

/** Words a move without its nodes, because the real ones are unknown. */
export function doubtPlace(problem: Problem): Partial<Wording> {
  if (!isDataProblem(problem) || !problem.move) return {};

  const [service] = problem.services;
  return {
    clause: 'data may stay behind',
    message: say(
      'Swarmscope doesn’t know which node has the data of {0} in {1}. It stays behind unless that node meets the new constraints.',
      service,
      problem.volume,
    ),
    fix: say('Check that the node which runs {0} now meets the new constraints.', service),
  };
}

export const isDataProblem = (problem: Problem): problem is DataProblem => problem.kind === 'data';

type LeftData = Omit<DataProblem, 'code'>;

/** The tasks that a change ends, keeps and starts in one service. */
export type Succession = Pick<
  TrialService,
  'name' | 'before' | 'wanted' | 'stopped' | 'kept' | 'started' | 'isReplaced'
>;

/** One volume or folder, with the nodes that have it. */
interface HeldData extends StoredData {
  readonly nodes: readonly string[];
  readonly holder: Holder;
}

/** A swarm, with all that is known about its images. */
interface KnownSwarm extends ClusterView {
  readonly imagesText: string | undefined;
}

/** Returns the data that the `services` and the `removed` services leave behind. */
export function findLeftData(
  { cluster: given, stack, images, isPresumedWorking, earlier, deployedStacks = new Map() }: ChangeInputs,
  services: readonly Succession[],
  removed: readonly Service[] = [],
): LeftData[] {
  if (!given) return [];
  const cluster = { ...given, imagesText: withImageRecords(images, given.images) };
  const tasks = Map.groupBy(cluster.tasks ?? [], ({ ServiceID }) => ServiceID);
  const tasksOf = ({ ID }: Service) => tasks.get(ID) ?? [];

  // A new service that mounts the data of a service that the files no longer have is that service under a new name.
  const names = new Set(services.map(({ name }) => name));
  const former = cluster.services?.filter((old) => stack && stackOf(old) === stack && !names.has(old.Spec.Name)) ?? [];
  const ofFormer = heldData(holdersOf(former.flatMap(tasksOf).filter(isRunning), cluster), cluster);

  // A service of a renamed stack, or one that moves to another stack, had volumes with the old stack's prefix.
  const formerStack = earlier?.renamed.get(stack ?? '');
  const heldInOtherStack = (wanted: ServiceSpec) => {
    const { services: running = [] } = cluster;
    const oldName = formerStack && scopedName(formerStack, shortName(stack ?? '', wanted.Name));
    const old = running.find(({ Spec }) => Spec.Name === oldName) ?? findMovedService(wanted, running, deployedStacks);
    return old ? heldData(lastHoldersOf(old, tasksOf(old), cluster), cluster) : [];
  };

  const tracked = new Set(earlier?.stacks.flatMap(({ trackedMounts = [] }) => trackedMounts));

  const found: LeftData[] = [];
  for (const tried of services) {
    const { name, before, wanted } = tried;
    const service = isPresumedWorking && before ? presumeRunning(tried, tasksOf(before)) : tried;
    if (wanted.Mode?.ReplicatedJob || wanted.Mode?.GlobalJob) continue;
    // A task that crashes and restarts during a deployment would have done so without it.
    const onlyRestarts = !service.isReplaced && service.stopped.length > 0 && service.started.length > 0;
    if (stack && onlyRestarts) continue;

    const held = before
      ? heldData(leavingHolders(service, before, tasksOf(before), cluster), cluster)
      : [...ofFormer.filter(({ mount }) => mountsSource(wanted, mount)), ...heldInOtherStack(wanted)];
    if (!before && held.length === 0) held.push(...findOrphanedData(wanted, cluster));
    const own = held.flatMap((data) => {
      const separation = tracked.has(data.name) ? undefined : separationOf(service, data, cluster);
      if (!separation) return [];

      const known = leftData(name, data, separation, levelOf(service, data, separation));
      const left = { ...known, fix: known.fix ?? describeUnseen(service, data, separation, cluster) };
      if (separation.kind !== 'moves') return left;
      return { ...left, move: { from: constraintsOf(data.holder.spec), to: constraintsOf(wanted.TaskTemplate) } };
    });
    found.push(...(own.length > 0 ? own : splitData(service, cluster)));
  }

  for (const service of removed.filter((old) => !isJob(old))) {
    for (const data of heldData(lastHoldersOf(service, tasksOf(service), cluster), cluster)) {
      const isInherited = services.some(({ wanted }) => mountsSource(wanted, data.mount));
      if (isInherited || data.place === 'shared') continue;
      const kind = data.mount.Source ? 'unused' : 'lost';
      found.push(leftData(service.Spec.Name, data, { kind, nodes: data.nodes }, 'note'));
    }
  }
  return found;
}

/** Treats the last task of each slot as one that ran, and that a working task replaces. */
function presumeRunning(service: Succession, tasks: readonly Task[]): Succession {
  if (!service.isReplaced) return service;

  const stopped = lastTaskOfEachSlot(tasks);
  const started = service.started.length > 0 ? service.started : stopped;
  return { ...service, stopped, kept: [], started };
}

/** Returns the nodes of the tasks that the change ends or, if it starts a service that was down, of the last tasks. */
function leavingHolders(service: Succession, before: Service, tasks: readonly Task[], cluster: KnownSwarm): Holder[] {
  const { stopped, kept, started, isReplaced } = service;
  if (stopped.length + kept.length > 0) return holdersOf(stopped, cluster);

  // A service that keeps crashing starts new tasks without any change, and so does periodic work.
  const restartsAnyway = !cluster.tasks || tasks.some((task) => isLive(task) && task.NodeID);
  const hasCompleted = tasks.some(({ Status }) => Status.State === 'complete');
  if (started.length === 0 || (restartsAnyway && !isReplaced)) return [];
  if (hasCompleted && !runsDatabaseServer(before.Spec.TaskTemplate.ContainerSpec ?? {}, cluster.imagesText)) return [];
  return lastHoldersOf(before, tasks, cluster);
}

function heldData(holders: readonly Holder[], cluster: KnownSwarm): HeldData[] {
  const uses = holders.flatMap((holder) =>
    storedDataOn(holder.node, holder.spec.ContainerSpec, cluster, cluster.imagesText)
      .filter(({ mount }) => !(holder.isForgotten && lacksVolume(holder.node, mount, cluster)))
      .map((data) => ({ ...data, holder })),
  );
  return [...Map.groupBy(uses, ({ name }) => name).values()].map((same) => ({
    ...(same.find(({ place }) => place !== 'shared') ?? same[0]!),
    nodes: [...new Set(same.map(({ holder }) => holder.node))].filter(Boolean).sort(),
  }));
}

/** Finds a volume that a removed stack has left on one node. Every node that may get the new task has to show its own. */
function findOrphanedData(wanted: ServiceSpec, cluster: KnownSwarm): HeldData[] {
  if (!cluster.nodeVolumes?.size) return [];
  if (nodesFor(wanted, cluster).some(({ ID }) => !cluster.nodeVolumes?.has(ID))) return [];

  const isOrphan = ({ mount }: HeldData) =>
    isNamedVolume(mount) && !cluster.services?.some(({ Spec }) => mountsSource(Spec, mount));
  const declared = wanted.TaskTemplate.ContainerSpec?.Mounts?.filter(isPlainStackVolume) ?? [];
  const seen = (cluster.nodes ?? []).filter(({ ID }) => cluster.nodeVolumes?.has(ID));
  const holders = seen.map((node) => ({ spec: wanted.TaskTemplate, node: hostnameOf(node), isForgotten: true }));

  return heldData(holders, cluster).filter(
    (data) => data.nodes.length === 1 && isOrphan(data) && declared.some(({ Source }) => Source === data.name),
  );
}

const lacksVolume = (node: string, mount: Mount, cluster: ClusterView): boolean =>
  isNamedVolume(mount) && (volumesOn(node, cluster)?.every(({ Name }) => Name !== mount.Source) ?? false);

/** True if a spec mounts the same volume or folder. A parent or a part of the folder at another target counts too. */
export function mountsSource({ TaskTemplate }: Pick<ServiceSpec, 'TaskTemplate'>, { Source, Target }: Mount): boolean {
  return (TaskTemplate.ContainerSpec?.Mounts ?? []).some((mount) => {
    if (!Source || !mount.Source) return false;
    const path = Source.replace(trailingSlash, '');
    const other = mount.Source.replace(trailingSlash, '');
    return path === other || (other !== '' && mount.Target !== Target && pathsOverlap(path, other));
  });
}

const trailingSlash = /\/$/;

/** Says how a change separates a service from some of its data, if it does. */
function separationOf(service: Succession, data: HeldData, cluster: KnownSwarm): Separation | undefined {
  const { wanted, stopped, started } = service;
  const { mount, nodes, holder } = data;
  const container = wanted.TaskTemplate.ContainerSpec ?? {};

  // The anonymous volume of a task that had already ended was lost before this change.
  if (!mount.Source) return stopped.length > 0 ? { kind: 'lost', nodes } : undefined;

  if (started.length > 0 && !mountsSource(wanted, mount)) {
    const next = container.Mounts?.find(({ Target }) => Target === mount.Target)?.Source;
    return next ? { kind: 'exchanged', nodes, next } : { kind: 'dropped', nodes };
  }

  const folder = findBypassingFolder(mount, holder.spec.ContainerSpec ?? {}, container, cluster.imagesText);
  if (folder && started.length > 0) return { kind: 'bypassed', nodes, folder };

  return data.place === 'shared' ? leaveSharedStorage(service, data, cluster) : moveOf(service, data, cluster);
}

/** Finds the nodes that may get a new task, and show that their volume of that name isn't on the shared storage. */
function leaveSharedStorage(
  { wanted, started }: Succession,
  data: HeldData,
  cluster: KnownSwarm,
): Separation | undefined {
  if (started.length === 0 || !cluster.nodeVolumes?.size) return undefined;

  const hasOwnVolume = (node: string) =>
    volumesOn(node, cluster) &&
    storedDataOn(node, wanted.TaskTemplate.ContainerSpec, cluster, cluster.imagesText).some(
      ({ name, place }) => name === data.name && place === 'node',
    );
  const others = nodesFor(wanted, cluster).map(hostnameOf).filter(hasOwnVolume);
  return others.length > 0 ? { kind: 'unshared', nodes: data.nodes, others } : undefined;
}

/** Names the nodes whose volumes would have told more about a separation. */
function describeUnseen({ before }: Succession, data: HeldData, separation: Separation, cluster: ClusterView) {
  if (!isNamedVolume(data.mount) || !dependsOnPlace(separation)) return undefined;

  const unseen = (cluster.unseen ?? []).flatMap(({ topic, serviceIDs, nodeID, reason }) => {
    const node = topic === 'volumes' && serviceIDs.includes(before?.ID ?? '') && byID(cluster.nodes, nodeID);
    return node && separation.nodes.includes(hostnameOf(node)) ? { name: hostnameOf(node), reason } : [];
  });
  const [first] = unseen.sort((a, b) => compareNatural(a.name, b.name));
  const names = shortList(unseen.map(({ name }) => name));
  return first && say("Swarmscope didn't see the volumes of {0}. {1}", names, [first.reason]);
}

/** Compares the nodes that have the data with all nodes that the scheduler may choose, not only the copy's choice. */
function moveOf(service: Succession, data: HeldData, cluster: ClusterView): Separation | undefined {
  const { wanted, stopped, kept, started } = service;
  const nodesOf = (tasks: readonly Task[]) => new Set(holdersOf(tasks, cluster).map(({ node }) => node));
  const choices = new Set(nodesFor(wanted, cluster).map(hostnameOf));

  // Replicas on one node use the same data, unless each slot has its own.
  const staying = nodesOf(isPerSlot(data.mount) ? [] : kept);
  const left = data.nodes.filter((node) => !staying.has(node));
  if (left.length === 0) return undefined;
  if (started.length === 0) return { kind: 'unused', nodes: left };

  const excluded = left.filter((node) => !choices.has(node));
  if (excluded.length === left.length) return { kind: 'moves', nodes: left };
  if (wanted.Mode?.Global) return excluded.length > 0 ? { kind: 'unused', nodes: excluded } : undefined;
  if (data.holder.isForgotten && left.length > 1) return { kind: 'forgotten', nodes: left, choices: choices.size };
  if (excluded.length > 0) return { kind: 'moves', nodes: excluded };

  const holding = new Set([...left, ...staying]);
  const mayMiss = isPerSlot(data.mount) ? choices.size > 1 : [...choices].some((node) => !holding.has(node));
  if (mayMiss) return { kind: 'may-move', nodes: left };

  const used = nodesOf(started);
  const unused = left.filter((node) => !used.has(node));
  return started.length < stopped.length && unused.length > 0 ? { kind: 'unused', nodes: unused } : undefined;
}

/** Reports a database that gets a second replica, which may start on another node or volume than the first. */
function splitData({ name, wanted, stopped, kept, started }: Succession, cluster: KnownSwarm): LeftData[] {
  const holders = holdersOf([...stopped, ...kept], cluster);
  if (holders.length !== 1 || kept.length + started.length < 2 || wanted.Mode?.Replicated?.Replicas === 1) return [];

  const data = unreplicatedDataOf(wanted.TaskTemplate.ContainerSpec, cluster.volumes, cluster.imagesText);
  if (!data) return [];

  const nodes = holders.map(({ node }) => node);
  const isOnOneNode = nodesFor(wanted, cluster).every((node) => nodes.includes(hostnameOf(node)));
  if (isOnOneNode && data.mount.Source && !isPerSlot(data.mount)) return [];
  return [leftData(name, data, { kind: 'split', nodes }, data.place === 'node' ? 'harm' : 'doubt')];
}

function levelOf({ before }: Succession, data: HeldData, separation: Separation): Level {
  if (separation.kind === 'unused') return 'note';
  if (data.place === 'unknown' && dependsOnPlace(separation)) return 'doubt';

  // Nothing shows whether a failing service has ever run.
  if (data.holder.isForgotten && before && !isScaledToZero(before)) return 'doubt';
  // A user who constrains the service to one node may know that the data is there.
  return separation.kind === 'forgotten' && separation.choices === 1 ? 'doubt' : 'harm';
}

function leftData(service: string, data: StoredData, separation: Separation, level: Level): LeftData {
  const isCertain = level !== 'doubt' && !['may-move', 'forgotten', 'split', 'unshared'].includes(separation.kind);
  return {
    kind: 'data',
    level,
    clause: isCertain ? 'data stays behind' : 'data may stay behind',
    services: [service],
    volume: data.name,
    target: data.mount.Target,
    storage: data.mount.Source ? data.place : 'anonymous',
    isCertain,
    message: separationMessage(service, data, separation),
    summary: separationSummary(service, data, separation),
    fix: separationFix(data, separation),
  };
}
