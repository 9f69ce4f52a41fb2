// Turns the connections of a copy into the lookups and requests that a chaos run repeats.

import { shownText } from '../../../formats/credentials';
import type { RouteRequest } from '../../../simulation/daemon/proxy-routes';
import type { NodeEngine } from '../../../simulation/engine/machines/node-engine';
import { hostAddresses, httpRequest } from '../../../simulation/unix';
import type { Declared } from '../../connections/collect';
import { connectionsOf } from '../../connections/collect';
import type { CopyView, ListedRoute, RunningTask } from '../../connections/copy-view';
import type { Exchange } from '../../connections/entrance';
import { buildHttpRequest, redirectedRequest, sendRequest, urlOf } from '../../connections/entrance';

/** A lookup or request that worked before any fault, with the rounds in which it counted and failed. */
export interface Probe {
  readonly kind: 'name' | 'request';
  /** The service whose containers send the probe. Absent for a client outside the cluster. */
  readonly from?: string;
  /** The name to look up, the `HOST:PORT` to connect to, or a route's URL. The host `*` is any node. */
  readonly what: string;
  /** The services whose tasks answer in turn. */
  readonly servers: readonly string[];
  asked: number;
  failed: number;
}

/** Sends a probe from one task or to one machine, and returns true if it works. */
export type Attempt = () => boolean;

export interface ProbeSender extends Pick<Probe, 'kind' | 'from' | 'what' | 'servers'> {
  /** Returns one attempt for each place from which the probe can be sent now. */
  attempts(copy: CopyView): readonly Attempt[];
  /**
   * Describes the way of a request through a proxy, which costs too much to repeat after every change elsewhere.
   * Returns undefined while a part of the way is broken.
   */
  describeWay?(copy: CopyView): string | undefined;
}

const maxRedirects = 10;
const handshake = httpRequest('/', { isProbe: true, isSurvey: true, isHandshake: true });
const unserved: readonly Attempt[] = [() => false];

/** Returns the probes of the connections that the copy's services declare, as far as they work now. */
export async function findProbes(copy: CopyView): Promise<ProbeSender[]> {
  const found = new Map<string, ProbeSender>();

  for (const service of copy.names.services) {
    for (const probe of connectionsOf(copy, service).flatMap((connection) => buildProbes(copy, connection))) {
      const key = `${probe.kind} ${probe.from} ${probe.what}`;
      if (!found.has(key) && probe.attempts(copy)[0]?.()) found.set(key, probe);
    }
    await copy.trial.yieldToHost();
  }
  return [...found.values()];
}

function buildProbes(copy: CopyView, connection: Declared): ProbeSender[] {
  const { kind, service, host, router, detail } = connection;
  if (kind === 'port') return probePort(copy, connection);
  if (kind === 'route') {
    const routes = [...copy.routesOwnedBy(service), ...copy.routesOf(service)];
    return routes.filter(({ route }) => route.name === router).flatMap((listed) => probeRoute(listed, [service]));
  }

  // No fault reaches a host outside the swarm.
  const servers = copy.names.near(copy.service(service), host).map(({ Spec }) => Spec.Name);
  if (servers.length === 0) return [];

  const throughProxy = detail?.upstream ? probeRoute(detail.upstream, servers) : [];
  return [...throughProxy, ...probeHost(copy, connection, servers)];
}

function resolve({ container }: RunningTask, host: string): string | undefined {
  const process = container.serverProcess();
  return process && hostAddresses(process, host)[0];
}

/** Returns `arrives` if the connection reaches a task that doesn't listen on the port. */
function connect(task: RunningTask, host: string, port: number): 'answers' | 'arrives' | 'fails' {
  const address = resolve(task, host);
  if (address === undefined) return 'fails';

  const outcome = task.engine.daemon.containers.http(task.container, address, port, handshake);
  if (outcome.kind === 'answer') return 'answers';
  return outcome.kind === 'refused' && !outcome.isOfBalancer ? 'arrives' : 'fails';
}

function probeHost(copy: CopyView, { service: from, host, port = 0 }: Declared, servers: string[]): ProbeSender[] {
  const [first] = copy.tasksOf(from);
  if (!first) return [];

  // The simulation doesn't know the ports of every image, but it can still try the way to them.
  const good = connect(first, host, port) === 'answers' ? ['answers'] : ['answers', 'arrives'];
  const connects = (task: RunningTask) => good.includes(connect(task, host, port));
  const resolves = (task: RunningTask) => resolve(task, host) !== undefined;
  const fromEachTask = (send: (task: RunningTask) => boolean) => (now: CopyView) =>
    now.tasksOf(from).map((task) => () => send(task));

  return [
    { kind: 'name', from, what: host, servers: [], attempts: fromEachTask(resolves) },
    { kind: 'request', from, what: port ? `${host}:${port}` : host, servers, attempts: fromEachTask(connects) },
  ];
}

/** Returns false for a machine that a load balancer in front of the swarm would skip. */
function isReachable({ name, power, cluster }: NodeEngine): boolean {
  const isUnplugged = cluster.faults
    .list()
    .some((fault) => fault.kind === 'cut' && !fault.plane && fault.node === name);
  return power === 'on' && !isUnplugged;
}

function probePort(copy: CopyView, { service, port, detail }: Declared): ProbeSender[] {
  if (port === undefined || detail?.protocol !== 'tcp') return [];

  const published = copy.service(service).Endpoint?.Ports?.find(({ PublishedPort }) => PublishedPort === port);
  const answers = ({ daemon, address }: NodeEngine) =>
    daemon.containers.httpToNode(address, port, handshake, undefined).kind === 'answer';
  const attempts = (now: CopyView) => {
    const ownMachines = now.tasksOf(service).map(({ engine }) => engine);
    const machines = (published?.PublishMode === 'host' ? ownMachines : now.trial.engines).filter(isReachable);
    return machines.length === 0 ? unserved : machines.map((machine) => () => answers(machine));
  };
  return [{ kind: 'request', what: `*:${port}`, servers: [service], attempts }];
}

/** Returns a probe for the first request of a route that the proxy serves. */
function probeRoute({ proxy, route }: ListedRoute, servers: readonly string[]): ProbeSender[] {
  const exchange = route.requests.map((request) => followRedirects(proxy, request)).find(Boolean);
  if (!exchange) return [];

  const attempts = (now: CopyView) => {
    const tasks = now.tasksOf(proxy.service).filter(({ engine }) => isReachable(engine));
    return tasks.length === 0 ? unserved : tasks.map((task) => () => isServedAgain(task, exchange));
  };
  const describeWay = (now: CopyView) => describeHops(now, proxy.service, servers);
  const from = exchange.published === undefined ? { from: proxy.service } : {};
  return [{ kind: 'request', ...from, what: shownText(urlOf(exchange)), servers, attempts, describeWay }];
}

/** Follows a proxy's own redirects to the same host, and returns the last exchange if the proxy serves it. */
function followRedirects(proxy: RunningTask, request: RouteRequest, redirects = 0): Exchange | undefined {
  const exchange = sendRequest(proxy, request);
  const { answer, visit } = exchange;
  if (answer.kind !== 'answer' || answer.status >= 500 || visit?.end === 'no route') return undefined;

  const next = visit?.end === 'answered' ? redirectedRequest(proxy, exchange) : undefined;
  if (next?.host !== request.host) return exchange;
  return redirects < maxRedirects ? followRedirects(proxy, next, redirects + 1) : undefined;
}

/** Repeats a request as a visitor. Unlike a trial request, it meets the routes of the proxy's last look at the swarm. */
function isServedAgain({ engine, container }: RunningTask, { request, published, answer: first }: Exchange): boolean {
  const { containers } = engine.daemon;
  const sent = buildHttpRequest(request);
  const answer =
    published === undefined
      ? containers.http(container, '127.0.0.1', request.port, sent)
      : containers.httpToNode(engine.address, published, sent, undefined);
  if (answer.kind !== 'answer' || answer.status >= 500) return false;

  // A proxy answers with 404 once it has dropped the route.
  return answer.status !== 404 || (first.kind === 'answer' && first.status === 404);
}

/** Lists the tasks of a proxy and its servers, unless a task of the proxy can't look up or reach one of the others. */
function describeHops(copy: CopyView, proxy: string, servers: readonly string[]): string | undefined {
  const proxies = copy.tasksOf(proxy);
  const tasks = [...new Set([proxy, ...servers])].flatMap((service) => copy.tasksOf(service));

  const reachesAll = (from: RunningTask) =>
    tasks.every(({ engine, container }) => engine === from.engine || connect(from, container.name, 0) !== 'fails');
  if (!proxies.every((task) => isReachable(task.engine) && reachesAll(task))) return undefined;

  return tasks.map(({ container }) => container.id + container.health?.status).join();
}
