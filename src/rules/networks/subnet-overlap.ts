import type { NetworkResource, Task } from '../../api';
import { say } from '../../formats/message';
import type { Observation } from '../../observation/observation';
import { subnetsOf } from '../../observation/subnets';
import { shortList } from '../../observation/swarm-problem';
import { cidrsOverlap } from '../../simulation/network/ipam';
import type { ClusterView } from '../../stack/checks/cluster/cluster-view';
import type { StackView } from '../../stack/checks/stack-view';
import type { Path } from '../../stack/yaml/values';
import type { Cause, TroubleOf } from '../cause';
import type { Report } from '../check/report';
import type { FileFacts } from '../in-files';
import type { Symptom } from '../in-swarm';
import type { Subnet } from './declared-networks';
import { listCreatedNetworks, listRunningSubnets, listSwarmNetworks } from './declared-networks';

export const subnetOverlap: Cause = {
  code: 'subnet-overlap',
  errorTexts: [/Pool overlaps with other one/i],
  stopsTasks: { symptom: 'no-container' },
  whileRunning: 'settled',
  inFiles: checkOverlaps,
  page: {
    title: 'The subnets of two networks overlap',
    what: 'The engine creates the network, but can’t assign any addresses in it. Tasks on this network stay in the state "new", without an error.',
    rule: 'Subnets of a swarm must not overlap. The first network, `ingress`, has 10.0.0.0/24 unless `docker swarm init` sets another pool. Networks without a subnet get the next free subnets of the pool.',
    details: [
      'If the subnet overlaps a local network of one node, that node rejects the tasks with the error "Pool overlaps". Create one of the two networks again with another subnet.',
    ],
    sample:
      'The node node-2 rejects tasks of shop_web: the subnet of shop_default overlaps its local network docker_gwbridge.',
    fix: 'Leave the subnet out, or choose one outside 10.0.0.0/8.',
    manual: 'network-troubles.md#subnets-names-and-logins',
  },
  onTrace: {
    explain: ({ node, service, network, bridge }: TroubleOf<'subnet-overlap'>) =>
      say(
        'The node {0} rejects tasks of {1}: the subnet of {2} overlaps its local network {3}.',
        node,
        service,
        network,
        bridge,
      ),
    fix: ({ network, bridge }: TroubleOf<'subnet-overlap'>) =>
      say('Recreate the network {0} or {1} with a different subnet.', network, bridge),
  },
};

/** Explains a node's rejection. The API lists only the local networks of the manager that was asked. */
export function explainOverlap(task: Task, nodes: string, swarm: Observation): Pick<Symptom, 'reason' | 'fix'> {
  const own = (task.NetworksAttachments ?? []).flatMap(
    ({ Network }) => swarm.networks?.find(({ Id }) => Id === Network.ID) ?? [],
  );
  const overlap = (a: NetworkResource, b: NetworkResource) =>
    subnetsOf(a).some((subnet) => subnetsOf(b).some((other) => cidrsOverlap(subnet, other)));
  const [pair] = own.flatMap((network) =>
    (swarm.localNetworks ?? []).filter((local) => overlap(network, local)).map((local) => ({ network, local })),
  );

  const reason = say('overlapping subnets');
  if (pair)
    return {
      reason,
      fix: say(
        'The subnet of {0} overlaps that of the manager’s local network {1}. Create one of the two again with another subnet.',
        pair.network.Name,
        pair.local.Name,
      ),
    };

  return {
    reason,
    fix: say(
      'A local network on {0} overlaps one of these: {1}. Find it with "docker network ls" on that node, and create one of the two again with another subnet.',
      nodes,
      shortList(own.map((network) => `${network.Name} (${subnetsOf(network).join(', ')})`)),
    ),
  };
}

/** The default subnet of the ingress network (ALLOC-11). */
const ingress: Subnet = { network: 'ingress', text: '10.0.0.0/24' };

/** The default bridges of each node, with their default subnets. */
const usualBridges = [
  ['docker0', '172.17.0.0/16'],
  ['docker_gwbridge', '172.18.0.0/16'],
] as const;

function checkOverlaps({ view, cluster }: FileFacts, report: Report): void {
  const taken: Subnet[] = cluster?.networks ? runningSubnets(view, cluster.networks) : [ingress];
  for (const subnet of listCreatedNetworks(view).flatMap(({ subnets }) => subnets)) {
    reportOverlap(view, report, subnet, taken);
    taken.push(subnet);
  }

  for (const { path, text } of listSwarmNetworks(view).flatMap(({ subnets }) => subnets))
    checkBridges(view, report, cluster, path, text);
}

/** Lists the subnets of the swarm's networks, without those from an earlier deployment of this stack. */
function runningSubnets(view: StackView, networks: readonly NetworkResource[]): Subnet[] {
  const created = Object.keys(view.config.networks).filter((key) => !view.config.networks[key]?.external);
  // A stack without a known name may have any prefix.
  const isOwn = ({ Name }: NetworkResource) =>
    created.some((key) => (view.networkName(key) ? view.networkName(key) === Name : Name.endsWith(`_${key}`)));

  return networks
    .filter((network) => network.Scope === 'swarm' && !isOwn(network))
    .flatMap((network) => listRunningSubnets(network).map((text) => ({ network: network.Name, text })));
}

/** Reports an overlapping subnet. The network is still created, but no task on it ever starts (ALLOC-15). */
function reportOverlap(view: StackView, report: Report, subnet: Subnet, taken: readonly Subnet[]): void {
  const other = taken.find((candidate) => cidrsOverlap(candidate.text, subnet.text));
  if (!other) return;
  const message = say(
    'The subnet {0} overlaps the subnet {1} of the network "{2}", so services on "{3}" never start. Choose another subnet.',
    subnet.text,
    other.text,
    other.network,
    subnet.network,
  );
  const related = other.path ? [{ path: other.path, message: say('The overlapping subnet is here') }] : [];
  const isAboutCluster = other !== ingress && !other.path;
  report.add(view, subnet.path!, other === ingress ? 'warning' : 'failure', message, {
    related,
    isAboutCluster,
  });
}

function checkBridges(
  view: StackView,
  report: Report,
  cluster: ClusterView | undefined,
  path: Path,
  subnet: string,
): void {
  const known = (cluster?.networks ?? []).flatMap((network) =>
    network.Driver === 'bridge' || network.Scope === 'local'
      ? listRunningSubnets(network).map((range) => [network.Name, range] as const)
      : [],
  );
  const bridge = (known.length > 0 ? known : usualBridges).find(([, range]) => cidrsOverlap(range, subnet));
  if (!bridge) return;
  const message = say(
    'The subnet {0} overlaps the subnet {1} of the bridge "{2}". A node that has this bridge rejects the tasks: "Pool overlaps". Choose another subnet.',
    subnet,
    bridge[1],
    bridge[0],
  );
  report.add(view, path, 'warning', message, { isAboutCluster: known.length > 0 });
}
