import * as fc from 'fast-check';
import { afterEach, expect, it, vi } from 'vitest';
import { useShellLibrary } from '../../../simulation/engine/listeners/shell-library';
import { loadStack } from '../../../stack/compose/load';
import type { TrialCluster } from '../../copy/trial-cluster';
import { containerBudget } from '../../copy/work-limit';
import { isPartial, planFails } from '../../plan/verdict';
import { planStacks } from '../../report/testing/planned';
import { eventBudget } from './end';
import { stackOptions } from './testing/swarm';

useShellLibrary();
afterEach(() => vi.restoreAllMocks());

/** Plans the stacks s0, s1 and so on, and returns the simulated seconds and events of the last trial. */
async function plan(...stacks: object[]) {
  const cost = { trials: 0, seconds: 0, events: 0 };
  const afterTrial = async (trial: TrialCluster) => {
    cost.trials++;
    cost.seconds = trial.now / 1_000;
    cost.events = trial.work.total;
  };

  const plans = await planStacks(stacks.map((services, at) => ({ ...stackOptions(services, `s${at}`), afterTrial })));
  const failed = plans.flatMap(({ failures = [] }) => failures.map(({ service }) => service));
  const doubts = plans.flatMap(({ notChecked = [] }) => notChecked.filter(({ kind }) => kind === 'specific'));
  return { ...cost, plans, failed, doubts };
}

const script = (text: string, more: object = {}) => ({ image: 'nginx:alpine', command: ['sh', '-ec', text], ...more });
const serve = 'exec nginx -g "daemon off;"';
const clientOf = (host: string, more?: object) => script(`sleep 2; wget -qO- http://${host}; ${serve}`, more);
const attempts = { deploy: { restart_policy: { max_attempts: 2 } } };
const manyAttempts = { deploy: { restart_policy: { max_attempts: 30 } } };
const unseen = (more?: object) => script(`test -f /keys/a; ${serve}`, { volumes: ['/srv/keys:/keys'], ...more });
const checked = (test: string, interval: string) => ({ image: 'nginx:alpine', healthcheck: { test, interval } });

it.each<[string, object, number]>([
  ['keeps crashing', script('exit 3'), 45],
  ['has used up its attempts', script('exit 3', attempts), 30],
  ['has more attempts than a trial follows', script('exit 3', manyAttempts), 45],
  ['never gets healthy', checked('false', '30s'), 330],
])('a trial stops waiting for a service that %s', async (_, bad, limit) => {
  const { failed, seconds } = await plan({ bad, web: checked('true', '5s') });

  expect(failed).toEqual(['s0_bad']);
  expect(seconds).toBeLessThan(limit);
});

it('a trial follows a service until it has used up a lower limit of attempts', async () => {
  const { failed, seconds } = await plan({
    bad: script('exit 3', { deploy: { restart_policy: { max_attempts: 20 } } }),
  });

  expect(failed).toEqual(['s0_bad']);
  expect(seconds).toBeGreaterThan(100);
});

it.each<[string, object]>([
  ['is slow to get healthy', { db: checked('true', '100s') }],
  ['sleeps before it listens', { db: script(`sleep 100; ${serve}`) }],
  ['loops before it listens', { db: script(`for i in $$(seq 100); do sleep 1; done; ${serve}`) }],
  ['crashes until its own server is there', { db: clientOf('disk'), disk: checked('true', '100s') }],
])('a crashing client outlasts a server that %s', async (_, servers) => {
  const { failed, doubts } = await plan({ app: clientOf('db'), ...servers });

  expect([failed, doubts]).toEqual([[], []]);
});

it('a client that asks for a name too early gets as far as its server’s node', async () => {
  const { failed } = await plan({ db: checked('true', '1s'), app: script(`wget -qO- http://db; ${serve}`) });

  expect(failed).toEqual([]);
});

it('the health checks and loops of settled services cost nothing while another service starts', async () => {
  const web = script('while true; do sleep 1; done', checked('test -n "$$HOME"', '1s'));
  const short = await plan({ web }, { slow: checked('true', '40s') });
  const long = await plan({ web }, { slow: checked('true', '240s') });

  expect(long.seconds - short.seconds).toBeGreaterThan(190);
  expect(long.events - short.events).toBeLessThan(20);
});

it('a guess restarts only the failed services, and their times begin anew', async () => {
  const { trials, failed, doubts, plans } = await plan(
    { db: unseen({ ports: ['80:80'] }), app: clientOf('db', attempts) },
    { bad: script('exit 3') },
  );

  expect(trials).toBe(1);
  expect(failed).toEqual(['s1_bad']);
  expect(doubts).toMatchObject([{ code: 'stand-in', services: ['s0_db'] }]);
  expect(plans[0]?.rollouts).toMatchObject([{ service: 's0_app' }, { service: 's0_db', tasks: { length: 1 } }]);
  expect(plans[0]?.settledAt).toBeLessThan(10_000);
});

it('a client that a guessed server refuses is a doubt too', async () => {
  const { failed, doubts } = await plan({ db: unseen(), app: clientOf('db', attempts) });

  expect(failed).toEqual([]);
  expect(doubts.map(({ services }) => services)).toEqual([['s0_db'], ['s0_app']]);
});

it('a script that exits after a passed health check fails with its own error', async () => {
  const { plans } = await plan({ app: script('sleep 3; echo no licence; exit 1', checked('true', '1s')) });

  expect(plans[0]?.failures?.[0]?.evidence).toEqual(['exits with 1: no licence']);
});

it('a trial doesn’t wait for a job that a guess keeps running', async () => {
  const { failed, seconds } = await plan({ job: unseen({ deploy: { mode: 'replicated-job' } }) });

  expect(failed).toEqual([]);
  expect(seconds).toBeLessThan(30);
});

it('a service that is undecided at the limit of events is not checked, and a failure stays', async () => {
  const busy = script('while true; do sleep 1; done', checked('true', '25m'));
  vi.spyOn(eventBudget, 'base', 'get').mockReturnValue(1_000);
  const { plans, failed, doubts, events } = await plan({ busy }, { bad: script('exit 3', attempts) });

  expect(events).toBeLessThan(3_500);
  expect(doubts).toMatchObject([
    { code: 'event-limit', services: ['s0_busy'], message: expect.stringContaining('3000 events') },
  ]);
  expect(failed).toEqual(['s1_bad']);
  expect(plans.map((one) => [isPartial(one), planFails(one)])).toEqual([
    [true, false],
    [false, true],
  ]);
});

it('a trial soon stops waiting for the services of a full subnet', async () => {
  const services = Object.fromEntries(Array.from({ length: 12 }, (_, at) => [`s${at}`, { image: 'nginx:alpine' }]));
  const networks = { default: { ipam: { config: [{ subnet: '10.9.0.0/28' }] } } };
  const options = stackOptions(services, 's');
  const loaded = loadStack({
    files: [{ name: 'stack.yml', text: JSON.stringify({ services, networks }) }],
    folder: '/',
    env: {},
  });
  let seconds = 0;
  const afterTrial = async (trial: TrialCluster) => {
    seconds = trial.now / 1_000;
  };

  const [{ failures = [] } = {}] = await planStacks([{ ...options, loaded, afterTrial }]);
  expect(failures.length).toBeGreaterThan(0);
  expect(seconds).toBeLessThan(200);
});

it('a trial reports its progress, and ends when it is cancelled', async () => {
  const abort = new AbortController();
  const steps: string[] = [];
  const onWait = (decided: number, count: number) => {
    steps.push(`${decided} of ${count}`);
    if (decided > 0) abort.abort();
  };
  const services = { quick: checked('true', '10s'), slow: checked('true', '10m') };

  await planStacks([{ ...stackOptions(services, 's'), onWait, signal: abort.signal }]);
  expect(steps).toEqual(['0 of 2', '1 of 2']);
});

const stopped = (service: string) => ({
  code: 'event-limit',
  services: [service],
  message: expect.stringContaining('almost without a pause'),
});

it.each<[string, object]>([
  ['a loop whose sleep fails', script('while true; do sleep $$PAUSE || true; done', { deploy: { replicas: 6 } })],
  ['functions that never wait', script('f() { [ $$1 = 40 ] && return; f $$(($$1+1)); f $$(($$1+1)); }; f 0')],
  ['a loop in awk', script("awk 'BEGIN { while (1) i++ }'")],
  ['a loop in Node', { image: 'node:22', command: ['node', '-e', 'for (;;);'] }],
  ['a health check', checked('while true; do true; done', '1s')],
])('a trial stops %s, and still judges the other services', async (_, busy) => {
  vi.spyOn(containerBudget, 'reserve', 'get').mockReturnValue(500);
  const { failed, doubts } = await plan({ busy, bad: script('exit 3', attempts), slow: checked('true', '60s') });

  expect(doubts.filter(({ code }) => code === 'event-limit')).toMatchObject([stopped('s0_busy')]);
  expect(failed).toEqual(['s0_bad']);
});

it('a client of a stopped service is not checked', async () => {
  const db = script(`while true; do true; done; ${serve}`);
  const { failed, doubts, plans } = await plan({ db, app: clientOf('db', attempts) });

  expect(failed).toEqual([]);
  expect(doubts).toMatchObject([stopped('s0_db'), { code: 'event-limit', services: ['s0_app'] }]);
  expect(plans.some((one) => planFails(one))).toBe(false);
});

it('a script that polls ten times a second outlasts a slow server', async () => {
  const app = script('until nc -z db 80; do sleep 0.1; done; exit 3', {
    deploy: { mode: 'replicated-job', ...attempts.deploy },
  });
  const { failed, doubts } = await plan({ app, db: checked('true', '40s') });

  expect([failed, doubts.filter(({ code }) => code === 'event-limit')]).toEqual([['s0_app'], []]);
});

it.each([
  ['passes if it only misses a file of an unknown program', "import os; os.remove('/tmp/beat')", []],
  ['fails for another reason', 'raise SystemExit(1)', ['health-check']],
])('a health check in Python %s', async (_, code, codes) => {
  const healthcheck = { test: ['CMD', 'python3', '-c', code], interval: '10s', retries: 1 };
  const { doubts } = await plan({
    app: { image: 'acme/app', healthcheck, deploy: { restart_policy: { condition: 'none' } } },
  });

  expect(doubts.filter(({ message }) => message.includes('doesn’t pass')).map(({ code }) => code)).toEqual(codes);
});

it('the counted work of stacks with loops, restarts and waits stays within the budget', async () => {
  const body = fc.constantFrom('true', 'date | wc -c', 'echo x >> /tmp/a; cat /tmp/a', 'nc -z s0 80 || true');
  const pause = fc.constantFrom('true', 'sleep 0.01', 'sleep 5');
  const end = fc.constantFrom('exit 1', serve);
  const text = fc.oneof(
    fc.tuple(body, pause).map(([one, wait]) => `while true; do ${one}; ${wait}; done`),
    fc.tuple(body, pause, end).map(([one, wait, last]) => `for i in $$(seq 20); do ${one}; ${wait}; done; ${last}`),
    fc.tuple(pause, end).map(([wait, last]) => `until nc -z s0 80; do ${wait}; done; ${last}`),
  );
  const service = fc.record({ text, replicas: fc.integer({ min: 1, max: 3 }) });

  // A small budget makes the test quick, and gets spent.
  vi.spyOn(eventBudget, 'base', 'get').mockReturnValue(1_000);
  vi.spyOn(containerBudget, 'reserve', 'get').mockReturnValue(500);

  const property = fc.property(fc.array(service, { minLength: 2, maxLength: 3 }), async (services) => {
    const entries = services.map(({ text, replicas }, at) => [`s${at}`, script(text, { deploy: { replicas } })]);
    const { events } = await plan(Object.fromEntries(entries));

    const tasks = services.reduce((sum, { replicas }) => sum + replicas, 0);
    const budget = eventBudget.base + eventBudget.perTask * tasks + containerBudget.reserve * services.length;
    // The last event ends, and the connections are tried afterwards.
    expect(events).toBeLessThan(1.1 * budget);
  });
  await fc.assert(property, { numRuns: 6 });
});
