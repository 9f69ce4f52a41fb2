import type { Node } from '../../api';
import type { Message } from '../../formats/message';
import { say } from '../../formats/message';
import type { Finding } from '../../observation/finding';
import { aboutNode, hostnameOf, shortList } from '../../observation/finding';
import { restartedNodes } from '../../observation/nodes';
import type { Observation } from '../../observation/observation';
import { addressesOf, byID, millisecondsSince, tasksByNode } from '../../observation/observation';
import { isAnnounced, networksWithRecords, serviceRecordsOf } from '../../observation/records';
import { fixGossipPortClosed } from '../../rules/networks/gossip-port-closed';
import { withLostNames } from './engine-faults';

/**
 * Finds ready nodes whose DNS records don't arrive by gossip. The peer list is unstable in that case, so the records
 * are checked too.
 */
export function gossip(swarm: Observation): Finding[] {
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
  const findings = others.flatMap((node): Finding[] => {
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
    if (absent.has(node)) return [gossipBlocked(node, evidence)];
    const finding = withLostNames(gossipBlocked(node, evidence), [self, node]);
    if (missing.length === expected.length) return [finding];
    const message = say(
      "This manager hasn't received the DNS records of some tasks on {0}, which nodes normally share through gossip.",
      hostnameOf(node),
    );
    return [
      {
        ...finding,
        code: 'name-missing',
        severity: 'warning',
        message,
        services: missing.flatMap(({ task }) => task.ServiceID ?? []),
      },
    ];
  });
  if (others.length < 2 || findings.filter(({ severity }) => severity === 'error').length < others.length)
    return findings;
  return [
    gossipBlocked(self, [
      say(
        '{0} receives no gossip from the other nodes: {1}. Those nodes may be cut off from each other too.',
        hostnameOf(self),
        shortList(others.map(hostnameOf).sort()),
      ),
    ]),
  ];
}

/** Returns the IDs of the nodes that exchange no gossip with the others. */
export const findCutOffNodes = (swarm: Observation): string[] =>
  gossip(swarm).flatMap(({ code, subject }) => (code === 'gossip-blocked' ? subject.id : []));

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

export const gossipFix = (node: Node) => ({
  fix: say('{0}. Test the port from another node.', [fixGossipPortClosed()]),
  command: `nc -zv -w 5 ${addressesOf(node)[0] ?? 'ADDRESS'} 7946`,
  cause: node.ID,
});

function gossipBlocked(node: Node, evidence: readonly Message[]): Finding {
  return {
    code: 'gossip-blocked',
    severity: 'error',
    subject: aboutNode(node),
    message: say(
      "The node {0} is cut off from gossip traffic, so its tasks and those of other nodes can't find each other.",
      hostnameOf(node),
    ),
    evidence,
    ...gossipFix(node),
  };
}
