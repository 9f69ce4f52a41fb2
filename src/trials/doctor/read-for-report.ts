import type { EngineClient } from '../../client/engine-client';
import { readObservation } from '../../diagnosis';
import { readMemoryUse } from '../../diagnosis/memory-use';
import { findCutOffNodes } from '../../observation/gossip';
import { NodeReader } from '../../observation/node-reader';
import { withTimeout } from '../../observation/requests';
import type { ExaminedSwarm } from '../../rules/in-swarm';
import { nodesForReport, readNodeVolumes } from '../../stack/data/node-volumes';
import { readManagerImages } from '../../stack/images/manager-images';
import { withoutRecords } from '../../stack/releases/labels';
import { readManagerFacts } from '../connections/manager/read';
import { stackServiceFilter } from './report';

/** The timeout for the lists of configs and volumes, in milliseconds. The report can do without them. */
const timeout = 5_000;

interface ReportOptions {
  readonly stack?: string | undefined;
  readonly signal?: AbortSignal;
  /** True to measure the tasks that have a memory limit. That may take a connection to every node. */
  readonly measuresMemory?: boolean;
}

/** Reads a swarm with GET requests. It lists the configs and the volumes only if a service has one. */
export async function readForReport(
  client: EngineClient,
  { stack, signal, measuresMemory }: ReportOptions = {},
): Promise<ExaminedSwarm> {
  const swarm = await readObservation(client, { counts: stackServiceFilter(stack), signal });
  const containers = (swarm.services ?? []).flatMap(({ Spec }) => Spec.TaskTemplate.ContainerSpec ?? []);
  const listIf = async <T>(isNeeded: boolean, list: () => Promise<T>) =>
    isNeeded ? withTimeout(timeout, list, signal).catch(() => undefined) : undefined;
  const imageCredentials: string[] = [];
  const onHidden = (values: Iterable<string>) => imageCredentials.push(...values);
  const [configs, volumes, images] = await Promise.all([
    listIf(
      containers.some(({ Configs }) => Configs?.length),
      () => client.configs.list().then(withoutRecords),
    ),
    listIf(
      containers.some(({ Mounts }) => Mounts?.some(({ Type }) => Type === 'volume')),
      () => client.volumes.list(),
    ),
    containers.length > 0
      ? readManagerImages(client, swarm.services ?? [], { onlyUsed: true, signal, onHidden })
      : undefined,
  ]);

  const { self, nodes, tasks, networks } = swarm;
  const listed = { ...swarm, configs, volumes, images, imageCredentials };
  if (!self || !tasks || !networks) return listed;

  const nodeID = self.NodeID;
  const reader = new NodeReader(client, { nodes, manager: nodeID, signal }, swarm.unseen);
  const services = swarm.services?.filter(stackServiceFilter(stack) ?? (() => true)) ?? [];
  const [onManager, nodeVolumes, memoryUse] = await Promise.all([
    readManagerFacts(client, { ...swarm, configs, cutOffNodes: findCutOffNodes(swarm) }, nodeID, signal, reader),
    readNodeVolumes(reader, services, { tasks, volumes, manager: { nodeID } }, nodesForReport),
    measuresMemory ? readMemoryUse(reader, services, swarm) : undefined,
  ]);
  return { ...listed, onManager, nodeVolumes, memoryUse, unseen: reader.unseen };
}
