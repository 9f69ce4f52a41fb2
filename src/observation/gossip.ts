// Finds the nodes whose DNS records don't reach the queried manager.
import type { Node } from '../api';
import type { Message } from '../formats/message';
import { say } from '../formats/message';
import { restartedNodes } from './nodes';
import type { Observation } from './observation';
import { addressesOf, byID, millisecondsSince, tasksByNode } from './observation';
import { isAnnounced, networksWithRecords, serviceRecordsOf } from './records';
import { hostnameOf, shortList } from './swarm-problem';

export interface GossipGap {
  readonly node: Node;
  readonly evidence: readonly Message[];
  /** The nodes between which records are missing, if nothing else shows the gap. An engine's bug may explain that. */
  readonly suspects: readonly Node[];
  /** Set if only some of the node's records are missing. It has the IDs of their services. */
  readonly someServiceIDs?: readonly string[];
}

/**
 * Finds ready nodes whose DNS records don't arrive by gossip. The peer list is unstable in that case, so the records
 * are checked too.
 */
export function findGossipGaps(swarm: Observation): GossipGap[] {
  const self = byID(swarm.nodes, swarm.self?.NodeID);
  const restarted = restartedNodes(swarm);
  if (!self || restarted.includes(self)) return [];
  const others = (swarm.nodes ?? []).filter(
    (node) =>
      node !== self &&
      !restarted.includes(node) &&
      node.Status.State === 'ready' &&
      node.ManagerStatus?.Reachability !== 'unreachable' &&
      // Skip a node that has just come up, because it may not have joined the gossip yet.
      (millisecondsSince(swarm, node.UpdatedAt) > 35_000 ||
        tasksByNode(swarm)
          .get(node.ID)
          ?.some((task) => isAnnounced(task, swarm))),
  );
  const absent = absentPeers(others, swarm);
  const known = new Map(
    networksWithRecords(swarm).map((network) => [
      network.Id,
      new Set(serviceRecordsOf(network).map(({ taskID }) => taskID)),
    ]),
  );
  const gaps = others.flatMap((node): GossipGap[] => {
    const tasks = (tasksByNode(swarm).get(node.ID) ?? []).filter((task) => isAnnounced(task, swarm));
    const expected = tasks.flatMap((task) =>
      (task.NetworksAttachments ?? [])
        .filter(({ Network }) => known.has(Network.ID))
        .map(({ Network }) => ({ task, Network })),
    );
    const missing = expected.filter(({ task, Network }) => !known.get(Network.ID)!.has(task.ID));
    const evidence: Message[] = [];
    if (absent.has(node))
      evidence.push(
        say(
          "The node {0} ({1}) is ready, but isn't a peer of the ingress network.",
          hostnameOf(node),
          addressesOf(node).join(', '),
        ),
      );
    if (missing.length > 0) {
      const names = missing.map(
        ({ task, Network }) => `${byID(swarm.services, task.ServiceID)?.Spec.Name ?? task.ID} (${Network.Spec.Name})`,
      );
      evidence.push(
        say(
          'The node {0} has no DNS record of tasks that run on {1}: {2}.',
          hostnameOf(self),
          hostnameOf(node),
          shortList(names),
        ),
      );
    }
    if (evidence.length === 0) return [];
    if (absent.has(node)) return [{ node, evidence, suspects: [] }];

    const gap = { node, evidence, suspects: [self, node] };
    if (missing.length === expected.length) return [gap];
    return [{ ...gap, someServiceIDs: missing.flatMap(({ task }) => task.ServiceID ?? []) }];
  });
  if (others.length < 2 || gaps.filter(isCutOff).length < others.length) return gaps;

  const alone = say(
    '{0} receives no gossip from the other nodes: {1}. Those nodes may be cut off from each other too.',
    hostnameOf(self),
    shortList(others.map(hostnameOf).sort()),
  );
  return [{ node: self, evidence: [alone], suspects: [] }];
}

export const isCutOff = ({ someServiceIDs }: GossipGap): boolean => !someServiceIDs;

/** Returns the IDs of the nodes that exchange no gossip with the others. */
export const findCutOffNodes = (swarm: Observation): string[] =>
  findGossipGaps(swarm)
    .filter(isCutOff)
    .map(({ node }) => node.ID);

function absentPeers(nodes: readonly Node[], swarm: Observation): Set<Node> {
  const peers = new Set(
    networksWithRecords(swarm)
      .find(({ Ingress }) => Ingress)
      ?.Peers?.map(({ IP }) => IP),
  );
  const addresses = new Set((swarm.nodes ?? []).flatMap(addressesOf));
  // Blame no node if a gossip peer has an unknown address: a worker can advertise a different address from the one that
  // the managers see.
  if (peers.size === 0 || [...peers].some((peer) => !addresses.has(peer))) return new Set();
  return new Set(nodes.filter((node) => !addressesOf(node).some((address) => peers.has(address))));
}
