// The volumes that really exist on the nodes. A spec only says how a node creates a volume that it lacks.

import type { ContainerSpec, Mount, Service, Task } from '../../api';
import type { VolumeSummary } from '../../client/engine-client';
import { hasWrittenData } from '../../observation/data/writers';
import type { NodeReader } from '../../observation/node-reader';
import { isRunning } from '../../observation/observation';
import { hostnameOf } from '../../observation/swarm-problem';
import type { ClusterView } from '../checks/cluster/cluster-view';
import type { StoredData } from './stored-data';
import { storedDataOf } from './stored-data';

type KnownVolumes = Pick<ClusterView, 'nodes' | 'volumes' | 'nodeVolumes'>;

/** True for a mount whose volume has the same name in every task. */
export const isNamedVolume = ({ Type, Source }: Mount): boolean =>
  Type === 'volume' && Boolean(Source) && !Source?.includes('{{');

/** Returns the volumes of the node with a host name, or undefined if it wasn't seen. */
export function volumesOn(hostname: string, { nodes = [], nodeVolumes }: KnownVolumes): VolumeSummary[] | undefined {
  if (!nodeVolumes?.size) return undefined;

  const lists = nodes.filter((node) => hostnameOf(node) === hostname).map(({ ID }) => nodeVolumes.get(ID));
  return lists.some(Boolean) ? lists.flatMap((list) => list ?? []) : undefined;
}

/** Like `storedDataOf`, for a task on one node. The spec and the manager's volumes speak for a node that wasn't seen. */
export function storedDataOn(
  hostname: string,
  container: ContainerSpec | undefined,
  known: KnownVolumes,
  images?: string,
): StoredData[] {
  const volumes = volumesOn(hostname, known);
  if (!volumes) return storedDataOf(container, known.volumes, images);

  const Mounts = container?.Mounts?.map((mount) => {
    const real = isNamedVolume(mount) && volumes.find(({ Name }) => Name === mount.Source);
    if (!real) return mount;

    const DriverConfig = { Name: real.Driver, Options: real.Options ?? {} };
    return { ...mount, VolumeOptions: { ...mount.VolumeOptions, DriverConfig } };
  });
  return storedDataOf({ ...container, Mounts }, volumes, images);
}

/** A stack labels the volumes that it declares. Without a driver or options, each node has its own. */
export function isPlainStackVolume({ VolumeOptions: { Labels, DriverConfig } = {} }: Mount): boolean {
  const hasOptions = Object.keys(DriverConfig?.Options ?? {}).length > 0;
  return Labels !== undefined && !hasOptions && (DriverConfig?.Name || 'local') === 'local';
}

const namedVolumesOf = ({ Spec }: Service): Mount[] =>
  (Spec.TaskTemplate.ContainerSpec?.Mounts ?? []).filter(isNamedVolume);

const hasRun = (task: Task): boolean => isRunning(task) || hasWrittenData(task);

/** Returns the IDs of the nodes whose volumes answer a question about a service. `tasks` are those that have run. */
type ChooseNodes = (service: Service, tasks: readonly Task[], cluster: ClusterView) => readonly string[];

/** A change may move a service anywhere. Nothing is open if its history shows where its plain volumes are. */
export const nodesForPlan: ChooseNodes = (service, tasks, { nodes = [] }) => {
  const written = namedVolumesOf(service).filter(({ ReadOnly }) => !ReadOnly);
  const isKnown = written.length === 0 || (tasks.length > 0 && written.every(isPlainStackVolume));
  return isKnown ? [] : nodes.map(({ ID }) => ID);
};

/** A report asks whether several nodes have the same storage under one name. */
export const nodesForReport: ChooseNodes = (service, tasks, { volumes = [], manager }) => {
  const open = namedVolumesOf(service).filter((mount) => !isPlainStackVolume(mount));
  const used = new Set(tasks.flatMap(({ NodeID }) => NodeID ?? []));
  if (manager && open.some(({ Source }) => volumes.some(({ Name }) => Name === Source))) used.add(manager.nodeID);
  return open.length > 0 && used.size > 1 ? [...used] : [];
};

/** Lists the volumes of the chosen nodes, all at once. With `asksAll`, it asks the others too, but doesn't miss them. */
export async function readNodeVolumes(
  reader: NodeReader,
  services: readonly Service[],
  cluster: ClusterView,
  choose: ChooseNodes,
  asksAll = false,
): Promise<NonNullable<ClusterView['nodeVolumes']>> {
  const tasks = Map.groupBy((cluster.tasks ?? []).filter(hasRun), ({ ServiceID }) => ServiceID);
  const questions = services.flatMap((service) =>
    choose(service, tasks.get(service.ID) ?? [], cluster).map((nodeID) => ({ nodeID, serviceID: service.ID })),
  );

  const byNode = Map.groupBy(questions, ({ nodeID }) => nodeID);
  const asked = asksAll ? (cluster.nodes ?? []).map(({ ID }) => ID) : [...byNode.keys()];

  const found = new Map<string, readonly VolumeSummary[]>();
  await Promise.all(
    asked.map(async (nodeID) => {
      const serviceIDs = byNode.get(nodeID)?.map(({ serviceID }) => serviceID);
      const question = serviceIDs && ({ topic: 'volumes', serviceIDs } as const);
      const volumes = await reader.ask(nodeID, question, (engine) => engine.volumes.list());
      if (volumes) found.set(nodeID, volumes);
    }),
  );
  return found;
}
