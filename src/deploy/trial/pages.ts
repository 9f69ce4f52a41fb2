// Chooses the pages that a trial asks for. A link that only one visitor has opened may do something, so it isn't one.
import { uniqBy } from 'es-toolkit/array';
import type { ServiceSpec } from '../../api';
import { isRuleLabel, readTraefikLabels } from '../../formats/proxies/traefik/labels';
import { normalizeRouter, parseAccessLine } from '../../trials/connections/logs/access-log';
import { maskPath } from '../../trials/connections/logs/pages';
import { hostRule } from '../../trials/connections/logs/visits';
import { listRouters } from '../../trials/doctor/traffic';
import type { Page } from './compare';

const limits = {
  pages: 8,
  visitors: 3,
  /** Behind the routing mesh or another proxy, all visitors have one address. So many requests then stand for them. */
  requests: 10,
};

/** Each proxy logs the visitor's address first. */
const address = /\d{1,3}(?:\.\d{1,3}){3}|(?:[\da-f]{1,4}:){2}[\da-f:]*:[\da-f]{1,4}/i;
const plainPath = /^\/[\w./~%@:+-]{0,200}$/;
const mayAct = /log-?out|sign-?out|delete|remove|unsubscribe|confirm|cron|webhook/i;

/** `lines` are those of the proxies' access logs. */
export function choosePages(spec: ServiceSpec, urls: readonly URL[], lines: readonly string[]): Page[] {
  const hosts = listHosts(spec);
  const stated = urls.filter(({ hostname }) => hosts.length === 0 || hosts.includes(hostname));
  const pages = [
    ...stated.map(({ pathname }) => ({ path: pathname, isStated: true })),
    { path: '/' },
    ...listUsedPaths(spec, lines).map((path) => ({ path })),
  ];

  const stripped = pages.map((page) => ({ ...page, path: withoutPrefix(page.path, spec) }));
  return uniqBy(stripped, ({ path }) => maskPath(path)).slice(0, limits.pages);
}

/** Returns the host names of a service's routes. */
export const listHosts = ({ Labels }: ServiceSpec): string[] =>
  readTraefikLabels(Labels)
    .filter(isRuleLabel)
    .flatMap(({ value }) => hostRule.exec(value)?.[1] ?? []);

/** Returns the most used path first. Only Traefik's log says which service has answered. */
function listUsedPaths(spec: ServiceSpec, lines: readonly string[]): string[] {
  const routers = listRouters([spec]);
  const requests = lines.flatMap((line) => {
    const request = parseAccessLine(line);
    return request ? { ...request, visitor: address.exec(line)?.[0] } : [];
  });
  const countVisitors = (some: typeof requests) => new Set(some.map(({ visitor }) => visitor)).size;
  const showsVisitors = countVisitors(requests) >= limits.visitors;

  const answered = requests.filter(
    ({ method, status, path, traefik }) =>
      method === 'GET' &&
      (status === 200 || status === 304) &&
      plainPath.test(path) &&
      !mayAct.test(path) &&
      (showsVisitors || maskPath(path) === path) &&
      (!traefik || routers.includes(normalizeRouter(traefik.router))),
  );
  return [...Map.groupBy(answered, ({ path }) => path)]
    .filter(([, same]) => (showsVisitors ? countVisitors(same) >= limits.visitors : same.length >= limits.requests))
    .sort(([, a], [, b]) => b.length - a.length)
    .map(([path]) => path);
}

/** Takes off what Traefik's middleware would. */
function withoutPrefix(path: string, { Labels }: ServiceSpec): string {
  const prefix = readTraefikLabels(Labels)
    .filter(({ option }) => option === 'stripprefix.prefixes')
    .flatMap(({ value }) => value.split(','))
    .map((one) => one.trim().replace(/\/$/, ''))
    .find((one) => `${path}/`.startsWith(`${one}/`));
  return path.slice(prefix?.length) || '/';
}
