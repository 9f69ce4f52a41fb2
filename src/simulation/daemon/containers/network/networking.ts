import type { EndpointSettings, HostConfig, Profile } from '../../../../api';
import { DaemonError } from '../../../../api/errors';
import { stripPrefixLength } from '../../../network/address';
import type {
  EndpointOptions,
  LocalNetwork,
  NetworkController,
  NewEndpoint,
  Sandbox,
  SandboxEndpoint,
  StoredSandbox,
} from '../../../network/libnetwork';
import { defaultDns } from '../../engine-settings';
import type { EventLog } from '../../events/event-log';
import type { Wire, WireNode } from '../../wire';
import type { ChosenEndpoint, Container, LastRun } from '../container';
import { endpointErrors } from './endpoint-errors';

export type ExtraHost = { readonly ip: string; readonly names: readonly string[] };

/** Returns the networks that a container requests, by name or ID, with their endpoint settings. */
export function wantedNetworks(container: Container): [string, ChosenEndpoint][] {
  const given = Object.entries(container.networks);
  if (container.networksChosen) return given;
  const mode = networkMode(container.hostConfig);
  if (mode.startsWith('container:')) return [];
  if (given.some(([name]) => name === mode) || (given.length > 0 && mode === 'default')) return given;
  const first = mode === 'default' ? 'bridge' : mode;
  return [[first, {}], ...given.filter(([name]) => name !== first)];
}

/**
 * Returns the name or ID by which to look up a container's network. A network that it was on before is found by ID,
 * even if the name was reused.
 */
export function networkLookupKey([name, settings]: readonly [string, EndpointSettings]): string {
  return (!predefined.has(name) && settings.NetworkID) || name;
}

/** Returns a container's network mode. `default` means the default bridge. */
export function networkMode(hostConfig: HostConfig): string {
  return hostConfig.NetworkMode || 'default';
}

function linksOf(links: readonly string[] | null | undefined): Readonly<Record<string, string>> | undefined {
  if (!links || links.length === 0) return undefined;
  return Object.fromEntries(
    links.map((link) => {
      const [name = '', alias = name] = link.split(':');
      return [alias, name] as const;
    }),
  );
}

/** Returns the engine's error for connecting to or disconnecting from the host network. */
export function hostNetworkError({ oldWords }: Pick<Profile, 'oldWords'>, leaves = false): string {
  if (oldWords) return 'container cannot be disconnected from host network or connected to host network';
  return leaves
    ? 'cannot disconnect container from host network - container was created in host network mode'
    : 'cannot connect container to host network - container must be created in host network mode';
}
export const sharedNetworkError =
  'container sharing network namespace with another container or host cannot be connected to any other network';
export const noneNetworkError =
  'container cannot be connected to multiple networks with one of the networks in private (none) mode';

const predefined = new Set(['bridge', 'host', 'none', 'null', 'nat']);

export class Networking {
  constructor(
    private readonly networks: NetworkController,
    private readonly events: EventLog,
    private readonly wire: Wire,
    private readonly node: WireNode,
    private readonly profile: Profile,
  ) {}

  network(idOrName: string): LocalNetwork {
    const network = this.networks.find(idOrName === 'default' ? 'bridge' : idOrName);
    if (!network) throw new DaemonError('not found', `network ${idOrName} not found`);
    return network;
  }

  /** Throws the engine's errors for endpoint settings that the network doesn't allow. */
  check(network: LocalNetwork, settings: EndpointSettings): void {
    if (this.profile.checksNetworks) {
      const faults = endpointErrors(network.name, network, settings, this.profile);
      if (faults) throw new DaemonError('invalid', faults);
      return;
    }
    const address = settings.IPAMConfig?.IPv4Address || settings.IPAMConfig?.IPv6Address;
    if (predefined.has(network.name)) {
      if (address)
        throw new DaemonError('invalid', 'user specified IP address is supported on user defined networks only');
      if (settings.Aliases && settings.Aliases.length > 0) {
        throw new DaemonError(
          'invalid',
          'network-scoped alias is supported only for containers in user defined networks',
        );
      }
      return;
    }
    if (address && network.scope === 'local' && !hasOwnSubnet(network)) {
      throw new DaemonError(
        'invalid',
        'user specified IP address is supported only when connecting to networks with user configured subnets',
      );
    }
  }

  endpointOptions(
    container: Container,
    network: LocalNetwork,
    settings: ChosenEndpoint,
    address?: string,
  ): EndpointOptions {
    const own = address ?? settings.IPAMConfig?.IPv4Address;
    const six = settings.IPAMConfig?.IPv6Address;
    const prefix = network.subnets[0]?.subnet.split('/')[1] ?? '24';
    const cidr = own === undefined || own === '' ? undefined : own.includes('/') ? own : `${own}/${prefix}`;
    const links = linksOf([...(container.hostConfig.Links ?? []), ...(settings.Links ?? [])]);
    // Older clients set the MAC address on the container instead of the endpoint.
    const first = network.name === networkMode(container.hostConfig) || network.name === 'bridge';
    const mac = (settings.DesiredMacAddress ?? settings.MacAddress) || (first ? container.given.MacAddress : '');
    return {
      networkID: network.id,
      ...(cidr === undefined ? {} : { address: cidr }),
      ...(six && { address6: six }),
      ...(settings.GwPriority ? { priority: settings.GwPriority } : {}),
      ...(mac ? { macAddress: mac.toLowerCase() } : {}),
      ...(settings.Aliases && settings.Aliases.length > 0 ? { aliases: settings.Aliases } : {}),
      ...(links === undefined ? {} : { links }),
    };
  }

  createSandbox(container: Container, extraHosts: readonly ExtraHost[]): Sandbox {
    const { given: config, hostConfig } = container;
    const dns = hostConfig.Dns?.length ? hostConfig.Dns : defaultDns(this.node.disk?.files);
    return this.networks.createSandbox({
      containerID: container.id,
      containerName: container.name,
      hostname: container.hostname,
      ...(config.Domainname ? { domainname: config.Domainname } : {}),
      ...(dns.length > 0 ? { dns } : {}),
      ...(hostConfig.DnsSearch && hostConfig.DnsSearch.length > 0 ? { dnsSearch: hostConfig.DnsSearch } : {}),
      ...(hostConfig.DnsOptions && hostConfig.DnsOptions.length > 0 ? { dnsOptions: hostConfig.DnsOptions } : {}),
      ...(extraHosts.length > 0 ? { extraHosts } : {}),
      ...(container.task?.service ? { service: container.task.service } : {}),
    });
  }

  /** Sets a container's requested settings on a network. Undefined removes the network. */
  setEndpointSettings(container: Container, name: string, settings: ChosenEndpoint | undefined): void {
    const { [name]: _before, ...rest } = Object.fromEntries(wantedNetworks(container));
    container.networks = settings ? { ...rest, [name]: settings } : rest;
    container.networksChosen = true;
  }

  restore(container: Container, stored: StoredSandbox): void {
    const sandbox = this.networks.restoreSandbox(stored);
    container.sandbox = sandbox;
    for (const { networkID, address } of sandbox.endpoints)
      if (address !== '') this.wire.attach(networkID, address, container, this.node);
  }

  connect(container: Container, sandbox: Sandbox, options: EndpointOptions): void {
    const endpoint = sandbox.connect(options);
    this.#emitEvent(container, endpoint, 'connect');
    if (endpoint.address !== '') this.wire.attach(endpoint.networkID, endpoint.address, container, this.node);
  }

  disconnect(container: Container, networkID: string): void {
    const endpoint = container.sandbox?.endpoints.find((candidate) => candidate.networkID === networkID);
    if (!container.sandbox || !endpoint) return;
    container.sandbox.disconnect(networkID);
    this.#afterLeave(container, endpoint);
  }

  /** Disconnects a container from all networks (DISC-62). */
  close(container: Container): void {
    const { sandbox } = container;
    if (!sandbox) return;
    container.sandbox = undefined;
    if (container.joined) {
      container.joined = undefined;
      return;
    }
    const endpoints = [...sandbox.endpoints];
    const resolvConf = container.task ? undefined : sandbox.resolvConf();
    if (!container.task) this.#rememberNetworkIds(container, endpoints);
    container.lastRun = lastRunOf(container, sandbox.id, endpoints);
    sandbox.close();
    if (resolvConf !== undefined) container.filesLeft = { hosts: sandbox.hosts(), resolvConf };
    for (const endpoint of endpoints) this.#afterLeave(container, endpoint);
  }

  /** Records the IDs of a container's networks for its next start. */
  #rememberNetworkIds(container: Container, endpoints: readonly SandboxEndpoint[]): void {
    for (const [name, settings] of wantedNetworks(container)) {
      const was = endpoints.find(({ networkName, networkID }) => networkName === name || networkID === name);
      if (was && !predefined.has(was.networkName) && settings.NetworkID !== was.networkID)
        this.setEndpointSettings(container, name, { ...settings, NetworkID: was.networkID });
    }
  }

  #afterLeave(container: Container, endpoint: SandboxEndpoint): void {
    if (endpoint.address !== '') this.wire.detach(endpoint.networkID, endpoint.address, container);
    this.#emitEvent(container, endpoint, 'disconnect');
  }

  #emitEvent(container: Container, endpoint: NewEndpoint, action: 'connect' | 'disconnect'): void {
    const type = this.networks.find(endpoint.networkID)?.driver ?? 'overlay';
    if (endpoint.networkName === 'docker_gwbridge') return;
    this.events.emit('network', action, endpoint.networkID, {
      container: container.id,
      name: endpoint.networkName,
      type,
    });
  }
}

function lastRunOf(container: Container, sandboxID: string, endpoints: readonly SandboxEndpoint[]): LastRun {
  return {
    sandboxID,
    networks: endpoints
      .filter(({ networkName }) => networkName !== 'docker_gwbridge')
      .map(({ networkID, networkName, aliases, address, dnsNames }) => ({
        id: networkID,
        name: networkName,
        aliases,
        address: container.task ? stripPrefixLength(address) : '',
        ...(dnsNames.length > 0 ? { dnsNames } : {}),
      })),
  };
}

/** Returns true if a user configured a subnet of the network, as opposed to the engine's own pools. */
function hasOwnSubnet(network: LocalNetwork): boolean {
  return network.subnets.some(({ subnetChosen }) => !subnetChosen);
}
