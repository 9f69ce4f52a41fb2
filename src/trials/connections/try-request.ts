// Sends the requests of a proxy's route, follows their redirects, and sees which service answers.

import { shownText } from '../../formats/credentials';
import type { Message } from '../../formats/message';
import { say } from '../../formats/message';
import { stackOf } from '../../observation/observation';
import { noRequest } from '../../rules/routes/no-request';
import { noRoute } from '../../rules/routes/no-route';
import { redirectLoop } from '../../rules/routes/redirect-loop';
import { standbyRoute } from '../../rules/routes/standby';
import { wrongService } from '../../rules/routes/wrong-service';
import type { Backend, ProxyRoute, ProxyVisit, RouteRequest } from '../../simulation/daemon/proxy-routes';
import { traceConnection } from '../../simulation/engine/lab/http';
import { memoizeByObject } from '../../simulation/runtime/once';
import type { Outcome } from './connection';
import type { CopyView, ListedRoute } from './copy-view';
import type { Exchange } from './entrance';
import { judgeUnpublished, mayHaveFront, redirectedRequest, sendRequest, urlOf } from './entrance';
import {
  bestOf,
  decidedBy,
  fails,
  noKnownCause,
  notChecked,
  partly,
  rankOf,
  unknownSettings,
  works,
  worstOf,
} from './outcomes';
import { keepUsablePorts } from './port-advice';
import { isTraefik } from './ports';
import { outcomeOfTrace } from './try-name';
import { errorAnswer, judgeCalls, tryServer } from './try-server';

/** A route, with the services and servers that its requests should reach. */
export interface RouteTrial extends ListedRoute {
  readonly intended: readonly string[];
  readonly isMeant?: (server: Backend) => boolean;
}

const maxRedirects = 10;

/** Tries each host name of a route, until one of its ports and paths works. */
export function tryRequests(copy: CopyView, trial: RouteTrial): Outcome {
  const { proxy, route } = trial;
  const byHost = [...Map.groupBy(route.requests, ({ host }) => host).values()];
  const outcomes = byHost.flatMap((requests) => tryAlternatives(copy, trial, requests) ?? []);

  const best = bestOf(outcomes);
  if (!best)
    return partly(
      noRequest.code,
      say(
        "No request was sent through the proxy {0}. Only the proxy's connection to the backend was tested.",
        proxy.service,
      ),
    );

  const worst = worstOf(outcomes);
  const { result, code, cause, leadsTo = [] } = worst;
  if (best.result !== 'works' || result === 'works' || !cause) return best;

  // Another route of the same stack may take one of several host names on purpose.
  const stack = stackOf(copy.service(route.owner ?? proxy.service));
  const isTaken = code === wrongService.code && leadsTo.some((name) => stackOf(copy.service(name)) !== stack);
  return isTaken ? worst : decidedBy(worst.fix, { ...best, isPartial: true, code, cause, nextStep: worst.nextStep });
}

function tryAlternatives(copy: CopyView, trial: RouteTrial, requests: readonly RouteRequest[]): Outcome | undefined {
  const outside: Outcome[] = [];
  const inside: Outcome[] = [];

  for (const request of requests) {
    const first = sendRequest(trial.proxy, request);
    const { hops = [], ...outcome } = follow(copy, trial, first, []);
    const entry = { host: request.host, port: first.published ?? request.port, service: trial.proxy.service };

    const isOutside = first.published !== undefined;
    (isOutside ? outside : inside).push({ ...outcome, url: shownUrl(first), hops: [entry, ...hops] });
    if (isOutside && rankOf(outcome) === 0) break;
  }

  return bestOf(outside) ?? bestOf(inside);
}

const shownUrl = memoizeByObject((exchange: Exchange) => shownText(urlOf(exchange)));

/** Judges an exchange and those to which it redirects. `earlier` holds the exchanges that redirected to it. */
function follow(copy: CopyView, trial: RouteTrial, exchange: Exchange, earlier: readonly Exchange[]): Outcome {
  const { request, published, visit } = exchange;
  const entrance = published === undefined ? judgeUnpublished(copy, trial, request.port) : works;
  if (!visit) return judgeSilence(copy, trial, exchange, earlier.length > 0);

  const way = [...earlier, exchange];
  const next = redirectedRequest(trial.proxy, exchange);
  const isLoop =
    next !== undefined && (way.length > maxRedirects || way.some((past) => isSameRequest(past.request, next)));

  let outcome: Outcome;
  if (isLoop && isAnsweredBySettings(visit)) outcome = judgeLoop(trial, exchange, visit);
  else if (next && visit.end === 'answered' && isServedHere(copy, trial, request, next)) {
    outcome = follow(copy, trial, sendRequest(trial.proxy, next), way);
  } else {
    const wasTaken = earlier.some((past) => past.visit?.route?.id === trial.route.id);
    outcome = judgeVisit(copy, trial, exchange, visit, wasTaken);
  }

  const unknown = unknownSettings(trial.proxy.service, [...visit.unknown]);
  return { ...worstOf([outcome, unknown, entrance]), hops: outcome.hops };
}

const isSameRequest = (a: RouteRequest, b: RouteRequest): boolean =>
  a.isTls === b.isTls && a.host === b.host && a.port === b.port && a.path === b.path;

/** Returns true if no imitated program but only the settings of proxies gave the answer. */
function isAnsweredBySettings({ end, calls }: ProxyVisit): boolean {
  const behind = calls.findLast(({ purpose }) => purpose === 'forward')?.visit;
  return end === 'answered' || (behind?.unknown.size === 0 && !behind.trustsFrontBy && isAnsweredBySettings(behind));
}

const isServedHere = (copy: CopyView, { proxy }: RouteTrial, last: RouteRequest, next: RouteRequest): boolean =>
  next.host === last.host ||
  copy.routesOf(proxy.service).some(({ route }) => route.requests.some(({ host }) => host === next.host));

/** Withdraws a failure that a setting which isn't simulated may prevent. */
function ifUnderstood({ proxy, route }: RouteTrial, visit: ProxyVisit, failure: Outcome): Outcome {
  const names = [...visit.unknown, ...(visit.trustsFrontBy ?? []), ...(route.unknown ?? [])];
  if (names.length === 0) return failure;

  return { ...unknownSettings(proxy.service, names), result: 'not checked', isPartial: undefined };
}

function judgeLoop(trial: RouteTrial, exchange: Exchange, visit: ProxyVisit): Outcome {
  const cause = say('The request for {0} is redirected in a loop.', shownUrl(exchange));
  // A tunnel or another proxy in front may send headers that end the loop.
  if (exchange.published === undefined) return notChecked(cause, redirectLoop.code);

  const fix = say('Remove the redirect from the route or server that handles {0}.', shownUrl(exchange));
  return ifUnderstood(
    trial,
    visit,
    fails(redirectLoop.code, cause, fix, { service: trial.proxy.service, name: exchange.request.host }),
  );
}

/** Judges a request that the proxy never saw. */
function judgeSilence(copy: CopyView, trial: RouteTrial, exchange: Exchange, isRedirected: boolean): Outcome {
  const { proxy, intended } = trial;
  const { request, published } = exchange;
  if (published !== undefined) {
    const trace = traceConnection(proxy.engine, undefined, proxy.engine.address, published);
    return worstOf([keepUsablePorts(outcomeOfTrace(copy, trace, proxy, request.port), proxy, request), noKnownCause]);
  }
  if (!isRedirected) return noKnownCause;

  const cause = say(
    "The proxy {0} redirects to {1}, but doesn't serve that address.",
    proxy.service,
    shownUrl(exchange),
  );
  const isForOutside = judgeUnpublished(copy, trial, request.port).result === 'fails';
  if (!isForOutside || intended.length === 0 || mayHaveFront(copy, proxy, request.port))
    return partly(noRoute.code, cause);

  const fix = say(
    'Remove the redirect, or let {0} serve the route on port {1} and publish that port.',
    proxy.service,
    request.port,
  );
  return fails(noRoute.code, cause, fix, { service: proxy.service, port: request.port });
}

/** Judges the last exchange. `wasTaken` is true if the route itself has redirected the request there. */
function judgeVisit(
  copy: CopyView,
  trial: RouteTrial,
  exchange: Exchange,
  visit: ProxyVisit,
  wasTaken: boolean,
): Outcome {
  const { proxy, route, intended, isMeant } = trial;
  const { request, answer } = exchange;
  // A route that redirects every host or path promises nothing about the one that was tried.
  const onlyRedirects = wasTaken && intended.length === 0;

  if (visit.end === 'no route') {
    const cause = say('The proxy {0} has no route for {1}.', proxy.service, shownUrl(exchange));
    const fix = request.isTls
      ? say('Give {0} a route with TLS for {1} on port {2}.', proxy.service, request.host, request.port)
      : say('Give {0} a route without TLS for {1} on port {2}.', proxy.service, request.host, request.port);
    const subject = { service: proxy.service, name: request.host, port: request.port };
    return onlyRedirects
      ? partly(noRoute.code, cause)
      : ifUnderstood(trial, visit, fails(noRoute.code, cause, fix, subject));
  }

  const main = routeInFront(copy, trial, visit, request);
  if (main) {
    const cause = say('This route is a standby. It gets requests only while the route {0} is away.', main.name);
    return { ...works, code: standbyRoute.code, cause, hops: [{ service: intended[0] }] };
  }

  const isOwn = visit.route?.id === route.id;
  const calls = judgeCalls(copy, proxy, visit, isOwn ? isMeant : undefined);
  // The proxy's own pages, such as a dashboard, may take the requests of another service.
  const isProxyPage = visit.end === 'answered' && visit.route?.owner === proxy.service && route.owner !== proxy.service;
  const reached = isProxyPage && !redirectedRequest(proxy, exchange) ? proxy.service : calls.hops?.[0]?.service;
  const rivalry = !onlyRedirects && judgeRivals(copy, trial, shownUrl(exchange), visit, reached);
  if (rivalry) return { ...ifUnderstood(trial, visit, rivalry), hops: calls.hops };

  if (visit.end === 'no server') {
    return worstOf([
      calls,
      notChecked(say('In the simulation, the proxy {0} has no backend for this route.', proxy.service)),
    ]);
  }

  const isAsMeant = onlyRedirects || (isOwn && route.servers.length === 0);
  if (isAsMeant || (visit.end === 'forwarded' && (isOwn || reached !== undefined))) return calls;

  return worstOf([errorAnswer(proxy.service, request.path, answer.kind === 'answer' ? answer.status : 0), calls]);
}

/** Returns the route that takes a request, if the tried route has a lower priority on purpose to stand in for it. */
function routeInFront(
  copy: CopyView,
  { proxy, route }: RouteTrial,
  { route: taker, tied = [] }: ProxyVisit,
  { host, path }: RouteRequest,
): ProxyRoute | undefined {
  if (!route.priority || !taker || [taker, ...tied].some(({ id }) => id === route.id)) return undefined;

  // A route for a part of another route's requests is meant to win, whatever its priority says.
  const rivalIn = (view: CopyView) =>
    view
      .routesOf(proxy.service)
      .find(
        ({ route: other }) =>
          other.id === taker.id && other.requests.some((own) => own.host === host && own.path === path),
      );
  const main = rivalIn(copy)?.route;
  if (!main || route.priority === 'lowered') return main;

  // Two raised priorities are an order that someone chose, unless another stack has just outbid the route.
  const stackOfRoute = ({ owner = proxy.service }: ProxyRoute) => stackOf(copy.service(owner));
  const { earlier } = copy;
  const wasFirst = earlier?.routesOf(proxy.service).some((old) => old.route.id === route.id) && !rivalIn(earlier);
  const isOutbid = wasFirst && stackOfRoute(main) !== stackOfRoute(route);
  return main.priority && !isOutbid ? main : undefined;
}

/** Returns a failure if another route takes the request to another service, or has an equal right to it. */
function judgeRivals(
  copy: CopyView,
  { proxy, route, intended }: RouteTrial,
  url: string,
  visit: ProxyVisit,
  reached: string | undefined,
): Outcome | undefined {
  const failure = (rival: string, service: string, cause: Message): Outcome => {
    const fix = isTraefik(proxy.container)
      ? say('Give the route {0} a higher priority than {1}, or make their rules differ.', route.name, rival)
      : say('Give the routes {0} and {1} host names or paths that don’t overlap.', route.name, rival);
    return { ...fails(wrongService.code, cause, fix), leadsTo: [service] };
  };

  const { route: taker, tied = [] } = visit;
  const equals = taker && tied.length > 0 ? [taker, ...tied] : [];
  for (const { id, name } of equals.some((equal) => equal.id === route.id) ? equals : []) {
    const rival = copy.routesOf(proxy.service).find((listed) => listed.route.id === id && id !== route.id);
    const other = rival?.route.servers
      .flatMap((server) => tryServer(copy, proxy, server).leadsTo ?? [])
      .find((service) => !intended.includes(service));
    if (other)
      return failure(
        name,
        other,
        say(
          'The route {0} also matches {1}, with the same priority, so the request may reach {2} instead.',
          name,
          url,
          other,
        ),
      );
  }

  if (!taker || taker.id === route.id || reached === undefined || intended.includes(reached)) return undefined;
  return failure(
    taker.name,
    reached,
    say('The route {0} matches the request for {1}, so {2} answers it.', taker.name, url, reached),
  );
}
