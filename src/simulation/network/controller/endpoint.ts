import { macOf, stripPrefixLength } from '../address';
import type { LocalNetwork, SandboxEndpoint, SandboxOptions } from '../libnetwork';
import { NetworkError } from '../libnetwork';
import type { EndpointRecord } from '../records/endpoint-record';

export interface Endpoint {
  readonly id: string;
  readonly network: LocalNetwork;
  /** The address in CIDR notation. */
  readonly address: string;
  readonly gateway: string;
  /** The additional IPv6 address, in CIDR notation. */
  readonly address6?: string | undefined;
  /** The MAC address that the user requested for the endpoint, if any. */
  readonly macAddress?: string | undefined;
  readonly aliases: readonly string[];
  readonly links: Readonly<Record<string, string>>;
  readonly priority: number;
  /** The kernel's interface index. Later interfaces have higher indexes. */
  readonly interfaceIndex: number;
  interfaceName: string;
  /** The name under which the network lists this endpoint. */
  listedName: string;
  /** The record in the endpoint table, while the endpoint is published. */
  published: EndpointRecord | undefined;
}

/** The stored form of an endpoint. Empty fields are omitted. */
export interface StoredEndpoint {
  readonly id: string;
  /** The network's ID. */
  readonly network: string;
  /** The address in CIDR notation. */
  readonly address?: string;
  readonly gateway?: string;
  readonly address6?: string;
  readonly macAddress?: string;
  readonly aliases?: readonly string[];
  readonly links?: Readonly<Record<string, string>>;
  readonly priority?: number;
  readonly interface?: readonly [index: number, name: string];
  /** The name under which the network lists the endpoint. Defaults to the container's name. */
  readonly listedName?: string;
  /** True if the endpoint has a record in the endpoint table. */
  readonly published?: boolean;
}

/** True if containers find each other by name on the network: on all but the default bridge, host and none (DISC-1). */
export function hasDiscovery(network: LocalNetwork): boolean {
  if (network.driver === 'host' || network.driver === 'null') return false;
  return network.options['com.docker.network.bridge.default_bridge'] !== 'true';
}

/** Returns a container's other names, without duplicates: aliases, short ID and hostname (DISC-50). */
export function taskAliases(options: SandboxOptions, aliases: readonly string[]): readonly string[] {
  const short = options.containerID.slice(0, 12);
  if (aliases.length === 0 && options.hostname === short) return [short];
  return [...new Set([...aliases, short, options.hostname])].filter(
    (name) => name !== '' && name !== options.containerName,
  );
}

const none: readonly never[] = [];

/**
 * Builds an endpoint's record (DISC-60). Its service fields are empty on a network that the service isn't attached to.
 */
export function buildEndpointRecord(options: SandboxOptions, endpoint: Endpoint, address: string): EndpointRecord {
  const { service } = options;
  const { ingress } = endpoint.network;
  const binding = service?.networks[endpoint.network.id];
  const announced = binding || ingress ? service : undefined;
  const record = {
    name: options.containerName,
    containerID: options.containerID,
    endpointIP: address,
    taskAliases: ingress ? none : taskAliases(options, endpoint.aliases),
    serviceDisabled: false,
    serviceName: announced?.serviceName ?? '',
    serviceID: announced?.serviceID ?? '',
    virtualIP: binding?.virtualIP ?? '',
    aliases: binding?.aliases ?? none,
    ingressPorts: ingress && announced ? announced.ingressPorts : none,
  };
  return endpoint.address6 ? { ...record, endpointIP6: stripPrefixLength(endpoint.address6) } : record;
}

/** The number of bytes that VXLAN and ESP each add to a packet. */
const vxlanHeader = 50;
const espHeader = 26;

export function mtuOf({ scope, options, encrypted }: Pick<LocalNetwork, 'scope' | 'options' | 'encrypted'>): number {
  const mtu = Number(options['com.docker.network.driver.mtu']) || 1_500;
  return scope === 'local' ? mtu : mtu - overheadOf({ encrypted });
}

/** The bytes that an overlay adds to each packet. */
export const overheadOf = ({ encrypted }: Pick<LocalNetwork, 'encrypted'>): number =>
  vxlanHeader + (encrypted ? espHeader : 0);

export function interfacePrefix({ options }: LocalNetwork): string {
  return options['com.docker.network.container_iface_prefix'] || 'eth';
}

/** Returns the gateway of a network's first IPv4 or IPv6 subnet. */
export function gatewayOf({ subnets, internal }: LocalNetwork, six: boolean): string {
  return internal ? '' : (subnets.find(({ subnet }) => subnet.includes(':') === six)?.gateway ?? '');
}

/** Returns the requested MAC, or else derives it from the IP address. Empty for an endpoint without an address. */
export function macAddressOf({ address, id, macAddress }: Endpoint): string {
  return address === '' ? '' : (macAddress ?? macOf(stripPrefixLength(address), id));
}

export function toSandboxEndpoint(endpoint: Endpoint, dnsNames: readonly string[]): SandboxEndpoint {
  return {
    id: endpoint.id,
    networkID: endpoint.network.id,
    networkName: endpoint.network.name,
    interfaceIndex: endpoint.interfaceIndex,
    interfaceName: endpoint.interfaceName,
    mtu: mtuOf(endpoint.network),
    address: endpoint.address,
    gateway: endpoint.gateway,
    ...(endpoint.address6 && { address6: endpoint.address6, gateway6: gatewayOf(endpoint.network, true) }),
    macAddress: macAddressOf(endpoint),
    aliases: endpoint.aliases,
    dnsNames,
  };
}

export function alreadyConnected(name: string, network: LocalNetwork): NetworkError {
  return new NetworkError('forbidden', `endpoint with name ${name} already exists in network ${network.name}`);
}
