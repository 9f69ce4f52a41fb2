// Judges the way from a proxy to the servers behind it.

import { shownText } from '../../formats/credentials';
import type { Message } from '../../formats/message';
import { say } from '../../formats/message';
import { joinSentences } from '../../observation/fixes';
import { ownLocalhost } from '../../rules/names/own-localhost';
import { unknownPort } from '../../rules/ports/unknown-port';
import { behindLogin } from '../../rules/routes/behind-login';
import { otherAnswer } from '../../rules/routes/other-answer';
import { proxyError } from '../../rules/routes/proxy-error';
import { proxyHealthCheck } from '../../rules/routes/proxy-health-check';
import { mainProcessOf } from '../../simulation/daemon/containers/processes/main-process';
import type { Backend, ProxyCall, ProxyVisit } from '../../simulation/daemon/proxy-routes';
import { traceConnection } from '../../simulation/engine/lab/http';
import { hostAddresses } from '../../simulation/unix';
import { isOwnHost } from './collect';
import type { Hop, Outcome } from './connection';
import type { CopyView, RunningTask } from './copy-view';
import {
  decidedBy,
  fails,
  failsBy,
  notChecked,
  partly,
  rankOf,
  unknownSettings,
  unknownSetup,
  works,
  worksInPart,
  worstOf,
} from './outcomes';
import { hasUnknownSetup, isOnHostNetwork } from './ports';
import { tryName } from './try-name';

/** Tries the hop from a proxy to one server. */
export function tryServer(copy: CopyView, proxy: RunningTask, server: Backend): Outcome {
  const { host, port, protocol = 'http', kept, trouble, error, fix } = server;
  const { service, container } = proxy;
  if (trouble) return failsBy(trouble, { service: copy.ownerOf(host) ?? service });
  if (error !== undefined) {
    const cause = say('The proxy {0} drops the route: {1}.', service, shownText(error));
    return fails(proxyError.code, cause, fix ?? say('Correct the settings of {0}.', service), { service, name: host });
  }
  if (isOwnHost(host)) return tryOwnContainer(proxy, server);

  const outcome = withOpenTls(copy, server, tryName(copy, proxy, { host, port, protocol }));
  if (!kept || outcome.result !== 'works' || !outcome.leadsTo) return outcome;

  if (kept.addresses.length === 0)
    return { ...judgeLateName(copy, proxy, server, outcome.leadsTo), leadsTo: outcome.leadsTo };

  const present = hostAddresses(container.serverProcess()!, host);
  const address = kept.addresses.find((old) => !present.includes(old));
  if (address === undefined || present.length === 0) return outcome;

  const stale = { kind: 'cached-address', proxy: service, name: host, address, setting: kept.setting } as const;
  return {
    ...(copy.trial.isExact || ranBefore(copy, proxy) ? failsBy(stale, { service, name: host }) : unknownSetup(service)),
    leadsTo: outcome.leadsTo,
  };
}

/** An image that exposes a port doesn't say whether its program speaks TLS there. */
function withOpenTls(copy: CopyView, { protocol, port = 0 }: Backend, outcome: Outcome): Outcome {
  const [target] = copy.tasksOf(outcome.leadsTo?.[0] ?? '');
  if (protocol !== 'https' || rankOf(outcome) > 0 || !target || !hasUnknownSetup(target.container)) return outcome;

  const cause = say("Swarmscope doesn't know whether {0} speaks TLS on port {1}.", target.service, port);
  return { ...outcome, ...partly(unknownPort.code, cause) };
}

/** Tries a server at `localhost`, which is the proxy's own container unless that is on the host's network. */
export function tryOwnContainer({ service, engine, container }: RunningTask, { host, port = 0 }: Backend): Outcome {
  if (traceConnection(engine, container, '127.0.0.1', port).outcome === 'answer') return worksInPart;

  const isAlone =
    mainProcessOf(container).kind === 'server' &&
    !container.shellServers?.length &&
    !container.given.Entrypoint?.length;
  if (port === 0 || !isAlone || isOnHostNetwork(container)) {
    return notChecked(say("Swarmscope doesn't know whether {0} listens on port {1}.", host, port));
  }

  return fails(
    ownLocalhost.code,
    say(
      'The backend address {0} points to the container of {1} itself, where nothing listens on port {2}.',
      host,
      service,
      port,
    ),
    say("Use the backend's service name instead of {0}.", host),
    { service, port },
  );
}

/**
 * Returns true if a proxy's task is older than the change. If it started together with its servers in the copy, the
 * addresses that it keeps depend on the start order, and prove nothing.
 */
const ranBefore = ({ earlier }: CopyView, { service, container }: RunningTask): boolean =>
  earlier?.tasksOf(service).some((task) => task.container === container) ?? false;

/** Judges a name that had no address when the proxy started, and that the proxy never looks up again. */
function judgeLateName(
  copy: CopyView,
  proxy: RunningTask,
  { host, fix }: Backend,
  servers: readonly string[],
): Outcome {
  const { earlier, trial } = copy;
  const cause = say(
    "The proxy {0} looks up {1} only at startup, and the name didn't resolve then.",
    proxy.service,
    host,
  );
  const isLate = servers.every((name) => earlier?.tasksOf(name).length === 0);
  const isSure = earlier ? ranBefore(copy, proxy) && (isLate || trial.isExact) : trial.isExact;
  if (isSure && fix) return fails(proxyError.code, cause, fix, { service: proxy.service, name: host });

  const reason = say(
    'The proxy {0} can resolve {1} only if the service with that host name starts before the proxy.',
    proxy.service,
    host,
  );
  return decidedBy(fix, notChecked(reason));
}

/**
 * Judges the requests that a proxy sent because of a trial request, and those of the proxies behind it. `isMeant`
 * selects the servers whose faults count.
 */
export function judgeCalls(
  copy: CopyView,
  proxy: RunningTask,
  { calls, unknown, guards }: ProxyVisit,
  isMeant: (server: Backend) => boolean = () => true,
): Outcome {
  // A proxy may try several servers, and the last one gives the answer.
  const forward = calls.findLast(({ purpose }) => purpose === 'forward');
  const forwarded = forward && isMeant(forward.server) ? judgeForward(copy, proxy, forward) : works;

  const logins = calls.filter(({ purpose }) => purpose === 'login').map((call) => judgeLogin(copy, proxy, call));
  if (guards.has('login')) logins.push(passedLogin(say('The proxy {0} asks for a login.', proxy.service)));

  const checks = calls.filter(({ purpose }) => purpose === 'health');
  const health = checks.map((call) => judgeHealthCheck(copy, proxy, call, unknown.size === 0));

  const outcome = worstOf([unknownSettings(proxy.service, [...unknown]), ...logins, forwarded, ...health]);
  return { ...outcome, hops: forwarded.hops };
}

/** Returns the task of the service that a call reached, if the copy knows its settings. */
function knownTarget(copy: CopyView, { address = '' }: ProxyCall): RunningTask | undefined {
  const [task] = copy.tasksOf(copy.ownerOf(address) ?? '');
  return task && !hasUnknownSetup(task.container) ? task : undefined;
}

function judgeForward(copy: CopyView, proxy: RunningTask, call: ProxyCall): Outcome {
  const { server, address = '', outcome: answer, visit } = call;
  const reached = tryServer(copy, proxy, server);
  const hop = hopTo(copy, server, copy.ownerOf(address));
  const target = knownTarget(copy, call);
  if (reached.result !== 'works' || !target) return { ...reached, hops: [hop] };
  if (answer.kind !== 'answer') return { ...worstOf([reached, worksInPart]), hops: [hop] };
  if (!visit) return { ...reached, hops: [hop] };

  const behind = judgeCalls(copy, target, visit);
  // The request's path is only an example, so an error page of the right server is no failure.
  const isRefused = visit.end !== 'file' && visit.end !== 'forwarded' && isErrorStatus(answer.status);
  const status = isRefused ? errorAnswer(target.service, call.path, answer.status) : works;
  return { ...worstOf([reached, behind, status]), hops: [hop, ...(behind.hops ?? [])] };
}

/** Describes the hop to a server. It omits a task's address, which only the copy has. */
export function hopTo(copy: CopyView, { host, port }: Backend, service: string | undefined): Hop {
  const owner = copy.ownerOf(host);
  return owner ? { port, service: owner } : { host, port, service };
}

/** Hides a token in a path. The rule for credentials knows paths only as parts of URLs. */
const shownPath = (path: string): string => shownText(`http://host${path}`).replace('http://host', '');

const isErrorStatus = (status: number): boolean => status >= 400 && status !== 401 && status !== 403;

export const errorAnswer = (service: string, path: string, status: number): Outcome =>
  partly(
    otherAnswer.code,
    say(
      "The proxy {0} doesn't forward the request for {1}, but answers it with status {2}.",
      service,
      shownPath(path),
      status,
    ),
  );

const passedLogin = (login: Message): Outcome => ({
  ...works,
  code: behindLogin.code,
  cause: say('{0} The test counts as logged in.', [login]),
});

/** A login sends no request elsewhere, so only a sign that the proxy can't reach its server counts against a route. */
function judgeLogin(copy: CopyView, proxy: RunningTask, { server }: ProxyCall): Outcome {
  const outcome = tryServer(copy, proxy, server);
  const login = say(
    'The proxy {0} calls the authentication server {1} before each request.',
    proxy.service,
    server.host,
  );
  const seemsWrong = outcome.isPartial && outcome.code !== undefined;
  if (outcome.result === 'works' && !seemsWrong) return passedLogin(login);

  return {
    ...outcome,
    cause: joinSentences(login, outcome.cause),
    question: { from: proxy.service, name: server.host, port: server.port },
  };
}

/** Judges a health check that failed in the copy. It counts only if the real server would give the same answer. */
function judgeHealthCheck(copy: CopyView, proxy: RunningTask, call: ProxyCall, isUnderstood: boolean): Outcome {
  const { server, outcome: answer, visit } = call;
  const path = shownPath(call.path);
  const reached = tryServer(copy, proxy, server);
  if (reached.result === 'fails' && reached.cause) {
    return { ...reached, cause: say('The health check of {0} fails. {1}', proxy.service, [reached.cause]) };
  }

  // No host outside the swarm answers in the copy, so its health is as open as its port.
  if (reached.result === 'works' && !reached.leadsTo && !isOwnHost(server.host)) {
    const cause = say(
      "The backend is outside the swarm, so Swarmscope didn't test whether it answers the requests and health checks of {0}.",
      proxy.service,
    );
    return partly(unknownPort.code, cause);
  }

  const target = knownTarget(copy, call);
  const hasKnownFiles = target?.container.mounts.length === 0 && !target.container.given.Cmd?.length;
  const isSure = visit?.unknown.size === 0 && (visit.end === 'answered' || (visit.end === 'file' && hasKnownFiles));
  if (!target || !isSure || !isUnderstood || answer.kind !== 'answer') {
    return partly(
      proxyHealthCheck.code,
      say("Swarmscope doesn't know whether the health check of {0} passes.", proxy.service),
    );
  }

  return fails(
    proxyHealthCheck.code,
    say(
      "The proxy {0} sends no requests to {1}, because the proxy's health check of {2} gets status {3}.",
      proxy.service,
      target.service,
      path,
      answer.status,
    ),
    say('Make the proxy {0} send its health checks to a path that {1} serves.', proxy.service, target.service),
    { service: target.service },
  );
}
