import { english } from '../../../../formats/message';
import { connection } from '../../../report/testing/plans';
import type { TriedConnection } from '../../connection';
import type { Running } from './judge';
import { judge } from './judge';

/** A request such as `/about` or `POST /cart`, and its status. `isOwn` is true if the proxy asked no server. */
export type Visit = readonly [request: string, status: number, isOwn?: boolean];
export type Format = (visit: Visit, count: number) => string;

const requestLine = (request: string) => `"${request.includes(' ') ? request : `GET ${request}`} HTTP/1.1"`;

export const nginx: Format = ([request, status]) =>
  `203.0.113.7 - - [01/Jan/2027:00:00:00 +0000] ${requestLine(request)} ${status} 5 "-" "-"`;

export const traefik: Format = (visit, count) =>
  `${nginx(visit, count)} ${count} "site@swarm" "${visit[2] ? '-' : 'http://10.0.0.5:80'}" 4000ms`;

export const haproxy: Format = ([request, status, isOwn]) =>
  `10.0.0.2:40312 [01/Jan/2027:00:00:00.123] in~ shop/${isOwn ? '<NOSRV>' : 'one'} 0/0/1/2/3 ${status} 120 - - ---- 1/1/0/0/0 0/0 ${requestLine(request)}`;

export const caddyAt =
  (host: string): Format =>
  ([uri, status]) =>
    JSON.stringify({
      level: 'info',
      logger: 'http.log.access',
      msg: 'handled request',
      status,
      request: { host, uri },
    });

const url = 'http://shop.test/';
export const route = connection('db', 'db', { kind: 'route', router: 'site', proxy: 'front', port: 80, url });
export const upstream = connection('front', 'db', { kind: 'upstream', routeID: 'in/shop', url });

interface Traffic {
  readonly format?: Format;
  readonly routes?: readonly TriedConnection[];
  /** The seconds since the site's task started. */
  readonly age?: number;
  /** Further lines of the proxy's log, with their ages. */
  readonly lines?: readonly (readonly [number, string])[];
  readonly db?: Running;
  readonly front?: Running;
  readonly isWait?: boolean;
}

/** Judges a log with one request for each of the last 300 seconds. `visitAt` gets a request's age. */
export async function judgeTraffic(
  visitAt: (age: number) => Visit,
  { format = traefik, routes = [route], age = 600, lines = [], db, front, isWait }: Traffic = {},
) {
  const requests = Array.from({ length: 300 }, (_, at) => [300 - at, format(visitAt(300 - at), at)] as const);
  const log = [...requests, ...lines].sort(([a], [b]) => b - a);
  const judged = await judge(routes, { front: { logs: [log], ...front }, db: { age, ...db } }, { isWait });

  const outages = [...judged.outages.values()];
  const messages = [
    ...judged.visits,
    ...judged.tried.flatMap(({ cause, fix }) => [cause ?? [], fix ?? []].flat()),
    ...outages.flatMap(({ evidence }) => evidence),
    ...judged.unread,
  ];
  return {
    ...judged,
    sites: outages.flatMap(({ sites }) => sites.map(({ name, isDown }) => (isDown ? `${name} is down` : name))),
    text: messages.map(english).join('\n'),
  };
}
