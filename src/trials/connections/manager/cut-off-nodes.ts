// Finds the nodes that are cut off from gossip, by the doctor's rule, so that a copy can have that fault too.
import type { EngineClient } from '../../../client/engine-client';
import { readObservation } from '../../../diagnosis';
import { findCutOffNodes } from '../../../observation/gossip';
import type { ClusterView } from '../../../stack/checks';
import type { Budget } from './budget';

/** Returns their IDs. A sound swarm costs one request, which shows that each ready node is a peer. */
export async function readCutOffNodes(client: EngineClient, cluster: ClusterView, budget: Budget): Promise<string[]> {
  const ready = cluster.nodes?.filter(({ Status }) => Status.State === 'ready') ?? [];
  const ingress = cluster.networks?.find(({ Ingress }) => Ingress);
  if (!ingress || ready.length < 2) return [];

  const { Peers } = await budget.run(() => client.networks.inspect(ingress.Id));
  if (!Peers || Peers.length >= ready.length) return [];

  return findCutOffNodes(await budget.run((signal) => readObservation(client, { counts: () => false, signal })));
}
