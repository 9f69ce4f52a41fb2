import type { Node } from '../../api';
import type { Message } from '../../formats/message';
import { say } from '../../formats/message';
import { advertisesPublicAddress, findAddressClash, findAdvertisedAddresses } from '../../observation/advertised';
import { joinSentences } from '../../observation/fixes';
import { takesTasks } from '../../observation/observation';
import type { ProbedNetwork } from '../../observation/probed';
import { hostnameOf } from '../../observation/swarm-problem';
import type { Cause, TroubleOf } from '../cause';
import type { LocatedSymptom, Verdict } from '../connection-symptom';
import type { ExaminedSwarm, Sign } from '../in-swarm';
import { testPaths } from './between-nodes';
import { describePaths } from './probe-signs';

export const advertisedAddress: Cause = {
  code: 'advertised-address',
  test: testAddresses,
  page: {
    title: 'A node advertises an address at which the others don’t reach it',
    what: 'Nodes send their overlay packets to the address that the receiver has advertised. Those packets get lost, with every port open, if a router translates that address (NAT), if it is on a VPN that the sender isn’t in, or if it belongs to `docker0`. The node stays ready, because it calls the managers itself.',
    details: [
      '`docker info --format "{{.Swarm.NodeAddr}}"` prints what a node advertises. `ip address` has to list that address there.',
      '`doctor` suspects this cause if traffic gets lost between nodes whose addresses are of different kinds, such as a public and a private one. It can’t see a node’s `--data-path-addr`.',
    ],
    sample: 'node-1 advertises the public address 203.0.113.7, but node-2 advertises the private address 192.168.1.12.',
    fix: 'Let the node join again with `--advertise-addr`, and an address of a network that all nodes are in. Between sites, that is a VPN’s. A worker can simply leave first, but demote a manager before it does. A swarm’s only manager can’t leave without losing the swarm, so add another one first.',
    manual: 'network-troubles.md#between-nodes',
  },
  onTrace: {
    explain: ({ node, address }: TroubleOf<'advertised-address'>) =>
      say('{0} advertises the address {1}, where the overlay packets of the other nodes don’t arrive.', node, address),
    fix: () => joinAgain,
  },
  layer: 'tunnels',
  inProbe: findLostPackets,
};

const joinAgain = say('Let the node join again with --advertise-addr, and an address that all nodes reach directly.');
const checkAddresses = say(
  'Check with "ip address" that each node has its advertised address, and with "ping" that the other nodes reach it there.',
);

function findLostPackets(probed: ProbedNetwork): Sign[] {
  return describePaths(probed, 'address', ({ where }) => ({
    message: say('Names resolve, but no answer arrives {0}, probably because of an advertised address.', where),
    fix: say(
      '{0} If one fails: {1} Otherwise, open {2}/udp between the nodes.',
      [checkAddresses],
      [joinAgain],
      probed.port,
    ),
  }));
}

function testAddresses(symptom: LocatedSymptom, swarm: ExaminedSwarm): Verdict {
  const open = testPaths(symptom);
  if (open === 'ruled-out' || symptom.holder.kind !== 'near') return 'ruled-out';

  const addresses = findAdvertisedAddresses(swarm);
  const byName = new Map(swarm.nodes?.map((node) => [hostnameOf(node), node]));
  const paths = symptom.holder.paths.map((ends) => ends.flatMap((name) => byName.get(name) ?? []));
  const clash = paths.map(([from, to]) => from && to && findAddressClash(addresses, from, to)).find(Boolean);
  if (clash) return { ...open, undecided: joinSentences(clash, checkAddresses), odds: 'likely' };

  return paths.flat().some((node) => advertisesPublicAddress(addresses, node)) ? open : 'ruled-out';
}

/** Names this cause for a node that is cut off, if its address fits that of no other node. */
export function suspectAddressOf(node: Node, swarm: ExaminedSwarm): Message[] {
  const addresses = findAdvertisedAddresses(swarm);
  const others = (swarm.nodes ?? []).filter((other) => other !== node && takesTasks(other));
  const clashes = others.map((other) => findAddressClash(addresses, node, other));
  const [clash] = clashes;
  if (!clash || !clashes.every(Boolean)) return [];

  return [say('Possible cause: {0}. {1}', advertisedAddress.code, [joinSentences(clash, checkAddresses)])];
}
