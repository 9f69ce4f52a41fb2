import type { EngineClient } from '../../client/engine-client';
import { readObservation } from '../../diagnosis';
import { findCutOffNodes } from '../../observation/gossip';
import { withTimeout } from '../../observation/requests';
import type { ExaminedSwarm } from '../../rules/in-swarm';
import { readManagerImages } from '../../stack/images/manager-images';
import { withoutRecords } from '../../stack/releases/labels';
import { readManagerFacts } from '../connections/manager/read';
import { stackServiceFilter } from './report';

/** The timeout for the lists of configs and volumes, in milliseconds. The report can do without them. */
const timeout = 5_000;

/** Reads a swarm with GET requests. It lists the configs and the volumes only if a service has one. */
export async function readForReport(
  client: EngineClient,
  { stack, signal }: { readonly stack?: string | undefined; readonly signal?: AbortSignal } = {},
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

  const { self, tasks, networks } = swarm;
  const cutOffNodes = findCutOffNodes(swarm);
  const onManager =
    self &&
    tasks &&
    networks &&
    (await readManagerFacts(client, { ...swarm, configs, cutOffNodes }, self.NodeID, signal));
  return { ...swarm, configs, volumes, images, imageCredentials, onManager };
}
