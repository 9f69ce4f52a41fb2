// Looks in the access logs for the visitors of a host name that a change would lose.
import type { Observation } from '../../../diagnosis';
import type { Message } from '../../../formats/message';
import { say } from '../../../formats/message';
import { minute } from '../../../observation/ends';
import type { ReadLogs } from '../../../observation/logs';
import { logRequestOf } from '../../../observation/logs';
import { shortList } from '../../../observation/swarm-problem';
import type { LostHosts } from '../lost-hosts';
import { LoggedSwarm } from './logged-swarm';
import { findRouteChange } from './route-changes';
import type { TimedRequest } from './route-requests';
import { createRouteFinder, findProxy, readRequests } from './route-requests';
import { rolloutTime } from './shares';

/** Older requests, in milliseconds, show no use. */
const maxAge = 24 * 60 * minute;
const maxLogs = 3;

/** Returns the evidence, if there is any. A log without host names shows a use only if the route loses all its names. */
export async function findUseOfHosts(
  { route, hosts, areAll }: LostHosts,
  swarm: Observation,
  readLogs: ReadLogs,
): Promise<Message | undefined> {
  const logged = new LoggedSwarm(swarm);
  const proxy = findProxy(route, logged);
  if (!proxy) return undefined;

  const tasks = logged.tasksOf(proxy).slice(0, maxLogs);
  logged.logs = await readLogs(tasks.map((task) => logRequestOf(task, { isProxy: true, since: swarm.now - maxAge })));
  const { requests } = readRequests(proxy, logged.logsOf(proxy), swarm.now);

  // The visitors of an earlier name must not keep anybody from correcting a wrong one.
  const change = findRouteChange(logged.service(route.service));
  const namedSince = change?.newHosts.length ? change.time + rolloutTime : logged.lastUpdateOf(route.service);
  const findRoutes = createRouteFinder([route], logged);
  const tookRoute = (request: TimedRequest) =>
    (request.traefik ?? request.routeID) !== undefined && findRoutes(request).length > 0;
  const isForHosts = (request: TimedRequest) =>
    request.host === undefined
      ? areAll && request.time > namedSince && tookRoute(request)
      : hosts.includes(request.host);

  const good = requests.filter((request) => request.status < 400 && isForHosts(request));
  if (good.length === 0) return undefined;

  const names = shortList(good.flatMap(({ host }) => host ?? hosts));
  return say('Visitors use {0}. Good answers in the access log of {1}: {2}.', names, proxy, good.length);
}
