import { describe, expect, it } from 'vitest';
import { Random } from '../../../simulation/runtime/random';
import { findFailingPages, maskPath } from './pages';
import type { TimedRequest } from './route-requests';
import { judge } from './testing/judge';
import type { Visit } from './testing/traffic';
import { haproxy, judgeTraffic, nginx, route, traefik, upstream } from './testing/traffic';

/** Every fifth request is for a page, whose status changed 100 seconds ago. The others work. */
const among =
  (request: (age: number) => string, before: number, now: number) =>
  (age: number): Visit =>
    age % 5 === 3 ? [request(age), age > 100 ? before : now] : [age % 2 ? '/' : `/assets/${age}.js`, 200];

const checkout = () => '/checkout?user=anna';
const order = (age: number) => `/api/orders/${7_000 + age}`;
const afterChange = { age: 101 };

describe.each([
  ['Traefik', { format: traefik, routes: [route] }],
  ['nginx', { format: nginx, routes: [upstream] }],
  ['HAProxy', { format: haproxy, routes: [upstream] }],
])('behind %s, a page that worked', (_, proxy) => {
  it.each([500, 404])('is named if it now gets %i', async (status) => {
    const { sites, text } = await judgeTraffic(among(checkout, 200, status), proxy);

    expect(sites).toEqual(['shop.test/checkout']);
    expect(text).toContain(`its last 20 requests for /checkout failed: 20 × ${status}.`);
    expect(text).toContain('Good answers from shop.test: 78 of 98');
    expect(text).not.toContain('anna');
  });
});

it.each<[string, (age: number) => Visit, string[], { age: number }?]>([
  ['records that all get 500', among(order, 200, 500), ['/api/orders/*']],
  ['records that get 404 since a change', among(order, 200, 404), ['/api/orders/*'], afterChange],
  ['a page that is closed since a change', among(checkout, 200, 403), ['/checkout'], afterChange],
  ['a folder whose pages are each asked once', among((age) => `/wiki/${spell(age)}`, 200, 500), ['/wiki/*']],
  ['a page that has failed since before the log', among(checkout, 500, 500), ['/checkout']],
  ["one user's page", among(() => '/users/anna', 200, 500), ['/users/*']],
  [
    'a form whose page still shows',
    (age) => (age % 5 === 3 ? ['POST /cart', age > 100 ? 302 : 500] : ['/cart', 200]),
    ['/cart'],
  ],
  ["a scanner's guesses", among((age) => (age > 100 ? '/api/stock' : `/api/${spell(age)}`), 200, 404), [], afterChange],
  ['guessed IDs', among(order, 200, 404), []],
  ['one deleted record', among(() => '/orders/17', 200, 404), [], afterChange],
  ['a visitor who has lost a right', among(checkout, 200, 403), []],
  ['a session that has expired', among(checkout, 200, 401), [], afterChange],
  ['a page that never existed', among(checkout, 404, 404), []],
  ['a page that has recovered', among(checkout, 500, 200), []],
  ['odd addresses that always get 500', among((age) => `/%ff${age}`, 500, 500), []],
  ["the last release's scripts", among((age) => `/assets/a${age % 3}.js`, 200, 404), [], afterChange],
])('among good answers, the failing pages of %s', async (_, visitAt, pages, traffic) => {
  const { sites, results, text } = await judgeTraffic(visitAt, traffic);

  expect(sites).toEqual(pages.map((page) => `shop.test${page}`));
  expect(results).toEqual([pages.length > 0 ? 'fails' : 'works']);
  expect(text).not.toMatch(/anna|7\d\d\d/);
});

const spell = (number: number): string => String(number).replace(/\d/g, (digit) => 'abcdefghij'.charAt(Number(digit)));

it("visitors who reload a failing page don't make the site down, unless nothing else has worked since", async () => {
  const reloading = (age: number): Visit => (age <= 6 ? ['/checkout', 500] : among(checkout, 200, 500)(age));
  const down = (age: number): Visit => (age <= 100 ? ['/checkout', 500] : among(checkout, 200, 200)(age));

  expect((await judgeTraffic(reloading)).sites).toEqual(['shop.test/checkout']);
  expect((await judgeTraffic(down)).sites).toEqual(['shop.test is down']);
});

it("a page isn't sure to fail if it may have recovered in the gap of a busy log", () => {
  const requests = Array.from({ length: 40 }, (_, at) => ({
    path: '/cart',
    status: at < 20 ? 200 : 500,
    time: at * 1_000,
  }));
  const findPages = (wholeFrom: number) =>
    findFailingPages(requests as TimedRequest[], { since: 0, wholeFrom, now: 90_000 });

  expect([...findPages(30_000), ...findPages(60_000)]).toMatchObject([{ isSure: true }, { isSure: false }]);
});

it.each([
  [200, 0],
  [500, 1],
])(
  'a page that failed before the gap of a busy log is named only if it fails after it too (%i)',
  async (status, count) => {
    const visitAt = among(checkout, 200, 500);
    const linesOf = (from: number, length: number, visit: (age: number) => Visit) =>
      Array.from({ length }, (_, at) => [from - at, traefik(visit(from - at), at)] as const);
    const latest = linesOf(20, 20, (age) => (status === 500 ? visitAt(age) : ['/', 200]));

    const { outages } = await judge([route], {
      front: { isCut: true, logs: [latest], earlier: linesOf(300, 260, visitAt) },
    });
    expect(outages.size).toBe(count);
  },
);

it('a page with too few failures since a change keeps a wait going', async () => {
  const visitAt = (age: number): Visit => (age % 5 === 4 ? ['/checkout', age > 15 ? 200 : 500] : ['/', 200]);
  const { results, isSettling, text } = await judgeTraffic(visitAt, { age: 16 });

  expect([results, isSettling]).toEqual([['not checked'], true]);
  expect(text).toContain('/checkout failed (3 × 500), but they are too few');
});

it("a failing page is mentioned even if nginx doesn't log its site", async () => {
  const blog = { ...upstream, host: 'web', routeID: 'blog', url: 'http://blog.test/' };
  const { text } = await judgeTraffic(among(checkout, 200, 500), { format: nginx, routes: [upstream, blog] });
  expect(text).toContain("/checkout failed (20 × 500), but the access log of front doesn't show their route");
});

it('in random traffic, the one page that breaks is named, and no other', async () => {
  const pages = ['/', '/about', '/cart', '/api/stock', '/api/price', '/health'];

  for (let seed = 0; seed < 30; seed++) {
    const random = new Random(seed);
    const broken = seed % 2 ? random.pick(pages.slice(1)) : undefined;
    const status = random.pick([404, 500, 502]);

    const { sites } = await judgeTraffic((age) => {
      if (random.fraction() < 0.1) return [`${random.pick(['', '/api'])}/${spell(age)}.php`, 404];
      if (random.fraction() < 0.1) return [`/orders/${age}`, random.pick([200, 200, 404])];

      const page = random.pick(pages);
      return [page, page === broken && age <= 150 ? status : random.fraction() < 0.02 ? 500 : 200];
    });
    expect(sites, `seed ${seed}`).toEqual(broken ? [`shop.test${broken}`] : []);
  }
});

it.each([
  ['/api/v2/getOrders/', '/api/v2/getOrders/'],
  ['/shop/check-out.php', '/shop/check-out.php'],
  ['/orders/17/items/9f8a7b6c-5d4e', '/orders/*/items/*'],
  ['/reset/xKqLmNoPbRtZ', '/reset/*'],
  ['/invite/anna@example.com', '/invite/*'],
  ['/files/anna-smith.pdf', '/files/*.pdf'],
  ['\\x16\\x03', '/*'],
])('the page of %s is %s', (path, page) => {
  expect(maskPath(path)).toBe(page);
});
