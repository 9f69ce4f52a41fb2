// Proposes the steps that may repair a connection, the most natural one first. Only a trial says whether one does.

import type { Service } from '../../api';
import { inLabel } from '../../formats/place';
import { isNetworkLabel, isPortLabel, parseTraefikKey, readTraefikLabels } from '../../formats/proxies/traefik/labels';
import { attachmentsOf, stackOf } from '../../observation/observation';
import type { ConnectionStep, NetworkStep } from '../../problems/fix';
import { noTask } from '../../rules/connections/no-task';
import { noSharedNetwork } from '../../rules/names/no-shared-network';
import { unknownName } from '../../rules/names/unknown-name';
import { otherPort } from '../../rules/ports/other-port';
import { portNotServed } from '../../rules/ports/port-not-served';
import { misplacedLabels } from '../../rules/routes/misplaced-labels';
import { missingPortLabel } from '../../rules/routes/missing-port-label';
import { proxyError } from '../../rules/routes/proxy-error';
import { wrongNetwork } from '../../rules/routes/wrong-network';
import { imageFacts } from '../../simulation/daemon/images/facts';
import { bareName } from '../../stack/checks/discovery/names';
import { scopedName, shortName } from '../../stack/convert/namespace';
import { namePortLabel } from '../../stack/fixes/labels';
import type { Topology } from '../../stack/fixes/networks';
import { indexPartners, rankJoins } from '../../stack/fixes/networks';
import { nearName } from '../../stack/project/proxy-networks';
import type { TriedConnection } from '../connections/connection';
import { hasMisplacedLabels } from '../connections/roles';
import { proposeRouterSteps } from './router-steps';
import type { SwarmSpecs } from './swarm-specs';

/** Returns true if no service has a connection's host. That may be why its client, such as nginx, doesn't start. */
const hasUnknownHost = ({ code, hops, leadsTo }: TriedConnection): boolean =>
  code === unknownName.code || (code === noTask.code && hops !== undefined && !leadsTo?.length);

/** Besides failures, a repair can settle a name that no service has, and a port that the image doesn't expose. */
export function needsRepair(connection: TriedConnection): boolean {
  const { result, code } = connection;
  return result === 'fails' || code === otherPort.code || code === misplacedLabels.code || hasUnknownHost(connection);
}

/** `all` has the swarm's other connections too. */
export function proposeSteps(
  swarm: SwarmSpecs,
  connection: TriedConnection,
  all: readonly TriedConnection[],
): ConnectionStep[] {
  const service = swarm.service(connection.service);
  if (!service || !needsRepair(connection)) return [];
  if (hasUnknownHost(connection)) return hostSteps(swarm, service, connection);
  if (connection.fault?.kind === 'tasks') return [];

  switch (connection.code) {
    case misplacedLabels.code:
      return hasMisplacedLabels(service) ? [{ kind: 'move-labels', service: connection.service }] : [];
    case noSharedNetwork.code:
    case wrongNetwork.code:
      return networkSteps(swarm, service, connection, all);
    case portNotServed.code:
    case otherPort.code:
      return portSteps(service, connection);
    case missingPortLabel.code:
      return portLabelSteps(service, connection);
    case proxyError.code:
      return proposeRouterSteps(swarm, service, connection);
    default:
      return [];
  }
}

function networkSteps(
  swarm: SwarmSpecs,
  own: Service,
  connection: TriedConnection,
  all: readonly TriedConnection[],
): ConnectionStep[] {
  const { kind, proxy, leadsTo = [] } = connection;
  const client = kind === 'route' ? swarm.service(proxy) : own;
  const server = kind === 'route' ? own : swarm.service(leadsTo[0]);
  if (!client || !server) return [];

  const shared = swarm.sharedNetworks(client, server);
  if (shared.length > 0) return kind === 'route' ? networkLabelSteps(server, shared) : [];

  const joins = rankJoins(readTopology(swarm, all), client.Spec.Name, server.Spec.Name, kind !== 'reference');
  if (joins.length === 0) {
    const network = `${server.Spec.Name}-net`;
    return swarm.network(network) ? [] : [{ kind: 'network', service: server.Spec.Name, network, isNew: true }];
  }

  const steps = joins.flatMap(({ service, network }) =>
    service === server.Spec.Name
      ? joiningSteps(swarm, server, client, network)
      : joiningSteps(swarm, client, server, network),
  );

  // A misspelt name, or the label that names a network, shows what the author meant.
  const labelled = readTraefikLabels(server.Spec.Labels).find(isNetworkLabel)?.value;
  const rankOf = ({ replaces, network }: NetworkStep) =>
    replaces ? 2 : Number(kind === 'route' && network === labelled);
  return steps.sort((a, b) => rankOf(b) - rankOf(a));
}

function readTopology(swarm: SwarmSpecs, all: readonly TriedConnection[]): Topology {
  const networksOf = (name: string) => {
    const service = swarm.service(name);
    return service ? swarm.networksOf(service) : [];
  };
  const calls = all.flatMap(({ kind, service, proxy, leadsTo = [] }) => {
    const partners = kind === 'route' ? [proxy ?? service] : leadsTo;
    return partners.map((partner) => [service, partner] as const);
  });

  return {
    networksOf,
    membersOf: (network) =>
      swarm.services.map(({ Spec }) => Spec.Name).filter((name) => networksOf(name).includes(network)),
    partnersOf: indexPartners(calls),
    kindOf(network, name) {
      const owner = swarm.stackOfNetwork(network);
      const service = swarm.service(name);
      if (owner === undefined) return 'external';
      if (!service || owner !== stackOf(service)) return 'foreign';
      return network === scopedName(owner, 'default') ? 'default' : 'own';
    },
  };
}

/** Lets a service join a network, if possible in place of a misspelt one. */
function joiningSteps(swarm: SwarmSpecs, joiner: Service, partner: Service, network: string): NetworkStep[] {
  const external = swarm.networksOf(joiner).filter((own) => swarm.stackOfNetwork(own) === undefined);
  const isUnused = (own: string) =>
    swarm.services.every((one) => stackOf(one) === stackOf(joiner) || !swarm.networksOf(one).includes(own));

  const step = {
    kind: 'network',
    service: joiner.Spec.Name,
    network,
    partner: partner.Spec.Name,
    ...(swarm.network(network)?.Internal && { isInternal: true }),
  } as const;
  const replaces = nearName(network, external);
  return replaces !== undefined && isUnused(replaces) ? [{ ...step, replaces }, step] : [step];
}

/** Traefik has read the first label since 3.2.2, and the second before. */
const networkLabels = ['traefik.swarm.network', 'traefik.docker.network'];

/** Tells Traefik which of a service's networks to use. */
function networkLabelSteps(
  { Spec: { Name: service, Labels = {} } }: Service,
  shared: readonly string[],
): ConnectionStep[] {
  const { key: label, value: from } = readTraefikLabels(Labels).find(isNetworkLabel) ?? {};

  return shared.flatMap((network): ConnectionStep[] => {
    if (label === undefined || from === undefined)
      return networkLabels.map((name) => ({ kind: 'add-label', service, name, value: network }));

    return from === network ? [] : [{ kind: 'name', service, place: inLabel(label), from, to: network }];
  });
}

const flowProxyPort = /^com\.df\.port(?:\.\d+)?$/i;

function portSteps({ Spec: { Labels = {} } }: Service, connection: TriedConnection): ConnectionStep[] {
  const { kind, service, host, declaredIn, hops = [], servedPorts = [], router = '' } = connection;
  const from = String({ route: hops.at(-1)?.port, port: connection.targetPort }[kind as string] ?? connection.port);

  let places = [declaredIn];
  if (kind === 'route') {
    const ofTraefik = readTraefikLabels(Labels)
      .filter(isPortLabel)
      .map(({ key }) => key);
    const labels = [...ofTraefik, ...Object.keys(Labels).filter((name) => flowProxyPort.test(name))];
    const used = labels.filter((name) => labels.length === 1 || Labels[name] === from);
    // The label of the router's namesake comes first.
    used.sort((a, b) => Number(b.includes(`.${router}.`)) - Number(a.includes(`.${router}.`)));
    places = used.map(inLabel);
  }

  return places.flatMap((place) => {
    const old = place.kind === 'label' ? (Labels[place.name] ?? from) : from;
    return servedPorts.map((to) => ({ kind: 'port', service, place, host, from: old, to: String(to) }) as const);
  });
}

function portLabelSteps({ Spec }: Service, { service, declaredIn }: TriedConnection): ConnectionStep[] {
  const rule = declaredIn.kind === 'label' && parseTraefikKey(declaredIn.name);
  const name = rule && namePortLabel(readTraefikLabels(Spec.Labels), rule);
  if (!name) return [];

  const ofImage = imageFacts(Spec.TaskTemplate.ContainerSpec?.Image).ports?.value ?? [];
  const published = Spec.EndpointSpec?.Ports?.flatMap(({ TargetPort }) => TargetPort ?? []) ?? [];
  // Port 80 is a guess, so the repaired route counts as partly checked.
  const ports = [ofImage, published].find(({ length }) => length > 0) ?? [80];
  return ports.map((port) => ({ kind: 'add-label', service, name, value: String(port) }));
}

function hostSteps(swarm: SwarmSpecs, client: Service, connection: TriedConnection): ConnectionStep[] {
  const { kind, service, declaredIn: place, host, leadsTo = [] } = connection;
  if (kind === 'route') return [];

  const from = bareName(host);
  const stack = stackOf(client);
  const isNear = (other: Service) =>
    other !== client &&
    (swarm.sharedNetworks(client, other).length > 0 || (stack !== undefined && stackOf(other) === stack));
  const names = swarm.services.filter(isNear).flatMap((other) => {
    const aliases = attachmentsOf(other).flatMap(({ Aliases }) => Aliases ?? []);
    return [shortName(stack ?? '', other.Spec.Name), other.Spec.Name, ...aliases];
  });

  // A service that lacks its short name as an alias still has its full name.
  const full = leadsTo.filter((name) => name !== from && names.includes(name));
  return [nearName(from, names) ?? [], full].flat().map((to) => ({ kind: 'name', service, place, from, to }));
}
