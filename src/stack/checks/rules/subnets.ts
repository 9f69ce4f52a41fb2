import type { Report } from '../../../rules/check/report';
import { cidrsOverlap, parsePrefix } from '../../../simulation/network/ipam';
import { joinedNetworks } from '../../convert/objects';
import type { Path } from '../../yaml/values';
import type { ClusterView } from '../cluster/cluster-view';
import { say } from '../diagnostic';
import type { StackView } from '../stack-view';
import { hasLocalDriver } from './networks';

type Prefix = NonNullable<ReturnType<typeof parsePrefix>>;

interface Subnet {
  readonly network: string;
  readonly text: string;
  readonly prefix: Prefix;
  readonly path?: Path;
}

/** The default subnet of the ingress network (ALLOC-11). */
const ingress: Subnet = { network: 'ingress', text: '10.0.0.0/24', prefix: parsePrefix('10.0.0.0/24')! };

/** The prefix length of a network that specifies no subnet (ALLOC-10). */
const usualSize = 24;

export function checkSubnets(view: StackView, report: Report, cluster: ClusterView | undefined): void {
  const taken: Subnet[] = cluster?.networks ? runningSubnets(view, cluster) : [ingress];
  for (const name of joinedNetworks(view.config)) {
    const network = view.config.networks[name];
    if (network?.external || hasLocalDriver(network)) continue;
    const subnets = (network?.ipam?.config ?? []).flatMap(({ subnet = '' }, index): Subnet[] => {
      const path = ['networks', name, 'ipam', 'config', index, 'subnet'];
      if (subnet === '') return [];
      const prefix = parsePrefix(subnet);
      if (prefix) return [{ network: name, text: subnet, prefix, path }];
      report.add(
        view,
        path,
        'error',
        'bad-subnet',
        say('"{0}" isn’t a valid subnet. Use CIDR notation, such as 10.20.0.0/24.', subnet),
      );
      return [];
    });
    for (const subnet of subnets) {
      reportOverlap(view, report, subnet, taken);
      taken.push(subnet);
    }
    checkSize(view, report, cluster, name, subnets);
  }
}

function runningSubnets(view: StackView, cluster: ClusterView): Subnet[] {
  const own = new Set(Object.keys(view.config.networks));
  return cluster.networks!.flatMap((network) => {
    // Skip the stack's own networks from an earlier deployment.
    const isOwn = [...own].some((name) => view.networkName(name) === network.Name || network.Name.endsWith(`_${name}`));
    if (network.Scope !== 'swarm' || isOwn) return [];
    return (network.IPAM?.Config ?? []).flatMap(({ Subnet: text = '' }): Subnet[] => {
      const prefix = parsePrefix(text);
      return prefix ? [{ network: network.Name, text, prefix }] : [];
    });
  });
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
  report.add(view, subnet.path!, other === ingress ? 'warning' : 'error', 'subnet-overlap', message, {
    related,
    isAboutCluster,
  });
}

/**
 * Checks that a network has addresses for its virtual IPs, tasks and load balancers (ALLOC-21, ALLOC-30, ALLOC-40,
 * ALLOC-42).
 */
function checkSize(
  view: StackView,
  report: Report,
  cluster: ClusterView | undefined,
  name: string,
  subnets: readonly Subnet[],
): void {
  const nodes = cluster?.nodes?.length;
  let [services, tasks] = [0, 0];
  for (const [, service] of view.services) {
    if (!view.networksOf(service).includes(name)) continue;
    if (service.deploy?.endpoint_mode?.toLowerCase() !== 'dnsrr') services++;
    tasks += view.replicasOf(service) ?? nodes ?? 1;
  }
  const balancers = Math.min(tasks, nodes ?? 1);
  const sizes = subnets.length > 0 ? subnets.map(({ prefix }) => prefix.length) : [usualSize];
  if (subnets.some(({ prefix }) => prefix.family === 6)) return;
  const has = sizes.reduce((sum, length) => sum + Math.max(0, 2 ** (32 - length) - 3), 0);
  const needs = services + tasks + balancers;
  if (needs <= has) return;
  const message = say(
    'The network "{0}" has {1} addresses and needs {2}: {3} for services, {4} for tasks, {5} for nodes.',
    name,
    has,
    needs,
    services,
    tasks,
    balancers,
  );
  const path = subnets[0]?.path ?? ['networks', name];
  const isDeclared = view.has(path);
  report.add(view, isDeclared ? path : ['services'], 'error', 'subnet-too-small', message, {
    key: subnets.length === 0,
  });
}
