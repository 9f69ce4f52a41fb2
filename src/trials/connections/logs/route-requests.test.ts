import { describe, expect, it } from 'vitest';
import { verbatim } from '../../../observation/swarm-problem';
import type { Format, Visit } from './testing/traffic';
import { caddyAt, haproxy, judgeTraffic, nginx, route, traefik, upstream } from './testing/traffic';

/** The answer for `/` changed 100 seconds ago. */
const since =
  (status: number, isOwn = false) =>
  (age: number): Visit =>
    age > 100 ? ['/', 200] : ['/', status, isOwn];

const edited =
  (format: Format, from: string | RegExp, to: string): Format =>
  (visit, count) =>
    format(visit, count).replace(from, to);

describe('an error that the proxy gives itself', () => {
  const every = (text: string) => [90, 60, 30, 1].map((age) => [age, text] as const);
  const traffic = {
    routes: [{ ...route, code: 'behind-login', cause: verbatim('front calls gatekeeper.') }],
    lines: every('ERR Error calling http://gatekeeper:4181'),
    db: { logs: [every('ERROR no table')] },
  };

  it("is explained by the proxy's log and settings", async () => {
    const { text } = await judgeTraffic(since(500, true), traffic);

    expect(text).toMatch(/front gave these answers itself.*log of front.*Log of front: ERR.*front calls gatekeeper/s);
    expect(text).not.toContain('no table');
  });

  it.each([
    [true, 'front'],
    [false, 'db'],
  ])('blames only a change of the service that answered (the proxy: %s)', async (isOwn, changed) => {
    const updated = { updated: 101 };
    const { outages } = await judgeTraffic(since(500, isOwn), {
      routes: [{ ...route, service: 'web' }],
      db: updated,
      front: updated,
    });

    expect([...outages.values()]).toMatchObject([{ changed: [changed] }]);
  });

  it.each<[string, boolean, Format]>([
    ['the server has answered', false, traefik],
    ['the log never names a server', true, edited(traefik, 'http://10.0.0.5:80', '-')],
  ])("isn't assumed if %s", async (_, isOwn, format) => {
    const { text } = await judgeTraffic(since(500, isOwn), { ...traffic, format });

    expect(text).toContain('Log of db: ERROR no table');
    expect(text).not.toMatch(/itself|gatekeeper/);
  });
});

describe("a rate limit's refusals", () => {
  const everyOther = (age: number): Visit => (age <= 100 && age % 2 ? ['/', 429, true] : ['/', 200]);

  it.each<[string, (age: number) => Visit, number, string, RegExp]>([
    ['are counted', everyOther, 600, 'works', /250 of 300 .*50 × 429/],
    ['fail the route if they began with a change', everyOther, 101, 'fails', /Raise the rate limit/],
    ['fail the route if everyone gets them', since(429, true), 600, 'fails', /0 of 100 \(100 × 429\)/],
  ])('%s', async (_, visitAt, age, result, text) => {
    expect(await judgeTraffic(visitAt, { age })).toMatchObject({
      results: [result],
      text: expect.stringMatching(text),
    });
  });
});

it("a site that now only redirects isn't called good", async () => {
  expect((await judgeTraffic(since(301))).text).toMatch(/^These sites now only redirect.*: shop\.test\./);
  expect((await judgeTraffic(() => ['/', 301, true])).text).toBe('');
});

it.each<[string, Format]>([
  ['the common format', traefik],
  [
    'JSON',
    ([RequestPath, DownstreamStatus], RequestCount) =>
      JSON.stringify({ RequestPath, DownstreamStatus, RequestCount, RouterName: 'site@swarm', ServiceAddr: 'db:80' }),
  ],
])('a WebSocket in %s is neither good nor bad', async (_, format) => {
  const { text, sites } = await judgeTraffic((age) => (age % 2 ? ['/ws', 0] : since(500)(age)), { format });

  expect(sites).toEqual(['shop.test is down']);
  expect(text).toContain('0 of 50 (50 × 500) now, and 100 of 100 (100 × 200) before');
  expect(text).not.toContain("can't read");
});

describe('the answers of another site', () => {
  const at = (host: string) => ({ ...upstream, routeID: host, url: `http://${host}/` });

  it.each<[string, Format, (typeof route)[], string[]]>([
    ["another provider's router", edited(traefik, '@swarm', '@file'), [route], []],
    ["another of HAProxy's backends", edited(haproxy, 'shop/', 'blog/'), [upstream], []],
    ['a site that Caddy serves from files', caddyAt('docs.test'), [upstream], []],
    ['a wildcard', caddyAt('a.shop.test'), [upstream, at('swarmscope.shop.test')], ['*.shop.test is down']],
    ['a second host name', caddyAt('b.test'), [{ ...upstream, hosts: ['shop.test', 'b.test'] }], ['shop.test is down']],
    ['a host that nginx logs', edited(nginx, /^/, 'blog.test '), [upstream, at('blog.test')], ['blog.test is down']],
    ["a host that nginx doesn't log", nginx, [upstream, at('blog.test')], ['front is down', 'front is down']],
  ])('stay apart: %s', async (_, format, routes, sites) => {
    expect((await judgeTraffic(since(500), { format, routes })).sites).toEqual(sites);
  });
});

describe('a log of an outage is read, or listed as not checked', () => {
  it.each(['203.0.113.7, 198.51.100.2', 'unknown,[2001:db8::7]:443'])('the visitor is "%s"', async (visitor) => {
    const format = edited(traefik, '203.0.113.7', visitor);
    expect((await judgeTraffic(since(500), { format })).sites).toEqual(['shop.test is down']);
  });

  it.each<[string, Format]>([
    ['key and value', ([path, status]) => `method=GET uri=${path} status=${status}`],
    ['its own JSON', ([uri, code]) => JSON.stringify({ uri, code })],
    ['lines of TCP', () => '10.0.0.2:40312 [01/Jan/2027:00:00:00.123] in shop/one 0/0/5007 212 -- 0/0/0/0/3 0/0'],
    ['no status', edited(caddyAt('shop.test'), '"status"', '"code"')],
    ['a filter', (visit, count) => traefik([visit[0], 500], 9 * count)],
  ])('the format has %s', async (_, format) => {
    expect((await judgeTraffic(since(500), { format })).text).toMatch(/^What the visitors of front get wasn't checked/);
  });

  it.each([
    '2027/01/01 00:00:00 [warn] 7#7: *9 a response is buffered, request: "GET / HTTP/1.1"',
    '2027-01-01T00:00:00Z WRN Health check failed',
    '{"level":"error","logger":"http.log.error","msg":"aborting","request":{"method":"GET"}}',
  ])("the proxy's own message is no request: %s", async (line) => {
    expect((await judgeTraffic(since(500), { format: () => line })).text).toBe('');
  });
});

it('a route whose address has a hidden part keeps no other route from being judged', async () => {
  const hidden = { ...upstream, host: 'web', routeID: 'blog', url: 'http://blog.test:(hidden)/' };
  const { sites } = await judgeTraffic(since(500), { format: caddyAt('shop.test'), routes: [upstream, hidden] });

  expect(sites).toEqual(['shop.test is down']);
});
