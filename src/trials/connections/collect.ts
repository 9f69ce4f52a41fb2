// Collects the connections that a service declares: in its spec, in its files, and through the routes of proxies.

import type { Service } from '../../api';
import { inCommand, inLabel, placeName } from '../../formats/place';
import type { TraefikLabel } from '../../formats/proxies/traefik/labels';
import { disablesTraefik, isRuleLabel, readTraefikLabels } from '../../formats/proxies/traefik/labels';
import type { Backend } from '../../simulation/daemon/proxy-routes';
import { memoizeByObject } from '../../simulation/runtime/once';
import type { Login } from '../../stack/checks/discovery/logins';
import type { Connection } from './connection';
import { connectionKey } from './connection';
import type { CopyView, ListedRoute } from './copy-view';
import type { Mention } from './mentions';
import { mentionsInFile, mentionsInSpec } from './mentions';
import type { SwarmNames } from './names';
import { labelsOf, mayBeTraefik } from './roles';
import { listVariableRoutes } from './variable-routes';

/** A connection, with what its trial needs and no output shows. */
export interface Declared extends Connection {
  readonly detail?: {
    /** True if the service may never use this connection, so that reporting a failure would be a guess. */
    readonly isDoubtful?: boolean;
    /** A URL's scheme, or a published port's protocol. */
    readonly protocol?: string | undefined;
    readonly login?: Login | undefined;
    /** For an upstream: the route, and the one of its servers that is meant. */
    readonly upstream?: ListedRoute & { readonly server: Backend };
  };
}

export const isOwnHost = (host: string): boolean => /^(?:localhost$|127\.|0\.0\.0\.0$)|\.localhost$/i.test(host);

/** Returns the connections that a service's spec shows without a copy. */
export function connectionsInSpec(service: Service, names: SwarmNames): Declared[] {
  const mentions = knownMentions((isKnown) => mentionsInSpec(service, isKnown), [{ names, service }]);
  return distinct([...portsOf(service), ...routersOf(service), ...referencesOf(service, names, mentions)]);
}

const collected = memoizeByObject((copy: CopyView) => memoizeByObject((service: Service) => collect(copy, service)));

/** Returns all connections of a service in a copy. */
export const connectionsOf = (copy: CopyView, service: Service): readonly Declared[] => collected(copy)(service);

function collect(copy: CopyView, service: Service): Declared[] {
  const viewpoints = [copy, copy.earlier].flatMap((view) =>
    view ? { names: view.names, service: view.services.get(service.Spec.Name) ?? service } : [],
  );
  const known = knownMentions((isKnown) => mentionsOf(copy, service, isKnown), viewpoints);

  return distinct([
    ...portsOf(service),
    ...routersOf(service),
    ...labelRoutesOf(copy, service),
    ...listVariableRoutes(copy, service),
    ...upstreamsOf(copy, service),
    ...engineOf(copy, service),
    ...referencesOf(service, copy.names, [...known, ...editedMentions(copy, service, known)]),
  ]);
}

/** A client among the names of its swarm, before or after a change. */
interface Viewpoint {
  readonly names: SwarmNames;
  readonly service: Service;
}

/** Finds a client's mentions. The name of another stack's service may be any word, so only a sure mention counts. */
function knownMentions(find: (isKnown: (host: string) => boolean) => Mention[], viewpoints: readonly Viewpoint[]) {
  const isMeant = (host: string) => viewpoints.some(({ names, service }) => names.meant(service, host).length > 0);
  const isForeign = (host: string) =>
    viewpoints.some(({ names, service }) => names.elsewhere(service, host).length > 0) && !isMeant(host);

  return find((host) => isMeant(host) || isForeign(host)).filter(
    ({ host, isDoubtful }) => !isDoubtful || !isForeign(host),
  );
}

const distinct = (all: readonly Declared[]): Declared[] =>
  [...Map.groupBy(all, connectionKey).values()].flatMap((same) => same.slice(0, 1));

function portsOf({ Spec, Endpoint }: Service): Declared[] {
  const ports = Endpoint?.Ports ?? Spec.EndpointSpec?.Ports ?? [];
  return ports.map(({ PublishedPort, TargetPort, Protocol = 'tcp' }) => ({
    kind: 'port',
    service: Spec.Name,
    declaredIn: { kind: 'ports' },
    host: Spec.Name,
    port: PublishedPort || undefined,
    targetPort: TargetPort,
    detail: { protocol: Protocol },
  }));
}

/**
 * Returns the Traefik routers in a service's labels, or else in those of its containers. They are declared even if no
 * proxy lists them.
 */
function routersOf(service: Service): Declared[] {
  const { Name, Labels } = service.Spec;
  const own = routersIn(readTraefikLabels(Labels), Name);
  return own.length > 0 ? own : routersIn(readTraefikLabels(labelsOf(service)), Name);
}

function routersIn(labels: readonly TraefikLabel[], service: string): Declared[] {
  if (labels.some(disablesTraefik)) return [];

  // Sort a router's `rule` label first, so that it is the label that messages cite for the router.
  return labels
    .filter((label) => isRuleLabel(label) || (label.kind === 'routers' && label.option !== ''))
    .sort((a, b) => Number(isRuleLabel(b)) - Number(isRuleLabel(a)))
    .map(({ key, name }) => ({
      kind: 'route',
      service,
      declaredIn: inLabel(key),
      host: service,
      router: name || service,
    }));
}

/** Captures the label of the site that a directive of caddy-docker-proxy passes requests on for. */
const passingCaddyLabel = /^(caddy(?:_\d+)?)\.(?:.+\.)?(?:\d+_)?(?:reverse_proxy|php_fastcgi)/;
/** Captures the host of a site's first address. A snippet, whose name is in brackets, has none. */
const caddySiteHost = /^\s*(?:\w+:\/\/)?([\w*.-]+|:\d+)/;

/** Returns the sites in a service's labels for caddy-docker-proxy, whose image is often an own build. */
function caddySitesOf({ Spec: { Name, Labels = {} } }: Service): Declared[] {
  return Object.keys(Labels).flatMap((key): Declared[] => {
    const [, site] = passingCaddyLabel.exec(key) ?? [];
    const router = site && caddySiteHost.exec(Labels[site] ?? '')?.[1];
    return router ? [{ kind: 'route', service: Name, declaredIn: inLabel(site), host: Name, router }] : [];
  });
}

/** Returns the routes that proxies derive from a service's labels, as by Traefik's default rule. */
function labelRoutesOf(copy: CopyView, service: Service): Declared[] {
  const { Name } = service.Spec;
  const listed = copy.routesOwnedBy(Name);
  if (listed.length === 0) return caddySitesOf(service);

  return listed.map(({ route }) => ({
    kind: 'route',
    service: Name,
    declaredIn: route.declaredIn,
    host: Name,
    router: route.name,
  }));
}

const plainHost = /^[\w.-]+$/;

/** Returns a connection for each server of each route in a proxy's files, and one for a route without servers. */
function upstreamsOf(copy: CopyView, { Spec: { Name } }: Service): Declared[] {
  const inFiles = copy.routesOf(Name).filter(({ route }) => route.owner === undefined);

  return inFiles.flatMap(({ proxy, route }): Declared[] => {
    const common = { service: Name, declaredIn: route.declaredIn };
    if (route.servers.length === 0) return [{ kind: 'route', ...common, host: Name, router: route.name }];

    const hosts = [...new Set(route.requests.map(({ host }) => host))];
    return route.servers
      .filter(({ host }) => plainHost.test(host))
      .map((server) => ({
        kind: 'upstream',
        ...common,
        declaredIn: server.declaredIn ?? route.declaredIn,
        // A route in a file may lead to tasks that the proxy found by their labels. Their addresses don't last.
        host: copy.ownerOf(server.host) ?? server.host,
        port: server.port,
        routeID: route.id,
        ...(server.forHosts && { site: server.forHosts[0] }),
        ...(hosts.length > 1 && !server.forHosts && { hosts }),
        detail: { upstream: { proxy, route, server } },
      }));
  });
}

/** Returns a proxy's connection to the engine whose labels it reads, unless it uses a socket. */
function engineOf(copy: CopyView, service: Service): Declared[] {
  const engine = mayBeTraefik(service) ? copy.labelReadingOf(service.Spec.Name)?.engine : undefined;
  if (!engine) return [];

  const { host, port, declaredIn = inCommand } = engine;
  return [{ kind: 'reference', service: service.Spec.Name, declaredIn, host, port, detail: { protocol: 'tcp' } }];
}

function mentionsOf(copy: CopyView, service: Service, isKnown: (host: string) => boolean): Mention[] {
  const { Name } = service.Spec;
  const inSpec = mentionsInSpec(service, isKnown);
  const mentioned = copy.filesOf(Name).flatMap((file) => mentionsInFile(file, isKnown));
  const unread = (mentioned.length > 0 && copy.unreadFilesOf(Name)?.paths) || [];
  const inFiles = mentioned.map((one) =>
    unread.includes(placeName(one.declaredIn)) ? { ...one, isDoubtful: true } : one,
  );
  if (inFiles.length === 0 || !copy.proxyOf(Name)) return [...inSpec, ...inFiles];

  // A proxy's routes say which servers it uses. Without a port, another name in its files may be a group of servers.
  const routed = new Set(copy.routesOf(Name).flatMap(({ route }) => route.servers.map(({ host }) => host)));
  const others = inFiles.filter(({ host, port }) => !routed.has(host) && port !== 80);
  return [...inSpec, ...others.map((mention) => ({ ...mention, isDoubtful: true }))];
}

/** Matches a name of short words. A token, which no output may show, rarely has that form. */
const wordyName = /^[a-z]{1,16}\d{0,3}(?:[._-](?:[a-z]{1,16}\d{0,3}|\d{1,3}))*$/;
const switchWord = /^(?:none|null|false|off|no|disabled)$/;
const looksLikeName = (host: string): boolean => wordyName.test(host) && !switchWord.test(host);

/** Returns the unknown names that a change has put in place of a service's name, as when `api` becomes `apii`. */
function editedMentions(copy: CopyView, service: Service, known: readonly Mention[]): Mention[] {
  const { earlier } = copy;
  const old = earlier?.services.get(service.Spec.Name);
  if (!earlier || !old || old.Spec === service.Spec) return [];

  const idOf = ({ slot, host }: Mention) => `${slot} ${host}`;
  const kept = new Set(known.map(idOf));
  const lost = mentionsOf(earlier, old, (host) => earlier.names.meant(old, host).length > 0).filter(
    (mention) => !mention.isDoubtful && !kept.has(idOf(mention)),
  );
  if (lost.length === 0) return [];

  const slots = new Set(lost.map(({ slot }) => slot));
  const former = new Set(mentionsOf(earlier, old, looksLikeName).map(idOf));
  return mentionsOf(copy, service, looksLikeName).filter(
    (mention) => slots.has(mention.slot) && !former.has(idOf(mention)),
  );
}

function referencesOf(service: Service, names: SwarmNames, mentions: readonly Mention[]): Declared[] {
  const isItself = (host: string) => {
    const owners = names.meant(service, host);
    return isOwnHost(host) || (owners.length === 1 && owners[0] === service);
  };

  return mentions
    .filter(({ host }) => !isItself(host))
    .sort((a, b) => Number(a.isDoubtful) - Number(b.isDoubtful))
    .map(({ declaredIn, host, port, scheme, login, isDoubtful }) => ({
      kind: 'reference',
      service: service.Spec.Name,
      declaredIn,
      host,
      port,
      detail: { isDoubtful, protocol: scheme, login },
    }));
}
