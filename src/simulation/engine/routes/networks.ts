import type { NetworkCreateRequest, NetworkResource } from '../../../api';
import { hasNetworkDriver, listFilters } from '../../../api';
import { goQuote } from '../../../formats/template/literals';
import type { LocalNetwork } from '../../network/libnetwork';
import { parseTimestamp } from '../../runtime';
import { StatusError } from '../../swarm/status-error';
import { checkIpam, convertNetwork, withoutEmptySubnets } from '../convert/network';
import type { RouteContext } from '../http';
import { EngineError } from '../http';
import type { NodeEngine } from '../machines/node-engine';
import { initOrJoinMessage } from '../machines/node-engine';
import { projectLocalNetwork, projectManagerNetwork } from '../projection/network';
import type { FilterArgs } from '../router/filters';
import {
  anyPattern,
  anyPrefix,
  checkFilterKeys,
  isTrue,
  matchesFilter,
  matchLabels,
  parseFilters,
  readFlag,
} from '../router/filters';
import { untilFilter } from '../router/times';
import { atLeast } from '../router/version';
import type { NodeRoute } from './answers';
import { created, noContent, ok, reads, writes } from './answers';
import { checkConfigNetwork, checkLocalNetwork, namelessNetwork } from './network-checks';

const builtIn = new Set(['bridge', 'host', 'none']);
/** The network drivers that an engine has without plugins. */
const drivers = new Set(['bridge', 'host', 'null', 'overlay', 'macvlan', 'ipvlan']);

/** The routes for the swarm's networks and this node's local networks (API-35…37). */
export const networkRoutes: readonly NodeRoute[] = [
  reads('GET', '/networks', (context) => context.engine.afterWaiting(context.request, () => list(context))),
  reads('GET', '/networks/', (context) => context.engine.afterWaiting(context.request, () => list(context))),
  writes('POST', '/networks/create', create),
  writes('POST', '/networks/prune', prune),
  reads('GET', '/networks/{id}', (context) => context.engine.afterWaiting(context.request, () => inspect(context))),
  writes('DELETE', '/networks/{id}', remove),
];

/** Returns the swarm, if the engine is a manager that has a leader. */
function reachableSwarm({ managedSwarm: swarm, membership }: NodeEngine) {
  return swarm?.leaderless(membership?.nodeID ?? '') === undefined ? swarm : undefined;
}

/** Yields the swarm's networks on a manager, except the predefined copies of `bridge` and `host`. */
function* swarmNetworks(engine: NodeEngine): Iterable<NetworkResource> {
  for (const network of reachableSwarm(engine)?.store.all('network') ?? []) {
    if (!network.Predefined) yield projectManagerNetwork(network, engine.profile);
  }
}

function showLocal(engine: NodeEngine, network: LocalNetwork, detail?: { readonly verbose: boolean }): NetworkResource {
  const containers = detail ? engine.network.endpoints(network.id) : {};
  const base = projectLocalNetwork(network, engine.profile, containers);
  if (network.scope !== 'swarm') return base;
  const { Peers, ...others } = engine.network.overlayDetails(network.id, detail?.verbose ?? false);
  // A network's peers are listed with their advertised addresses.
  const advertised = new Map(engine.cluster.engines.map((machine) => [machine.address, machine.shownAddress]));
  const shown = Peers?.map((peer) => ({ ...peer, IP: advertised.get(peer.IP) ?? peer.IP }));
  return { ...base, ...(shown && { Peers: shown }), ...others };
}

function list({ engine, query }: RouteContext<NodeEngine>) {
  const filters = parseFilters(query, engine.profile);
  checkFilterKeys(filters, listFilters.networks, engine.profile.oldWords);
  for (const type of filters.get('type') ?? []) {
    if (type !== 'builtin' && type !== 'custom') {
      throw new EngineError(500, `invalid filter: 'type'='${type}'`);
    }
  }
  const dangling = filters.get('dangling') ?? [];
  if (dangling.length > 1) throw new EngineError(400, 'got more than one value for filter key "dangling"');
  for (const value of dangling) {
    if (!/^(?:1|true|0|false)$/.test(value)) {
      throw new EngineError(400, `invalid value for filter 'dangling', must be "true" (or "1"), or "false" (or "0")`);
    }
  }
  const { summarizesNetworks } = engine.profile;
  const found: NetworkResource[] = [];
  const seen = new Set<string>();
  for (const network of swarmNetworks(engine)) {
    // For the filters `name` and `id`, the managers match exact names and ID prefixes. The engine's own list, below,
    // matches substrings, and adds the networks that the managers didn't return.
    const given =
      summarizesNetworks ||
      (matchesFilter(filters, 'name', (name) => network.Name.toLowerCase() === name.toLowerCase()) &&
        anyPrefix(filters, 'id', network.Id));
    if (!given) continue;
    seen.add(network.Id);
    if (fits(engine, filters, network)) found.push(network);
  }
  for (const local of engine.network.list()) {
    if (seen.has(local.id)) continue;
    const network = showLocal(engine, local);
    if (fits(engine, filters, network)) found.push(network);
  }
  return ok(summarizesNetworks ? found.map(summary) : found);
}

function summary({ Containers: _, Services: __, ...network }: NetworkResource): object {
  return network;
}

function fits(engine: NodeEngine, filters: FilterArgs, network: NetworkResource): boolean {
  return (
    matchesFilter(filters, 'driver', (driver) => driver === network.Driver) &&
    anyPattern(filters, 'name', network.Name) &&
    anyPattern(filters, 'id', network.Id) &&
    matchLabels(filters, 'label', network.Labels) &&
    matchesFilter(filters, 'scope', (scope) => scope === network.Scope) &&
    matchesFilter(filters, 'type', (type) => (type === 'builtin') === builtIn.has(network.Name)) &&
    matchesFilter(filters, 'dangling', (dangling) => isTrue(dangling) === isDangling(engine, network))
  );
}

/**
 * Returns true if a network isn't built in and no local container uses it. Engines before 29 apply the filter before
 * they look at containers, so they treat every network that isn't built in as dangling.
 */
function isDangling(engine: NodeEngine, network: NetworkResource): boolean {
  if (builtIn.has(network.Name)) return false;
  if (!engine.profile.summarizesNetworks) return true;
  if (network.Name === 'docker_gwbridge') return false;
  if (network.Containers === null) return true;
  return Object.keys(engine.network.endpoints(network.Id)).every((id) => id.startsWith('lb-') || id.endsWith('-sbox'));
}

function inspect({ engine, params, query, apiVersion }: RouteContext<NodeEngine>) {
  const verbose = readFlag(query, 'verbose');
  const scope = query.get('scope') ?? '';
  const network = findNetwork(engine, params.id!, scope, verbose);
  if (!engine.profile.summarizesNetworks) return ok(network);
  const { Containers, ...shown } = network;
  const answer = { ...shown, Containers: Containers ?? {} };
  if (!atLeast(apiVersion, '1.52')) return ok(answer);
  const subnets = subnetsOf(engine, network, params.id!, scope);
  if (!subnets) throw new EngineError(404, `network ${params.id} not found`);
  return ok({ ...answer, Status: { IPAM: { Subnets: subnets } } });
}

/**
 * Returns the address usage of a network's subnets, normally the managers' count for the whole swarm. It uses this
 * node's own count for a lookup by full ID, on a worker, or as a fallback. Returns undefined if the network must be
 * reported as not found, because Docker's lookup by name fails silently while any swarm network is unallocated.
 */
function subnetsOf(engine: NodeEngine, { Id, Scope }: NetworkResource, term: string, scope: string) {
  const isHere = Boolean(engine.network.findNetwork(Id));
  const countOwn = () => (isHere ? engine.network.usage(Id) : undefined);
  if (isHere && (Scope !== 'swarm' || term === Id)) return countOwn();

  const usage = engine.managedSwarm?.usage(Id);
  if (!engine.profile.unallocatedHidesOthers) return usage ?? countOwn() ?? {};

  const isAsked = Id.startsWith(term) || scope === 'swarm';
  const answers = isAsked || (reachableSwarm(engine)?.areNetworksAllocated() ?? true);
  return answers && usage ? usage : countOwn();
}

/**
 * Finds a network by full ID, then by exact name, then by ID prefix. This node's view takes priority over the managers'
 * (API-35).
 */
export function findNetwork(engine: NodeEngine, term: string, scope = '', verbose = false): NetworkResource {
  const candidates = new Map<string, () => NetworkResource>();
  const names = new Map<string, string>();
  for (const local of engine.network.list()) {
    if (scope !== '' && local.scope !== scope) continue;
    candidates.set(local.id, () => showLocal(engine, local, { verbose }));
    names.set(local.id, local.name);
  }
  if (scope === '' || scope === 'swarm') {
    for (const network of swarmNetworks(engine)) {
      if (candidates.has(network.Id)) continue;
      candidates.set(network.Id, () => network);
      names.set(network.Id, network.Name);
    }
  }
  const exact = candidates.get(term);
  if (exact) return exact();
  const predefined = predefinedSwarmNetwork(engine, term, scope);
  if (predefined) return predefined;
  const ids = [...candidates.keys()];
  const byName = ids.filter((id) => names.get(id) === term);
  const byPrefix = byName.length > 0 || term === '' ? [] : ids.filter((id) => id.startsWith(term));
  const [chosen, ...others] = byName.length > 0 ? byName : byPrefix;
  if (chosen === undefined) throw new EngineError(404, `network ${term} not found`);
  if (others.length === 0) return candidates.get(chosen)!();
  const how = byName.length > 0 ? 'name' : 'ID prefix';
  throw new EngineError(400, `${others.length + 1} matches found based on ${how}: network ${term} is ambiguous`);
}

/** Finds the swarm's hidden copy of `bridge` or `host` (ALLOC-12): by ID, or by name if the scope is `swarm`. */
function predefinedSwarmNetwork(engine: NodeEngine, term: string, scope: string): NetworkResource | undefined {
  const store = scope === '' || scope === 'swarm' ? engine.managedSwarm?.store : undefined;
  const network = store?.get('network', term) ?? (scope === 'swarm' ? store?.named('network', term) : undefined);
  return network?.Predefined ? projectManagerNetwork(network, engine.profile) : undefined;
}

/** Removes unused networks, the swarm's first. Ingress and the built-in networks stay (API-37). */
function prune({ engine, query }: RouteContext<NodeEngine>) {
  const filters = parseFilters(query, engine.profile);
  checkFilterKeys(filters, listFilters['unused networks'], engine.profile.oldWords);
  const until = untilFilter(filters, engine.cluster.sim.now, engine.profile.ownFaults);
  const kept = ({ Created, Labels }: NetworkResource) =>
    (until !== undefined && parseTimestamp(Created) > until) ||
    !matchLabels(filters, 'label', Labels) ||
    (filters.has('label!') && matchLabels(filters, 'label!', Labels));
  const removed: string[] = [];
  for (const network of [...swarmNetworks(engine)]) {
    if (network.Ingress || kept(network)) continue;
    try {
      engine.manager().control.removeNetwork(network.Id);
      removed.push(network.Name);
    } catch (error) {
      if (!(error instanceof StatusError)) throw error;
    }
  }
  for (const local of [...engine.network.list()]) {
    if (local.scope === 'swarm' || local.configOnly || builtIn.has(local.name)) continue;
    if (kept(showLocal(engine, local))) continue;
    if (Object.keys(engine.network.endpoints(local.id)).length > 0) continue;
    engine.removeLocalNetwork(local.id);
    removed.push(local.name);
  }
  engine.daemon.events.emitPrune('network', 0);
  return ok({ NetworksDeleted: removed.length > 0 ? removed : null });
}

function allowsDuplicateNames(request: NetworkCreateRequest, { profile }: NodeEngine): boolean {
  return profile.allowsDuplicateNetworks && !request.CheckDuplicate;
}

function create({ engine, json, apiVersion }: RouteContext<NodeEngine>) {
  const { EnableIPv4, ...given } = withoutEmptySubnets(json<NetworkCreateRequest>('network'), engine.profile);
  // Clients before API 1.48 can't disable IPv4.
  const request = { ...given, ...(EnableIPv4 === false && atLeast(apiVersion, '1.48') ? { EnableIPv4 } : {}) };
  const name = request.Name ?? '';
  const driver = request.Driver || 'bridge';
  const swarm = engine.managedSwarm;
  const { old } = engine.cluster.fabric;
  const isPlugin = !drivers.has(driver) && hasNetworkDriver(engine.daemon.describe(), driver);
  const spans = driver === 'overlay' || isPlugin;
  const local = request.ConfigOnly || old !== undefined || (!spans && !request.Ingress && request.Scope !== 'swarm');
  const same = name === '' ? undefined : swarm?.store.named('network', name);
  // The engine looks for duplicates by prefix, so an empty name conflicts with every network.
  const { checksNetworks } = engine.profile;
  const taken =
    name === ''
      ? !local && swarm && !allowsDuplicateNames(request, engine) && !checksNetworks
      : same?.Spec.Name === name;
  if (taken) throw new EngineError(409, `network with name ${name} already exists`);
  if (name === '' && !local) throw namelessNetwork(engine.profile);
  if (builtIn.has(name) || name === 'default')
    throw new EngineError(403, `operation is not permitted on predefined ${name} network `);
  if (checksNetworks) checkIpam(request, engine.profile);
  if (!allowsDuplicateNames(request, engine) && engine.network.list().some((network) => network.name === name))
    throw new EngineError(409, `network with name ${name} already exists`);
  if (!drivers.has(driver) && !isPlugin) throw new EngineError(404, `plugin ${goQuote(driver)} not found`);
  const find = (other: string) => engine.network.find(other);
  if (local) checkLocalNetwork(request, engine.profile, find);
  else checkConfigNetwork(request, find);
  if (!checksNetworks) checkIpam(request, engine.profile);
  // Engine 20.10 allows two local networks with the same name, with a warning.
  const other =
    local && allowsDuplicateNames(request, engine)
      ? engine.network.list().find((network) => network.name === name)
      : undefined;
  const duplicate = other ? { sameName: true } : {};
  const made = ({ id }: LocalNetwork) =>
    created({ Id: id, Warning: other ? `Network with name ${name} (id : ${other.id}) already exists` : '' });
  if (request.ConfigOnly) return made(engine.createLocalNetwork(request, 'null', { configOnly: true, ...duplicate }));
  if (old) return created({ Id: engine.createLocalNetwork(request, driver).id, Warning: '' });
  if (request.Ingress && driver !== 'overlay') {
    throw new EngineError(403, 'Ingress network can only be global scope network');
  }
  // An unknown scope is treated as unset.
  const asked = request.Scope === 'local' || request.Scope === 'swarm' ? request.Scope : undefined;
  const scope = asked ?? (spans ? 'swarm' : 'local');
  if (driver === 'overlay' && scope !== 'swarm') {
    throw new EngineError(403, 'cannot downgrade network scope for overlay networks');
  }
  if (scope === 'swarm') {
    if (!swarm) throw new EngineError(403, engine.noOverlayHere());
    if (request.EnableIPv4 === false && checksNetworks)
      throw new EngineError(400, 'IPv4 cannot be disabled in a Swarm scoped network');
    // The managers' store rejects names that differ only in case, with its own message.
    if (same) throw new StatusError('Unknown', 'name conflicts with an existing object');
    const network = engine.manager().control.createNetwork(convertNetwork(request), isPlugin);
    return created({ Id: network.ID, Warning: '' });
  }
  if (request.Scope && asked === undefined && engine.profile.unknownScopeNeedsStore) {
    // With an unknown scope, a real engine would use a key-value store, which swarm mode doesn't have.
    throw new EngineError(500, initOrJoinMessage);
  }
  const from = engine.network.find(request.ConfigFrom?.Network ?? '');
  if (!from) return made(engine.createLocalNetwork(request, driver, duplicate));
  return made(
    engine.createLocalNetwork(withConfiguration(request, from), driver, { configFrom: from.name, ...duplicate }),
  );
}

/** Fills a request with the subnets, options and labels of a config-only network. */
function withConfiguration(request: NetworkCreateRequest, from: LocalNetwork): NetworkCreateRequest {
  return {
    ...request,
    EnableIPv6: from.ipv6,
    Options: from.options,
    Labels: from.labels,
    IPAM: {
      ...(from.ipamOptions ? { Options: from.ipamOptions } : {}),
      Config: from.subnets.map(({ subnet, gateway, range, auxiliary }) => ({
        Subnet: subnet,
        ...(gateway ? { Gateway: gateway } : {}),
        ...(range ? { IPRange: range } : {}),
        ...(auxiliary ? { AuxiliaryAddresses: auxiliary } : {}),
      })),
    },
  };
}

/** Like `findNetwork`, but with the message of engine 20.10 for an ambiguous name on removal. */
function findOnly(engine: NodeEngine, term: string): NetworkResource {
  try {
    return findNetwork(engine, term);
  } catch (error) {
    if (!engine.profile.oldWords || !(error instanceof EngineError) || error.status !== 400) throw error;
    const how = /^(\d+ matches found based on [^:]+): /.exec(error.message)?.[1];
    throw new EngineError(400, `network ${term} is ambiguous (${how})`);
  }
}

function remove({ engine, params }: RouteContext<NodeEngine>) {
  const network = findOnly(engine, params.id!);
  if (network.Scope === 'swarm') {
    const { store, control } = engine.manager();
    // Report "not found" if the swarm has already removed the network, although this node still has it.
    if (!store.get('network', network.Id)) throw new EngineError(500, `network ${network.Id} not found`);
    control.removeNetwork(network.Id);
  } else if (builtIn.has(network.Name)) {
    throw new EngineError(403, `${network.Name} is a pre-defined network and cannot be removed`);
  } else engine.removeLocalNetwork(network.Id);
  return noContent;
}
