import type { Report } from '../../../rules/check/report';
import { cidrsOverlap, parsePrefix } from '../../../simulation/network/ipam';
import { joinedNetworks } from '../../convert/objects';
import type { Path } from '../../yaml/values';
import type { ClusterView } from '../cluster/cluster-view';
import { say } from '../diagnostic';
import type { ServiceText } from '../discovery/texts';
import { serviceTexts } from '../discovery/texts';
import type { StackView } from '../stack-view';
import { hasLocalDriver } from './networks';

/** The default bridges of each node, with their default subnets. */
const usualBridges = [
  ['docker0', '172.17.0.0/16'],
  ['docker_gwbridge', '172.18.0.0/16'],
] as const;

const ipv4 = /(?<![\w.])\d{1,3}(?:\.\d{1,3}){3}(?![\w.]|\/\d\d?\b(?<!:\/\/.*))/g;
const covers = (subnet: string, address: string): boolean =>
  Boolean(parsePrefix(`${address}/32`)) && cidrsOverlap(subnet, `${address}/32`);

const subnetsIn = ({ IPAM }: NonNullable<ClusterView['networks']>[number]): string[] =>
  (IPAM?.Config ?? []).flatMap(({ Subnet = '' }) => (parsePrefix(Subnet) ? Subnet : []));

/** Reports overlay subnets that shadow outside addresses: those of nodes, of their bridges and of the LAN. */
export function checkHiddenAddresses(view: StackView, report: Report, cluster: ClusterView | undefined): void {
  const ranges = new Map<string, readonly string[]>();
  const overlays = cluster?.networks?.filter(({ Scope }) => Scope === 'swarm') ?? [];
  const taken = overlays.flatMap(subnetsIn);
  const hasUsualPool = overlays.every((overlay) => !overlay.Ingress || subnetsIn(overlay).includes('10.0.0.0/24'));
  let next = 0;
  for (const name of joinedNetworks(view.config)) {
    const network = view.config.networks[name];
    if (hasLocalDriver(network)) continue;
    const own = (network?.ipam?.config ?? []).flatMap(({ subnet = '' }, index) => {
      if (!parsePrefix(subnet)) return [];
      checkNodes(view, report, cluster, ['networks', name, 'ipam', 'config', index, 'subnet'], subnet);
      return subnet;
    });
    const running = overlays.find(({ Name }) => Name === view.networkName(name));
    if (own.length === 0 && !network?.external && !running && hasUsualPool) {
      // A new network gets the next free range of the address pool (ALLOC-10).
      do next++;
      while (taken.includes(`10.0.${next}.0/24`));
      if (next < 256) own.push(`10.0.${next}.0/24`);
    }
    ranges.set(name, running ? subnetsIn(running) : own);
  }
  const ingress = overlays.find(({ Ingress }) => Ingress);
  for (const [name, service] of view.services) {
    const { environment, command, entrypoint, extra_hosts, dns, ports = [] } = service;
    if (!/\d\.\d+\.\d+\.\d/.test(JSON.stringify([environment, command, entrypoint, extra_hosts, dns]))) continue;
    const joined = view.networksOf(service).map((key) => [key, ranges.get(key) ?? []] as const);
    if (ports.some(({ mode }) => mode !== 'host'))
      joined.push(['ingress', ingress ? subnetsIn(ingress) : ['10.0.0.0/24']]);
    const texts: Pick<ServiceText, 'path' | 'text' | 'layer'>[] = [
      ...serviceTexts(view, name, 'environment').filter(
        ({ key }) => !/trust|allow|white|proxies|no_proxy|version|advertis/i.test(key),
      ),
      ...serviceTexts(view, name, 'command'),
      ...(['extra_hosts', 'dns'] as const).map((key) => ({
        path: ['services', name, key],
        text: String(service[key] ?? ''),
      })),
    ];
    for (const { path, text, layer = view } of texts)
      for (const address of text.match(ipv4) ?? []) {
        const [network] = joined.find(([, subnets]) => subnets.some((subnet) => covers(subnet, address))) ?? [];
        if (!network) continue;
        const message = say(
          'The subnet of the network "{0}" will probably include {1}, so "{2}" can’t reach a machine with that address. Choose a subnet outside of your LAN.',
          network,
          address,
          name,
        );
        report.add(layer, path, 'warning', 'hidden-address', message);
      }
  }
}

function checkNodes(
  view: StackView,
  report: Report,
  cluster: ClusterView | undefined,
  path: Path,
  subnet: string,
): void {
  const node = cluster?.nodes?.find(({ Status }) => covers(subnet, Status?.Addr ?? ''));
  if (node) {
    const message = say(
      'The subnet {0} includes the address {1} of the node {2}, so tasks on this network can’t reach the nodes and their LAN. Choose another subnet.',
      subnet,
      node.Status.Addr!,
      node.Description.Hostname ?? node.ID,
    );
    report.add(view, path, 'warning', 'hidden-address', message, { isAboutCluster: true });
  }
  const known = (cluster?.networks ?? []).flatMap((network) =>
    network.Driver === 'bridge' || network.Scope === 'local'
      ? subnetsIn(network).map((range) => [network.Name, range] as const)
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
  report.add(view, path, 'warning', 'subnet-overlap', message, { isAboutCluster: known.length > 0 });
}
