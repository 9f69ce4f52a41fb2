// Tries the routes of proxies: those from a service's labels, and those in a proxy's own files.

import { say } from '../../formats/message';
import { placeName } from '../../formats/place';
import { stackOf } from '../../observation/observation';
import { backupServer } from '../../rules/routes/backup-server';
import { noRoute } from '../../rules/routes/no-route';
import { unknownSetting } from '../../rules/routes/unknown-setting';
import { wrongNetwork } from '../../rules/routes/wrong-network';
import { wrongService } from '../../rules/routes/wrong-service';
import type { Backend, ProxyRoute } from '../../simulation/daemon/proxy-routes';
import type { Connection, Outcome } from './connection';
import type { CopyView, ListedRoute, RunningTask } from './copy-view';
import { droppedOutcome } from './dropped-routes';
import { judgeNodes } from './local-routes';
import { blameMissingNetwork, isConstrained, mayBeForOtherProxy } from './meant-proxy';
import { unreadSetup } from './open-results';
import {
  bestOf,
  decidedBy,
  fails,
  notChecked,
  partly,
  unknownSettings,
  unknownSetup,
  works,
  worstOf,
} from './outcomes';
import { hasUnknownSetup } from './ports';
import { tryRequests } from './try-request';
import { hopTo, tryServer } from './try-server';
import { tryVariableRoute } from './try-variable-route';
import { explainUnservedRoute } from './unserved-routes';
import { isVariableRoute } from './variable-routes';

/** All tasks of a service have the same settings, so a few of them stand for the rest. */
const tasksPerService = 3;

/** Tries a route in a proxy's files, as far as it concerns one of its servers. */
export function tryUpstream(copy: CopyView, upstream: ListedRoute & { readonly server: Backend }): Outcome {
  const { proxy, route, server } = upstream;
  if (hasUnknownSetup(proxy.container)) return unreadSetup(proxy);
  if (route.dropped) return droppedOutcome(copy, upstream, route.dropped);

  const lastHop = tryServer(copy, proxy, server);
  const { leadsTo } = lastHop;
  const hop = hopTo(copy, server, leadsTo?.[0]);
  if (server.isBackup && lastHop.result !== 'works' && lastHop.cause) {
    return {
      ...notChecked(
        say('The proxy uses this backend only if its other backends fail. {0}', [lastHop.cause]),
        backupServer.code,
        lastHop.nextStep ?? 'repair',
      ),
      fix: lastHop.fix,
      leadsTo,
    };
  }

  const isMeant = ({ host, port }: Backend) => host === server.host && port === (server.port ?? port);
  const intended = route.servers.flatMap((other) => tryServer(copy, proxy, other).leadsTo ?? []);
  const requests = route.requests.filter(({ host }) => server.forHosts?.includes(host) ?? true);
  const sent = tryRequests(copy, { proxy, route: { ...route, requests }, intended, isMeant });
  const outcome = worstOf([unknownSettings(proxy.service, route.unknown), lastHop, sent]);

  // The request may have gone to another server of the route, or to none.
  const { hops = [] } = sent;
  return {
    ...outcome,
    leadsTo: outcome.code === wrongService.code ? outcome.leadsTo : leadsTo,
    url: sent.url,
    hops: hops.length > 1 ? hops : [...hops, hop],
  };
}

/** Tries a route from labels on each proxy that reads them. It works if any of them serves it. */
export function tryRoute(copy: CopyView, connection: Connection): Outcome {
  if (isVariableRoute(connection)) return tryVariableRoute(copy, connection);

  const { service, router } = connection;
  const inFiles = copy.routesOf(service).filter(({ route }) => route.owner === undefined && route.servers.length === 0);
  const listed = [...copy.routesOwnedBy(service), ...inFiles].filter(({ route }) => route.name === router);
  // The proxy whose constraints a service meets explains a failure best.
  listed.sort((a, b) => Number(isConstrained(a)) - Number(isConstrained(b)));

  const outcomes = [...Map.groupBy(listed, ({ proxy }) => proxy)].flatMap(([proxy, routes]): Outcome[] => {
    const tried = worstOf(routes.map((one) => tryOnProxy(copy, one, service)));
    const { url, hops } = tried;
    const outcome = worstOf([tried, { ...judgeProvider(copy, proxy, routes, service), url, hops }]);

    // A file that the copy lacks may replace the proxy's settings, so a failure says nothing.
    if (hasUnknownSetup(proxy.container)) {
      const partial: Outcome = {
        ...outcome,
        ...unreadSetup(proxy),
        result: 'works',
        isPartial: true,
        code: unknownSetting.code,
        proxy: proxy.service,
      };
      return outcome.result === 'works' ? [partial] : [];
    }

    const isForOther =
      outcome.result === 'fails' && routes.some((one) => mayBeForOtherProxy(copy, one, copy.service(service)));
    return isForOther ? [] : [{ ...outcome, proxy: proxy.service }];
  });

  return { leadsTo: [service], ...(bestOf(outcomes) ?? explainUnservedRoute(copy, connection)) };
}

/** Traefik's Docker provider serves a route only if it finds a container with its labels. */
function judgeProvider(copy: CopyView, proxy: RunningTask, routes: readonly ListedRoute[], service: string): Outcome {
  const { readsContainers, hasRemoteContainers } = copy.labelReadingOf(proxy.service) ?? {};
  const isOfContainers = ({ route }: ListedRoute) => route.owner === service && route.id.endsWith('@docker');
  if (!readsContainers || !routes.every(isOfContainers)) return works;

  const outcome = judgeNodes(copy, copy.service(proxy.service), copy.service(service));
  if (outcome.result !== 'fails' || !outcome.cause) return outcome;

  // An engine at an address may be on another node, and a second service may keep the route alive.
  const isShared = copy
    .routesOf(proxy.service)
    .some(({ route }) => route.id === routes[0]?.route.id && route.owner !== service);
  const isSure = !hasRemoteContainers && !isShared;
  return isSure ? outcome : decidedBy(outcome.fix, partly(noRoute.code, outcome.cause));
}

function tryOnProxy(copy: CopyView, listed: ListedRoute, service: string): Outcome {
  const { proxy, route } = listed;
  if (route.dropped) return droppedOutcome(copy, listed, route.dropped);

  const unknown = unknownSettings(proxy.service, route.unknown);
  if (route.requests.length + route.servers.length === 0) {
    return { ...unknownSetup(proxy.service), ...unknown, result: 'not checked', isPartial: undefined };
  }

  const byService = Map.groupBy(
    route.servers.filter(({ isBackup }) => !isBackup),
    ({ host }) => copy.ownerOf(host) ?? host,
  );
  const servers = [...byService.values()].flatMap((same) => same.slice(0, tasksPerService));
  const lastHops = servers.map((server) => tryServer(copy, proxy, server));
  const reached = [...new Set(lastHops.flatMap(({ leadsTo }) => leadsTo ?? []))].sort();

  const sent = tryRequests(copy, { proxy, route, intended: route.intended ?? reached });
  const outcome = worstOf([judgeSharing(copy, listed, reached), unknown, ...lastHops, sent]);
  if (outcome.code === wrongNetwork.code && namesOtherStack(copy, proxy, service)) return unknownSetup(service);

  if (outcome.code === noRoute.code && outcome.cause && hasDefaultHost(route))
    return decidedBy(say('Give {0} a router with a rule.', service), notChecked(outcome.cause));

  const meant = reached.length > 0 ? reached : [service];
  const isOnLastHop = outcome.result === 'works' || lastHops.some(({ code }) => code === outcome.code);
  const canAsk = servers.length > 0 && isOnLastHop && outcome.code !== wrongNetwork.code;
  return {
    ...(canAsk && { question: { from: proxy.service, name: `tasks.${meant[0]}`, port: servers[0]?.port } }),
    ...outcome,
    ...(outcome.code === wrongNetwork.code &&
      blameMissingNetwork(copy, copy.service(proxy.service), copy.service(outcome.subject?.service ?? service))),
    leadsTo: outcome.code === wrongService.code ? outcome.leadsTo : meant,
    url: sent.url,
    hops: sent.hops,
  };
}

/** Returns true if Traefik has made a route's host from its service's name. No visitor asks for such a host. */
const hasDefaultHost = ({ owner, declaredIn, requests }: ProxyRoute): boolean =>
  owner !== undefined &&
  !placeName(declaredIn).toLowerCase().includes('.routers.') &&
  requests.every(({ host }) => !host.includes('.'));

/** Fails a route whose servers include a service that has other routes, because two services chose one name. */
function judgeSharing(copy: CopyView, { proxy, route }: ListedRoute, reached: readonly string[]): Outcome {
  const { intended = reached, owner = '' } = route;
  const isStranger = (name: string) => {
    const own = copy.routesOwnedBy(name);
    // Two versions of an application share their route on purpose.
    if (own.some((other) => other.route.id === route.id)) return false;

    const hasRule = own.some((other) => placeName(other.route.declaredIn).toLowerCase().endsWith('.rule'));
    return hasRule || stackOf(copy.service(name)) !== stackOf(copy.service(owner));
  };

  const stranger = reached.find((name) => !intended.includes(name) && isStranger(name));
  if (!stranger) return works;

  const cause = say(
    'The proxy {0} sends some of the requests to {1}, whose labels use the same Traefik service name.',
    proxy.service,
    stranger,
  );
  const fix = say('Use different names after "traefik.http.services." in the labels of {0} and {1}.', owner, stranger);
  return { ...fails(wrongService.code, cause, fix, { service: owner, name: stranger }), leadsTo: reached };
}

/** Captures the name of the network in a setting, and its part after the stack's name. */
const networkSetting = /\.network=([^_]+_(.+))/i;

/**
 * Returns true if the network that Traefik is told to use, such as `shop_edge`, would match under another stack name. A
 * plan for an empty swarm may only have guessed the stack's name.
 */
function namesOtherStack(copy: CopyView, proxy: RunningTask, service: string): boolean {
  const own = copy.service(service);
  const settings = [
    ...Object.entries(own.Spec.Labels ?? {}).map((label) => label.join('=')),
    ...proxy.container.serverArgv,
  ];
  const shared = copy
    .networksOf(copy.service(proxy.service))
    .filter((network) => copy.networksOf(own).includes(network));
  const networks = new Set(copy.networksOf(own).map(({ Spec }) => Spec.Name));
  const named = settings.flatMap((setting) => {
    const [, name = '', key] = networkSetting.exec(setting) ?? [];
    return key === undefined || networks.has(name) ? [] : key;
  });

  return copy.isFromFiles && shared.some(({ Spec }) => named.some((key) => Spec.Name === `${stackOf(own)}_${key}`));
}
