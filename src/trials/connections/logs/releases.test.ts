import { describe, expect, it } from 'vitest';
import { english } from '../../../formats/message';
import { Random } from '../../../simulation/runtime/random';
import type { Running } from './testing/judge';
import type { Format, Visit } from './testing/traffic';
import { judgeTraffic, nginx, route, traefik, upstream } from './testing/traffic';

const pages = ['/', '/cart', '/about'];
const pageAt = (age: number) => pages[age % pages.length] ?? '/';

describe('requests that find no route', () => {
  /** The proxy's own 404 has no router. */
  const format: Format = (visit, count) => traefik(visit, count).replace('"site@swarm" "-"', '"-" "-"');
  const rule = (text: string, router = 'site') => ({ [`traefik.http.routers.${router}.rule`]: text });
  const [shop, store, staging] = ['shop', 'store', 'staging'].map((name) => `Host(\`${name}.test\`)`) as [
    string,
    string,
    string,
  ];
  const changed = (before: Running['labels'], labels: Running['labels']) => ({
    updated: 61,
    labels,
    earlierLabels: before,
  });
  const judgeChange = (visitAt: (age: number) => Visit, db: Running, host = 'staging.test') =>
    judgeTraffic(visitAt, { format, db, routes: [{ ...route, url: `http://${host}/` }] });
  const allLost = (age: number): Visit => (age < 55 ? [pageAt(age), 404, true] : [pageAt(age), 200]);

  it.each([
    ['its only name', changed(rule(shop), rule(staging))],
    ['one of two names', changed(rule(`${shop} || ${store}`), rule(`${staging} || ${store}`))],
    ['its name together with its router', changed(rule(shop, 'site'), rule(staging, 'next'))],
  ])('fail a route that has lost %s, and the new name gets no credit', async (name, db) => {
    const router = name.includes('router') ? 'next' : 'site';
    const routes = [{ ...route, router, url: 'http://staging.test/' }];
    const { tried, sites, text } = await judgeTraffic(allLost, { format, db, routes });

    expect([tried[0]?.code, sites]).toEqual(['lost-host', ['shop.test is down']]);
    expect(text).not.toContain('staging');
  });

  it('fail a route whose other name still has visitors', async () => {
    const halfLost = (age: number): Visit => (age % 2 ? allLost(age) : [pageAt(age), 200]);
    const { sites } = await judgeChange(halfLost, changed(rule(`${shop} || ${store}`), rule(store)), 'store.test');
    expect(sites).toEqual(['shop.test']);
  });

  it('fail a route that has got a narrower path, or whose previous spec is overwritten', async () => {
    for (const db of [changed(rule(shop), rule(`${shop} && Path(\`/x\`)`)), changed(rule(shop), rule(shop))])
      expect((await judgeChange(allLost, db, 'shop.test')).tried).toMatchObject([
        { result: 'fails', code: 'no-route' },
      ]);
  });

  it("are a scanner's if the rule changed before the log begins", async () => {
    const visitAt = (age: number): Visit => (age % 2 ? ['/', 404, true] : [pageAt(age), 200]);
    const db = { ...changed(rule(staging), rule(shop)), updated: 9_000 };
    expect((await judgeChange(visitAt, db, 'shop.test')).results).toEqual(['works']);
  });

  it('keep a wait going while the proxy may not have noticed a task that has just started', async () => {
    const { results, isSettling } = await judgeChange(allLost, { ages: [10], updated: 12 }, 'shop.test');
    expect([results, isSettling]).toEqual([['not checked'], true]);
  });

  it('keep a wait going while they are few', async () => {
    const visitAt = (age: number): Visit => (age < 3 ? allLost(age) : [pageAt(age), 200]);
    const db = { ...changed(rule(shop), rule(staging)), updated: 5 };
    const { results, isSettling, text } = await judgeChange(visitAt, db);

    expect([results, isSettling]).toEqual([['not checked'], true]);
    expect(text).not.toContain('staging');
  });

  it("count against a change only if they are its visitors', in random traffic with a scanner", async () => {
    for (let seed = 0; seed < 40; seed++) {
      const random = new Random(seed);
      const losesVisitors = seed % 2 === 1;
      const kept = losesVisitors ? store : random.pick([shop, `${shop} || ${store} || ${staging}`]);
      const isScanning = random.pick([(age: number) => age % 9 === 0, (age: number) => age < 40 && age % 2 === 0]);

      const visitAt = (age: number): Visit => {
        if (isScanning(age)) return [age % 9 === 0 && isScanning(270) ? '/' : `/old${age}.php`, 404, true];
        return losesVisitors && age < 55 ? [random.pick(pages), 404, true] : [random.pick(pages), 200];
      };
      const { results } = await judgeChange(visitAt, changed(rule(`${shop} || ${store}`), rule(kept)), 'store.test');
      expect(results, `seed ${seed}`).toEqual([losesVisitors ? 'fails' : 'works']);
    }
  });
});

describe('while an update replaces two tasks, 25 and 3 seconds ago', () => {
  const db = { logs: [[], []], ages: [25, 3], updated: 30 };
  /** Traefik asks the two slots in turn. An old task has an address that no running task has. */
  const slotAt = (age: number) => Math.floor(age / 4) % 2;
  const isNew = (age: number) => age < (db.ages[slotAt(age)] ?? 0);
  const format: Format = (visit, count) =>
    traefik(visit, count).replace('10.0.0.5', `10.0.${isNew(300 - count) ? 1 : 9}.${slotAt(300 - count) + 1}`);
  const checkout =
    (ofNew: number, ofOld: number) =>
    (age: number): Visit =>
      age % 4 === 3 && age > 3 ? ['/checkout', isNew(age) ? ofNew : ofOld] : ['/', 200];

  it.each([
    ['the new tasks', checkout(500, 200), 'not checked'],
    ['the old tasks', checkout(200, 500), 'works'],
    ['tasks that were out of reach', checkout(502, 200), 'works'],
  ])('the errors of a page count only if they are the answers of new tasks: %s', async (_, visitAt, result) => {
    const { results, isSettling } = await judgeTraffic(visitAt, { format, db });
    expect([results, isSettling]).toEqual([[result], result !== 'works']);
  });

  it('the same holds in a log that names no task', async () => {
    const { text } = await judgeTraffic(checkout(500, 200), { format: nginx, routes: [upstream], db });
    expect(text).toContain('/checkout failed (2 × 500), but they are too few');
  });

  it("the share of good answers is the new tasks' own, with the requests that the update has lost", async () => {
    const { text } = await judgeTraffic((age) => ['/', age === 28 ? 502 : 200], { format, db });
    expect(text).toMatch(/: 12 of 13 \(1 × 502, 12 × 200\) now, and 270 of 270 /);
  });

  it.each([
    [4, true],
    [40, false],
  ])('a wait names a page that comes every %i seconds, if no new task has answered it', async (gap, isAwaited) => {
    const visitAt = (age: number): Visit => [age % gap === 0 && !isNew(age) ? '/checkout' : '/', 200];
    const { unread, isSettling } = await judgeTraffic(visitAt, { format, db, isWait: true });

    expect(unread.filter(({ isNews }) => isNews).map(english)).toEqual([
      expect.stringMatching(/in use.*: \/checkout\.$/),
    ]);
    expect(isSettling).toBe(isAwaited);
  });
});

it.each([
  [[50, 30, 10], ['shop.test/checkout']],
  [[58, 50, 42], []],
  [[30, 10], []],
])('a rare page that new tasks have failed at the ages %j fails: %j', async (ages, sites) => {
  const visitAt = (age: number): Visit =>
    ages.includes(age) ? ['/checkout', 500] : [age > 70 && age % 10 === 0 ? '/checkout' : '/', 200];
  expect((await judgeTraffic(visitAt, { age: 60, db: { updated: 65 } })).sites).toEqual(sites);
});
