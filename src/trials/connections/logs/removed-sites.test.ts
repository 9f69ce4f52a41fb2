import { expect, it } from 'vitest';
import type { Running } from './testing/judge';
import { judge } from './testing/judge';
import { nginx } from './testing/traffic';

interface Request {
  readonly router?: string;
  readonly host?: string;
  readonly path?: string;
}
type Format = (request: Request, count: number) => string;

const json: Format = ({ router, host = 'blog.test', path = '/' }, RequestCount) =>
  JSON.stringify({
    DownstreamStatus: router ? 200 : 404,
    RequestHost: host,
    RequestPath: path,
    RouterName: router,
    RequestCount,
  });

const common: Format = ({ router, path = '/' }, count) =>
  `${nginx([path, router ? 200 : 404], count)} ${count} "${router ?? '-'}" "${router ? 'http://10.0.0.5:80' : '-'}" 1ms`;

/** The router `blog` answers for a minute, and then the `later` requests come for another. */
async function findSites(format: Format, later: (second: number) => Request, web: Running = {}) {
  const log = Array.from(
    { length: 120 },
    (_, at) => [120 - at, format(at < 60 ? { router: 'blog@swarm' } : later(at), at)] as const,
  );
  const front = { spec: { Image: 'traefik:v3.6' }, logs: [log] };
  const { removedSites } = await judge([], { front, web }, { searches: true });
  return removedSites.map(({ site, count }) => `${site} ${count}`);
}

it('names the host whose router no service has, or the router if the log has no hosts', async () => {
  expect(await findSites(json, () => ({}))).toEqual(['blog.test 60']);
  expect(await findSites(common, () => ({}))).toEqual(['blog 60']);
});

it('leaves a router that a service still defines to its route', async () => {
  const labels = { 'traefik.http.routers.blog.rule': 'Host(`blog.test`)' };
  expect(await findSites(json, () => ({}), { labels })).toEqual([]);
});

it('doesn’t count the requests for other hosts or pages', async () => {
  expect(await findSites(json, () => ({ host: 'other.test' }))).toEqual([]);
  expect(await findSites(common, () => ({ path: '/wp-login.php' }))).toEqual([]);
});

it('is silent once another router serves the host', async () => {
  expect(
    await findSites(json, (second) => (second < 90 ? {} : { router: 'news@swarm' }), {
      labels: { 'traefik.http.routers.news.rule': 'x' },
    }),
  ).toEqual([]);
});
