import type { EndpointSettings, NetworkResource } from '../../../api';
import type { Container } from '../../daemon';
import { hostNetworkError, noneNetworkError, sharedNetworkError, wantedNetworks } from '../../daemon';
import type { RouteContext } from '../http';
import { EngineError } from '../http';
import type { NodeEngine } from '../machines/node-engine';
import { atLeast } from '../router/version';
import type { NodeRoute } from './answers';
import { emptyOk, writes } from './answers';
import { containerNamed } from './containers-context';
import { findNetwork } from './networks';

interface ConnectRequest {
  readonly Container?: string;
  readonly EndpointConfig?: EndpointSettings | null;
  readonly Force?: boolean;
}

export const networkConnectRoutes: readonly NodeRoute[] = [
  writes('POST', '/networks/{id}/connect', connect),
  writes('POST', '/networks/{id}/disconnect', disconnect),
];

function connect({ engine, params, json, apiVersion }: RouteContext<NodeEngine>) {
  const { Container: name = '', EndpointConfig } = json<ConnectRequest>('connect');
  const { daemon } = engine;
  const container = containerOf(engine, name);
  const { MacAddress, ...others } = EndpointConfig ?? {};
  // Clients before API 1.54 can't set the MAC address here.
  const settings = { ...others, ...(MacAddress && atLeast(apiVersion, '1.54') && { MacAddress }) };
  if (container.status === 'dead' || container.status === 'removing') {
    throw new EngineError(
      403,
      `Container ${container.id} is marked for removal and cannot be connected or disconnected to the network`,
    );
  }
  if (!container.isUp || !container.sandbox) {
    // Until the container starts, inspect shows the requested MAC address.
    const shown = MacAddress ? { ...others, MacAddress, DesiredMacAddress: settings.MacAddress ?? '' } : others;
    return connectAtNextStart(engine, container, params.id!, shown);
  }
  if (container.hostConfig.NetworkMode?.startsWith('container:')) throw new EngineError(400, sharedNetworkError);
  // For a task's container, the engine doesn't fetch unknown networks from the managers.
  if (container.task && !engine.network.find(params.id!)) throw new EngineError(404, `network ${params.id} not found`);
  const network = networkToJoin(engine, params.id!);
  if (!network) return joinUnknown(engine, container, params.id!, settings);
  checkModes(engine, container, network.Name);
  if (network.Scope === 'swarm' && !network.Attachable) {
    throw new EngineError(
      500,
      `Could not attach to network ${params.id}: rpc error: code = PermissionDenied desc = network ${network.Name} not manually attachable`,
    );
  }
  const there = container.sandbox.endpoints.some(({ networkID }) => networkID === network.Id);
  if (there && network.Scope === 'swarm')
    throw new EngineError(500, `${name} is already attached to network ${network.Name}`);
  if (network.Scope === 'swarm') {
    return daemon.attachments.attachTo(container, network.Name, settings).then((address) => {
      container.attached = new Set([...(container.attached ?? []), network.Id]);
      join(engine, container, network, settings, address);
      return emptyOk;
    });
  }
  join(engine, container, network, settings);
  return emptyOk;
}

/**
 * Records a network for a stopped container's next start. A network that this node doesn't know is accepted now, and
 * checked at the start.
 */
function connectAtNextStart(
  engine: NodeEngine,
  container: Container,
  term: string,
  settings: Container['networks'][string],
) {
  const network = engine.network.find(term);
  if (!network) {
    engine.daemon.networking.setEndpointSettings(container, term, settings);
    return emptyOk;
  }
  checkModes(engine, container, network.name);
  engine.daemon.networking.check(network, settings);
  const { shortId, hostname, name } = container;
  const shown = engine.profile.aliasesBeforeStart && !['bridge', 'host', 'none'].includes(network.name);
  const names = shown ? [shortId, ...(hostname === name ? [] : [hostname])] : [];
  const Aliases = [...new Set([...(settings.Aliases ?? []), ...names])];
  if (!wantedNetworks(container).some(([wanted]) => wanted === network.name)) {
    const isOwn = engine.profile.showsMore && !['bridge', 'host', 'none'].includes(network.name);
    engine.daemon.networking.setEndpointSettings(container, network.name, {
      ...settings,
      ...(Aliases.length > 0 && { Aliases }),
      ...(isOwn && { DNSNames: [...new Set([name, ...Aliases, shortId, hostname])] }),
    });
  }
  return emptyOk;
}

/** Connects a container to a network that exists on this node. `address` is the address that the managers allocated. */
function join(
  { daemon }: NodeEngine,
  container: Container,
  network: NetworkResource,
  settings: EndpointSettings,
  address?: string,
): void {
  const local = daemon.networking.network(network.Id);
  daemon.networking.check(local, settings);
  if (container.sandbox && container.isUp) {
    const options = daemon.networking.endpointOptions(container, local, settings, address);
    daemon.networking.connect(container, container.sandbox, options);
  }
  daemon.networking.setEndpointSettings(container, network.Name, settings);
  if (container.isUp) daemon.containers.ports.followNetworks(container);
}

function disconnect({ engine, params, json }: RouteContext<NodeEngine>) {
  const { Container: name = '', Force } = json<ConnectRequest>('disconnect');
  const { daemon } = engine;
  if (Force && (name === '' || !daemon.containers.find(name))) {
    // Removes a stale endpoint that an unclean shutdown left without a container.
    const { Id } = findNetwork(engine, params.id!);
    if (engine.network.cleanStale(Id, name)) return emptyOk;
    // Report the network as missing, not the endpoint, if only the managers know it and this node's engine doesn't have
    // it.
    const missing = engine.network.list().some(({ id }) => id === Id) ? `endpoint ${name}` : `network ${params.id}`;
    if (name !== '') throw new EngineError(404, `${missing} not found`);
  }
  const container = containerOf(engine, name);
  const running = container.isUp && container.sandbox;
  const network = running ? findNetwork(engine, params.id!) : knownNetwork(engine, params.id!);
  if (Force && network && engine.network.cleanStale(network.Id, name)) return emptyOk;
  const label = network?.Name ?? params.id!;
  if (running && label === 'host' && container.hostConfig.NetworkMode === 'host')
    throw new EngineError(400, hostNetworkError(engine.profile, true));
  const endpoint = container.joined
    ? undefined
    : container.sandbox?.endpoints.find(({ networkID }) => networkID === network?.Id);
  const listed = wantedNetworks(container)
    .map(([key]) => key)
    .find((key) => key === label || key === network?.Id);
  if (!endpoint && listed === undefined) {
    const status = engine.profile.ownFaults ? 500 : 403;
    const what = running ? 'network' : 'the network';
    throw new EngineError(status, `container ${container.id} is not connected to ${what} ${label}`);
  }
  if (network) {
    if (endpoint) {
      daemon.networking.disconnect(container, network.Id);
      daemon.containers.ports.followNetworks(container);
    }
    daemon.attachments.detachFrom(container, network.Id);
  }
  daemon.networking.setEndpointSettings(container, listed ?? label, undefined);
  return emptyOk;
}

function knownNetwork(engine: NodeEngine, term: string): NetworkResource | undefined {
  try {
    return findNetwork(engine, term);
  } catch (error) {
    if (error instanceof EngineError && error.status === 404) return undefined;
    throw error;
  }
}

function containerOf(engine: NodeEngine, name: string): Container {
  if (name === '') throw new EngineError(400, 'invalid name or ID supplied: ""');
  return containerNamed(engine, name);
}

/**
 * Finds the network to join. In a swarm, returns undefined for an unknown network, which the managers may still have.
 */
function networkToJoin(engine: NodeEngine, term: string): NetworkResource | undefined {
  return engine.membership ? knownNetwork(engine, term) : findNetwork(engine, term);
}

function attachNotFoundError(term: string): EngineError {
  return new EngineError(
    500,
    `Could not attach to network ${term}: rpc error: code = NotFound desc = network ${term} not found`,
  );
}

/**
 * Requests an unknown network from the managers: a worker learns of an overlay only with its first container on it
 * (ALLOC-45).
 */
async function joinUnknown(engine: NodeEngine, container: Container, term: string, settings: EndpointSettings) {
  let address: string | undefined;
  try {
    address = await engine.daemon.attachments.attachTo(container, term, settings);
  } catch (error) {
    const { message } = error as Error;
    throw message === `network ${term} not found` ? attachNotFoundError(term) : new EngineError(500, message);
  }
  join(engine, container, findNetwork(engine, term), settings, address);
  return emptyOk;
}

/** Rejects combining `host` or `none` with another network, and joining `host` after the container was created. */
function checkModes(engine: NodeEngine, container: Container, network: string): void {
  if (network === 'host' && container.hostConfig.NetworkMode !== 'host')
    throw new EngineError(400, hostNetworkError(engine.profile));
  for (const [own] of wantedNetworks(container)) {
    const name = engine.network.find(own)?.name;
    if (name === undefined) continue;
    if (name === network) return;
    if (name === 'host') throw new EngineError(400, sharedNetworkError);
    if (name === 'none' || network === 'none') {
      throw new EngineError(400, noneNetworkError);
    }
  }
}
