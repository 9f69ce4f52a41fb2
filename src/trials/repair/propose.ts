// Proposes the steps that may repair a connection, the most natural one first. Only a trial says whether one does.
import type { Service } from '../../api';
import { attachmentsOf, stackOf } from '../../diagnosis/observation';
import { inLabel } from '../../formats/place';
import { imageFacts } from '../../simulation/daemon/images/facts';
import { bareName } from '../../stack/checks/discovery/names';
import { scopedName, shortName } from '../../stack/convert/namespace';
import { nearName } from '../../stack/project/proxy-networks';
import type { TriedConnection } from '../connections/connection';
import { hasMisplacedLabels } from './misplaced-routes';
import type { NetworkStep, RepairStep } from './steps';
import type { SwarmSpecs } from './swarm-specs';

/** Returns true if no service has a connection's host. That may be why its client, such as nginx, doesn't start. */
const hasUnknownHost = ({ code, hops, leadsTo }: TriedConnection): boolean =>
  code === 'unknown-name' || (code === 'no-task' && hops !== undefined && !leadsTo?.length);

/** Besides failures, a repair can settle a name that no service has, and a port that the image doesn't expose. */
export function needsRepair(connection: TriedConnection): boolean {
  const { result, code } = connection;
  return result === 'fails' || code === 'other-port' || code === 'misplaced-labels' || hasUnknownHost(connection);
}

/** `all` has the swarm's other connections too. */
export function proposeSteps(
  swarm: SwarmSpecs,
  connection: TriedConnection,
  all: readonly TriedConnection[],
): RepairStep[] {
  const service = swarm.service(connection.service);
  if (!service || !needsRepair(connection)) return [];
  if (hasUnknownHost(connection)) return hostSteps(swarm, service, connection);
  if (connection.fault?.kind === 'tasks') return [];

  switch (connection.code) {
    case 'misplaced-labels':
      return hasMisplacedLabels(service) ? [{ kind: 'move-labels', service: connection.service }] : [];
    case 'no-shared-network':
    case 'wrong-network':
      return networkSteps(swarm, service, connection, all);
    case 'port-not-served':
    case 'other-port':
      return portSteps(service, connection);
    case 'missing-port-label':
      return portLabelSteps(service, connection);
    case 'proxy-error':
      return routerNameSteps(swarm, service, connection);
    default:
      return [];
  }
}

function networkSteps(
  swarm: SwarmSpecs,
  own: Service,
  connection: TriedConnection,
  all: readonly TriedConnection[],
): RepairStep[] {
  const { kind, proxy, leadsTo = [] } = connection;
  const client = kind === 'route' ? swarm.service(proxy) : own;
  const server = kind === 'route' ? own : swarm.service(leadsTo[0]);
  if (!client || !server) return [];

  const shared = swarm.sharedNetworks(client, server);
  if (shared.length > 0) return kind === 'route' ? networkLabelSteps(server, shared) : [];

  const ofClient = joiningSteps(swarm, client, server);
  const ofServer = joiningSteps(swarm, server, client);
  if (ofClient.length + ofServer.length === 0) {
    const network = `${server.Spec.Name}-net`;
    return swarm.network(network) ? [] : [{ kind: 'network', service: server.Spec.Name, network, isNew: true }];
  }

  // A service joins its proxy. Otherwise the client joins the server, so that a database doesn't move closer to the outside.
  const isServerFirst = kind !== 'reference' || isLeftOut(swarm, server, client, all);
  const steps = isServerFirst ? [...ofServer, ...ofClient] : [...ofClient, ...ofServer];
  return steps.sort((a, b) => Number(b.replaces !== undefined) - Number(a.replaces !== undefined));
}

/**
 * Returns true if a server is alone on its networks, its client has one network of their stack, and the server has
 * either several such clients or only the default network.
 */
function isLeftOut(swarm: SwarmSpecs, server: Service, client: Service, all: readonly TriedConnection[]): boolean {
  const stack = stackOf(server);
  const [network = '', another] = swarm.networksOf(client);
  if (stack === undefined || another !== undefined || swarm.stackOfNetwork(network) !== stack) return false;
  if (swarm.services.some((other) => other !== server && swarm.sharedNetworks(other, server).length > 0)) return false;

  const cutOff = all.filter(({ code, leadsTo }) => code === 'no-shared-network' && leadsTo?.[0] === server.Spec.Name);
  const isOnDefault = swarm.networksOf(server).every((own) => own === scopedName(stack, 'default'));
  return isOnDefault || new Set(cutOff.map(({ service }) => service)).size > 1;
}

/** Lets a service join each network of another. The private networks of other stacks come last. */
function joiningSteps(swarm: SwarmSpecs, joiner: Service, other: Service): NetworkStep[] {
  const stack = stackOf(joiner);
  const wanted = Object.entries(joiner.Spec.Labels ?? {}).find(([name]) => networkLabel.test(name))?.[1];
  const rankOf = (network: string) => {
    if (network === wanted) return 0;

    const owner = swarm.stackOfNetwork(network);
    if (owner === undefined) return 2;
    return owner === stack ? 1 : 3;
  };

  const external = swarm.networksOf(joiner).filter((network) => swarm.stackOfNetwork(network) === undefined);
  const isUnused = (network: string) =>
    swarm.services.every((one) => stackOf(one) === stack || !swarm.networksOf(one).includes(network));

  return swarm
    .networksOf(other)
    .sort((a, b) => rankOf(a) - rankOf(b))
    .flatMap((network): NetworkStep[] => {
      const step = { kind: 'network', service: joiner.Spec.Name, network } as const;
      const replaces = nearName(network, external);
      return replaces !== undefined && isUnused(replaces) ? [{ ...step, replaces }, step] : [step];
    });
}

/** Traefik has read the first label since 3.2.2, and the second before. */
const networkLabels = ['traefik.swarm.network', 'traefik.docker.network'];
const networkLabel = /^traefik\.(?:swarm|docker)\.network$/i;

/** Tells Traefik which of a service's networks to use. */
function networkLabelSteps({ Spec: { Name: service, Labels = {} } }: Service, shared: readonly string[]): RepairStep[] {
  const [label, from] = Object.entries(Labels).find(([name]) => networkLabel.test(name)) ?? [];

  return shared.flatMap((network): RepairStep[] => {
    if (label === undefined || from === undefined)
      return networkLabels.map((name) => ({ kind: 'add-label', service, name, value: network }));

    return from === network ? [] : [{ kind: 'name', service, place: inLabel(label), from, to: network }];
  });
}

const portLabel = /^(?:traefik\.(?:.+\.)?port|com\.df\.port(?:\.\d+)?)$/i;

function portSteps({ Spec: { Labels = {} } }: Service, connection: TriedConnection): RepairStep[] {
  const { kind, service, host, declaredIn, hops = [], servedPorts = [], router = '' } = connection;
  const from = String({ route: hops.at(-1)?.port, port: connection.targetPort }[kind as string] ?? connection.port);

  let places = [declaredIn];
  if (kind === 'route') {
    const labels = Object.keys(Labels).filter((name) => portLabel.test(name));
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

const routerLabel = /^traefik\.(http|tcp|udp)\.routers\.([^.]+)\.(\w+)/i;

function portLabelSteps({ Spec }: Service, { service, router = '', declaredIn }: TriedConnection): RepairStep[] {
  const [, protocol] = (declaredIn.kind === 'label' && routerLabel.exec(declaredIn.name)) || [];
  if (!protocol) return [];

  const named = Spec.Labels?.[`traefik.${protocol}.routers.${router}.service`] ?? router;
  const name = `traefik.${protocol}.services.${named}.loadbalancer.server.port`;
  const ports = imageFacts(Spec.TaskTemplate.ContainerSpec?.Image).ports?.value ?? [];
  return ports.map((port) => ({ kind: 'add-label', service, name, value: String(port) }));
}

function hostSteps(swarm: SwarmSpecs, client: Service, connection: TriedConnection): RepairStep[] {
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

const definitionLabel = /^traefik\.(?:http|tcp|udp)\.(middlewares|services)\.([^.]+)\./i;
const entryPointSetting = /^(?:--entrypoints\.([^.=]+)|TRAEFIK_ENTRYPOINTS_([^_=]+))/i;
/** Captures each name of a list without its provider, as in `auth@swarm, gzip`. */
const listedName = /([^\s,@]+)(?:@\w+)?/g;

/** Corrects the misspelt entry points, middlewares and services that a Traefik router names. */
function routerNameSteps(swarm: SwarmSpecs, own: Service, { service, router, proxy }: TriedConnection): RepairStep[] {
  const { Args = [], Env = [] } = swarm.service(proxy)?.Spec.TaskTemplate.ContainerSpec ?? {};
  const definitions = swarm.services.flatMap(({ Spec }) =>
    Object.keys(Spec.Labels ?? {}).map((label) => definitionLabel.exec(label) ?? []),
  );
  const defined = (kind: string) => definitions.flatMap(([, its, name]) => (its?.toLowerCase() === kind && name) || []);
  const entryPoints = [...Args, ...Env].flatMap((setting) => {
    const [, inFlag, inVariable] = entryPointSetting.exec(setting) ?? [];
    return inFlag ?? inVariable?.toLowerCase() ?? [];
  });
  const known = new Map([
    ['entrypoints', entryPoints],
    ['middlewares', defined('middlewares')],
    ['service', defined('services')],
  ]);

  return Object.entries(own.Spec.Labels ?? {}).flatMap(([label, value]) => {
    const [, , name, option = ''] = routerLabel.exec(label) ?? [];
    const names = known.get(option.toLowerCase());
    if (name !== router || !names) return [];

    return [...value.matchAll(listedName)].flatMap(([, from = '']): RepairStep[] => {
      const to = names.includes(from) ? undefined : nearName(from, names);
      return to === undefined ? [] : [{ kind: 'name', service, place: inLabel(label), from, to }];
    });
  });
}
