import type { NetworkResource, PortConfig } from '../../api';
import { balancerNamespace } from '../../api';
import type { EngineClient } from '../../client/engine-client';
import { stripPrefixLength } from '../../simulation/network/address';
import { mtuOf } from '../../simulation/network/controller/endpoint';
import type { Balancer, ContainerNamespace, Forward, Kernel, MeshPort, Namespace } from '../../simulation/unix/outside';
import { bridgesOf } from './bridges';

const byNumbers = (a: string, b: string): number => a.localeCompare(b, 'en', { numeric: true });

/**
 * Parses a node's list of routing-mesh ports, and takes their protocols from `published`. `published` may be empty,
 * since a worker can't list services.
 */
function portsOf(texts: readonly string[], published: readonly PortConfig[]): MeshPort[] {
  return [...new Set(texts)].flatMap((text) => {
    const [targetPort = 0, port = 0] = (text.match(/\d+/g) ?? []).map(Number);
    const known = published.filter(
      ({ PublishedPort, PublishMode }) => PublishedPort === port && PublishMode !== 'host',
    );
    return (known.length > 0 ? known : [{ Protocol: 'tcp' }]).map(({ Protocol = 'tcp' }) => ({
      port,
      targetPort,
      protocol: Protocol,
    }));
  });
}

/**
 * Returns the load balancer namespace and the overlay namespace of a network, from the node's own view of its services
 * (DISC-70, DISC-71).
 */
function ofOverlay(
  { Id, Name, Ingress, IPAM, Options, Containers, Services = {} }: NetworkResource,
  numbers: Readonly<Record<string, number>>,
  published: readonly PortConfig[],
  wayOut: Balancer['links'],
): Namespace[] {
  const own = Containers?.[Ingress ? `${Name}-sbox` : `lb-${Name}`];
  if (!own) return [];
  const services = Object.values(Services)
    .filter(({ VIP }) => /^\d/.test(VIP))
    .sort((a, b) => a.LocalLBIndex - b.LocalLBIndex)
    .map(({ VIP, LocalLBIndex, Ports, Tasks }) => ({
      virtualIP: VIP,
      mark: LocalLBIndex,
      ports: Ingress ? portsOf(Ports, published) : [],
      tasks: Tasks.map(({ EndpointIP }) => EndpointIP).sort(byNumbers),
    }));
  const mtu = mtuOf({ scope: 'swarm', options: Options ?? {}, encrypted: Options?.encrypted !== undefined });
  const links = [{ address: own.IPv4Address, index: numbers[own.EndpointID] ?? 0, mtu }, ...(Ingress ? wayOut : [])];
  const peers = Object.values(Services)
    .flatMap(({ Tasks }) => Tasks)
    .filter(({ EndpointID }) => numbers[EndpointID] === undefined)
    .map(({ EndpointIP, Info }) => ({ address: EndpointIP, node: Info?.['Host IP'] ?? '' }))
    .sort((a, b) => byNumbers(a.address, b.address));
  return [
    { kind: 'balancer', name: balancerNamespace(Id, Ingress), links, services },
    {
      kind: 'overlay',
      name: `1-${Id.slice(0, 10)}`,
      gateway: own.IPv4Address.replace(/^[^/]*/, IPAM.Config?.[0]?.Gateway ?? ''),
      number: Options?.['com.docker.network.driver.overlay.vxlanid_list']?.split(',')[0] ?? '',
      mtu,
      indexes: Object.values(Containers ?? {})
        .map(({ EndpointID }) => numbers[EndpointID] ?? 0)
        .sort((a, b) => a - b),
      peers,
    },
  ];
}

async function ofContainer(client: EngineClient, id: string, ingress = ''): Promise<ContainerNamespace> {
  const { State, Config, NetworkSettings } = await client.containers.inspect(id);
  return {
    kind: 'container',
    name: String(NetworkSettings.SandboxKey ?? '').replace(/.*\//, ''),
    id,
    pid: State.Pid,
    hostname: Config.Hostname ?? '',
    hasResolver: Object.keys(NetworkSettings.Networks).some((name) => !/^(?:bridge|host|none)$/.test(name)),
    meshAddress: NetworkSettings.Networks[ingress]?.IPAddress,
  };
}

/**
 * Derives the bridges, port forwards and network namespaces on an engine's machine from its networks and containers.
 */
export async function kernelOf(client: EngineClient): Promise<Kernel> {
  const { networks, services } = client;
  const numbers = await client.lab.interfaces();
  const bridges = await bridgesOf(client, numbers);
  const gateway = await networks.inspect('docker_gwbridge').then(
    ({ Containers }) => Containers ?? {},
    () => undefined,
  );
  const running = (await client.containers.list()).reverse();
  const forwards = running.flatMap(({ Id, Ports, NetworkSettings }) => {
    const to = stripPrefixLength(
      gateway?.[Id]?.IPv4Address ?? Object.values(NetworkSettings.Networks)[0]?.IPAddress ?? '',
    );
    return Ports.flatMap(({ IP = '0.0.0.0', PublicPort, PrivatePort, Type }): Forward[] =>
      PublicPort === undefined || IP.includes(':')
        ? []
        : [{ protocol: Type, port: PublicPort, address: IP, to, targetPort: PrivatePort }],
    );
  });
  const listed = await networks.list({ driver: ['overlay'] });
  const overlays = await Promise.all(listed.map(({ Id }) => networks.inspect(Id, { verbose: true })));
  const published = (await services.list().catch(() => [])).flatMap(({ Endpoint }) => Endpoint?.Ports ?? []);
  const ingress = overlays.find(({ Ingress }) => Ingress)?.Name;
  const mesh = gateway?.[`${ingress}-sbox`];
  const mtu = bridges.find(({ endpoints }) => endpoints.some(({ id }) => id === mesh?.EndpointID))?.mtu ?? 1_500;
  const wayOut = mesh ? [{ address: mesh.IPv4Address, index: numbers[mesh.EndpointID] ?? 0, mtu }] : [];
  const namespaces = [
    ...overlays.flatMap((one) => ofOverlay(one, numbers, published, wayOut)),
    ...(await Promise.all(running.map(({ Id }) => ofContainer(client, Id, ingress)))),
  ];
  return { bridges, forwards, namespaces };
}
