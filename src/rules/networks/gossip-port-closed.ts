import type { Node } from '../../api';
import type { Message } from '../../formats/message';
import { say } from '../../formats/message';
import type { GossipGap } from '../../observation/gossip';
import { findGossipGaps, isCutOff } from '../../observation/gossip';
import { addressesOf, nodeNameOf } from '../../observation/observation';
import { aboutNode, hostnameOf } from '../../observation/swarm-problem';
import type { Cause, TroubleOf } from '../cause';
import type { LocatedSymptom, Verdict } from '../connection-symptom';
import type { ExaminedSwarm, Sign } from '../in-swarm';
import { withLostNames } from '../nodes/engine-fault';
import { suspectAddressOf } from './advertised-address';
import { testPaths } from './between-nodes';
import { describePaths } from './probe-signs';

export const gossipPortClosed: Cause = {
  code: 'gossip-port-closed',
  test: testGossip,
  // Applications use the library memberlist too, so only the engine's own form of its lines counts.
  errorTexts: [
    /msg="memberlist: (?:Failed fallback|Was able to (?:connect to|reach))|Error in joining gossip cluster/i,
    /\bbulk sync to node \w+ (?:timed out|failed)|msg="Failed to join memberlist/i,
  ],
  page: {
    title: 'A node doesn’t learn the names of other nodes’ tasks',
    what: 'Nodes tell each other the names and addresses of their tasks on port 7946, which is called gossip. A node that is cut off from the gossip stays ready, but its tasks can’t resolve the tasks on other nodes.',
    sample:
      'Port 7946 (gossip) is closed between node-1 and node-2, so node-1 doesn’t learn the names and addresses of tasks on node-2.',
    fix: 'Open 7946/tcp and 7946/udp between all nodes, for example with `ufw allow 7946`. The names can take more than a minute to return.',
    manual: 'network-troubles.md#between-nodes',
  },
  onTrace: {
    explain: ({ from, to }: TroubleOf<'gossip-port-closed'>) => describeClosedGossip(from, to),
    fix: fixGossipPortClosed,
  },
  layer: 'gossip',
  inSwarm: findCutOffNodes,
  inProbe: (probed) =>
    describePaths(probed, 'name', ({ node, where }) => ({
      message: say("Names don't resolve {0}: gossip traffic doesn't get through.", where),
      ...gossipFix(node),
    })),
};

function findCutOffNodes(swarm: ExaminedSwarm): Sign[] {
  return findGossipGaps(swarm)
    .filter(isCutOff)
    .map((gap) => describeGossipGap({ ...gap, evidence: [...gap.evidence, ...suspectAddressOf(gap.node, swarm)] }));
}

function fixGossipPortClosed(): Message {
  return say('Open 7946/tcp and 7946/udp between all nodes, for example: ufw allow 7946');
}

const gossipFix = (node: Node) => ({
  fix: say('{0}. Test the port from another node.', [fixGossipPortClosed()]),
  command: `nc -zv -w 5 ${addressesOf(node)[0] ?? 'ADDRESS'} 7946`,
  cause: node.ID,
});

export function describeGossipGap({ node, evidence, suspects }: GossipGap): Sign {
  const sign: Sign = {
    level: 'failure',
    subject: aboutNode(node),
    message: say(
      "The node {0} is cut off from gossip traffic, so its tasks and those of other nodes can't find each other.",
      hostnameOf(node),
    ),
    evidence,
    ...gossipFix(node),
  };
  return withLostNames(sign, suspects);
}

export const gossipTrouble = (from: string, to: string) => ({ kind: 'gossip-port-closed', from, to }) as const;

function testGossip(symptom: LocatedSymptom, swarm: ExaminedSwarm): Verdict {
  const { holder, answer, clientNodes } = symptom;
  if (holder.kind !== 'near') return 'ruled-out';

  // A node knows its own tasks without gossip.
  const serverNodes = holder.tasks.map((task) => nodeNameOf(swarm, task));
  if (clientNodes.every((node) => serverNodes.includes(node))) return 'ruled-out';

  const cutOff = new Set(
    findGossipGaps(swarm)
      .filter(isCutOff)
      .map(({ node }) => hostnameOf(node)),
  );
  const [path] = holder.paths;
  if (path && holder.paths.every((ends) => ends.some((node) => cutOff.has(node))))
    return { confirmed: describeClosedGossip(...path), fix: fixGossipPortClosed() };

  return answer === 'unresolved' || cutOff.size > 0 ? testPaths(symptom) : 'ruled-out';
}

function describeClosedGossip(from: string, to: string): Message {
  return say(
    'Port 7946 (gossip) is closed between {0} and {1}, so {0} doesn’t learn the names and addresses of tasks on {1}.',
    from,
    to,
  );
}
