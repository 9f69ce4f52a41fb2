import { describe, expect, it } from 'vitest';
import type { TransportRequest } from '../../client/transport';
import type { ServiceOptions, TestSwarm } from '../../diagnosis/testing/swarm';
import { intercepted, testSwarm } from '../../diagnosis/testing/swarm';
import { english } from '../../formats/message';
import { nodeTimers as host } from '../../simulation/engine/listeners/host-timers';
import '../../imitations/guests/install';
import { idleAcceptances } from '../judge/acceptance';
import { reportOfSwarm } from '../report/of-swarm';
import { doctorText } from '../report/testing/drawn';
import { gate } from '../report/testing/plans';
import { reportText } from '../report/text';
import { judgeSwarm } from './judged';
import { waitForStack } from './wait';

const Labels = { 'com.docker.stack.namespace': 'shop' };
const cache = { container: { Image: 'redis:7' } };
const forever = (line: string) => `while :; do echo '${line}'; sleep 5; done`;
const worker = (script: string): ServiceOptions => ({ script, container: { Env: ['REDIS_URL=redis://cache:6379'] } });
const published = { EndpointSpec: { Ports: [{ TargetPort: 80, PublishedPort: 80 }] } };
const refused = 'connect ECONNREFUSED cache:6379';

interface Limits {
  readonly timeout?: number;
  /** Returns a site's status at a second of the wait. */
  readonly site?: (second: number) => number;
  /** Runs before the wait, once the services exist. */
  readonly prepare?: (swarm: TestSwarm) => Promise<unknown>;
  readonly forbids?: (request: TransportRequest) => boolean;
}

/** Starts the stack `shop`, and waits for it on the swarm's clock. */
async function wait(
  services: Readonly<Record<string, ServiceOptions>>,
  { timeout = 300_000, forbids, site, prepare }: Limits = {},
) {
  const swarm = await testSwarm({ nodes: 1 });
  await swarm.network('net');
  for (const [name, options] of Object.entries(services))
    await swarm.create(name, { network: 'net', Labels, ...options });
  await prepare?.(swarm);

  let now = 0;
  const answers: number[] = [];
  const sleep = (milliseconds: number) => {
    now += milliseconds;
    if (site) answers.push(site(now / 1_000));
    return swarm.pass(milliseconds / 1_000);
  };
  const client = intercepted(swarm.client, (request) => {
    if (forbids?.(request)) throw new Error('forbidden');
  });

  const crashes: string[] = [];
  let examinations = 0;
  let isAsking = site !== undefined;
  const report = await waitForStack(client, 'shop', {
    timeout,
    clock: { now: () => now, sleep },
    crash: ({ evidence }) => crashes.push(`${now < 10_000 ? 'early' : 'late'} ${evidence.map(english)}`),
    progress: (look) => {
      if (!('text' in look && look.text.startsWith('Examining'))) return;

      examinations++;
      expect(isAsking, 'no request is open during the examination').toBe(false);
    },
    host,
    ...(site && {
      minUptime: 5_000,
      siteWatch: {
        sites: [{ name: 'http://shop.test/', answers }],
        stop: async () => {
          isAsking = false;
        },
        resume: () => {
          isAsking = true;
        },
      },
    }),
  });
  return { report, text: doctorText(report), crashes, examinations, took: now };
}

describe('a wait whose tasks are steady', () => {
  it('reports harm as an error, unless it is accepted', async () => {
    const { report, text, examinations } = await wait({ cache, worker: worker(forever('WRONGPASS invalid password')) });
    const gated = (...accept: string[]) => judgeSwarm(report, gate('harm', ...accept), 'shop');

    expect(examinations).toBe(1);
    expect(text).toMatch(/^The tasks of shop are steady .* doesn't work as it should.*error: worker/s);
    expect(reportText(reportOfSwarm(judgeSwarm(report, gate('failure'))))).toMatch(/warning: worker.*exit status 0/s);
    expect(reportText(reportOfSwarm(gated()))).toMatch(/^error: worker/m);
    expect(reportText(reportOfSwarm(gated()))).not.toContain('exit status 0');
    expect(gated('login-refused:worker')).toMatchObject({ status: 0, findings: [{ outcome: 'accepted' }] });

    const { status, judgements } = gated('broken-connection:cache');
    expect([status, idleAcceptances(judgements, ['broken-connection:cache'])]).toEqual([
      1,
      ['broken-connection:cache'],
    ]);
  });

  it.each([
    [`for i in $(seq 9); do echo ${refused}; sleep 5; done; sleep 1d`, /^The stack shop is well/],
    [forever(refused), /cache refuses its connections/],
  ])("goes on while a client waits for a server's start: %s", async (script, text) => {
    expect((await wait({ cache, worker: worker(script) })).text).toMatch(text);
  });

  it("doesn't wait for a server's start beyond its timeout", async () => {
    const { text, took } = await wait({ cache, worker: worker(forever(refused)) }, { timeout: 40_000 });
    expect(took).toBeLessThan(40_000);
    expect(text).toContain('cache may still be starting');
  });

  it('doesn\'t say "well" if the rest of the swarm can\'t be read', async () => {
    const { text } = await wait({ cache }, { forbids: ({ path }) => path.includes('/networks') });
    expect(text).toMatch(/^The tasks of shop are steady .* but the rest couldn't be examined/);
  });
});

describe('a wait that meets a crash', () => {
  const crashing = worker('echo FATAL: no table; exit 1');

  it('passes it on once, long before its grace period ends, and names the stack’s other faults', async () => {
    const { crashes, text } = await wait({
      cache,
      worker: crashing,
      other: { script: 'sleep 1d', container: { Env: ['URL=http://cache:81'] } },
    });
    expect(crashes).toEqual(['early Log: FATAL: no table']);
    expect(text).toMatch(/error: worker keeps crashing.*error: other → cache:81/s);
    expect(text.match(/keeps crashing/g)).toHaveLength(1);
  });

  it('leaves it to the report if that follows at once', async () => {
    const once = { ...crashing, task: { RestartPolicy: { Condition: 'none' } } } as const;
    expect(await wait({ worker: once })).toMatchObject({
      crashes: [],
      text: expect.stringContaining('FATAL: no table'),
    });
  });
});

describe('a wait that asks a site', () => {
  it.each<[string, (second: number) => number, RegExp]>([
    ['passes a login page', () => 401, /is well after 2\ds\.\n\n.*wasn't checked.*\d+ × 401/s],
    [
      'outlasts a slow start',
      (second) => (second <= 40 ? 502 : 200),
      /is well after 52s.*12 of 12 .* now, and 0 of 40 .* before(?!.*wasn't checked)/s,
    ],
    [
      'sees a route that the proxy drops late',
      (second) => (second < 15 ? 200 : 404),
      /doesn't work.*error: .*with 404/s,
    ],
    [
      'fails if failures come in turns',
      (second) => (second % 10 < 5 ? 502 : 200),
      /site-failed.*\d+ of \d+ requests have failed/s,
    ],
    ['fails a lasting 400', () => 400, /^http:\/\/shop.test\/ is down.*0 of \d+ .*error: .*with 400/s],
    [
      'fails a 403 that nobody got before',
      (second) => (second < 8 ? 200 : 403),
      /is down.* now, and 7 of 7 .*with 403/s,
    ],
    ['fails if one of two replicas does', (second) => (second % 2 ? 500 : 200), /after 1m.*site-failed(?!.*status 0)/s],
  ])('%s', async (_, site, text) => {
    expect((await wait({ cache }, { site })).text).toMatch(text);
  });

  it('offers the rollback of the service behind it, which has just changed', async () => {
    const app = { Labels, ...published };
    const prepare = async (swarm: TestSwarm) => {
      await swarm.pass(300);
      await swarm.update('app', { ...app, container: { Image: 'nginx:1.27' } });
    };

    expect((await wait({ app }, { site: () => 500, prepare })).text).toContain('docker service rollback app');
    expect((await wait({ app }, { site: () => 500 })).text).not.toContain('rollback');
  });

  it('judges the answers so far at its timeout', async () => {
    const text = async (site: Limits['site']) => (await wait({ cache }, { site, timeout: 15_000 })).text;

    expect(await text(() => 503)).toContain('site-failed');
    expect(await text((second) => (second === 15 ? 503 : 200))).toContain('is well');
    expect(await text((second) => (second < 14 ? 503 : 200))).toContain('is well');
  });

  it.each([
    [[], true],
    [['--accesslog=true'], false],
  ])('advises an access log only if the proxy has none: %j', async (flags, advises) => {
    const Mounts = [{ Type: 'bind', Source: '/var/run/docker.sock', Target: '/var/run/docker.sock' } as const];
    const Args = ['--providers.swarm.exposedbydefault=false', '--entrypoints.web.address=:80', ...flags];
    const route = { 'traefik.enable': 'true', 'traefik.http.services.app.loadbalancer.server.port': '80' };
    const { text } = await wait({
      proxy: { ...published, container: { Image: 'traefik:v3.6.12', Args, Mounts } },
      app: { Labels: { ...Labels, ...route, 'traefik.http.routers.app.rule': 'Host(`shop.test`)' } },
    });

    expect(text).toContain('No request was seen');
    expect(text.includes('turn on the access log of proxy')).toBe(advises);
  });

  it('says that no request was seen if it has no site', async () => {
    expect((await wait({ cache })).text).toMatch(/is well .*\n {2}No request was seen/);
  });
});

describe('a wait that meets an error in a log', () => {
  const noColumn = forever('ERROR no column total');
  const updated = (before: string, after: string) =>
    wait(
      { app: { script: before } },
      {
        prepare: async (swarm) => {
          await swarm.pass(300);
          await swarm.update('app', { network: 'net', Labels, script: `: new; ${after}` });
        },
      },
    );

  it.each([
    ['only notes it while the site answers', 200, /^The stack shop is well.*Notes.*api\.example\.com/s],
    ['counts it as harm if only a login page answers', 401, /doesn't work as it should.*\[new-error\]/s],
  ])('about a host outside the swarm %s', async (_, status, text) => {
    const app = { ...published, script: forever('ERROR getaddrinfo ENOTFOUND api.example.com') };
    const prepare = (swarm: TestSwarm) => swarm.pass(90);

    expect((await wait({ app }, { site: () => status, prepare })).text).toMatch(text);
  });

  it('counts it as harm if it began with the deployment', async () => {
    expect((await updated('sleep 1d', noColumn)).text).toMatch(
      /doesn't work as it should.*no column total \(harm\) \[new-error\]/s,
    );
  });

  it('counts it also if the task before logged it only at its start', async () => {
    expect((await updated('echo ERROR no column total; seq 300; sleep 1d', noColumn)).text).toContain('[new-error]');
  });

  it.each([0.2, 0.005])('counts it also if it comes every %d seconds, and offers the rollback', async (pause) => {
    const { text } = await updated('sleep 1d', `while :; do echo ERROR no column; echo at x; sleep ${pause}; done`);
    expect(text).toMatch(/no column \(harm\) \[new-error\].*docker service rollback app/s);
  });

  it('prints it if the time is up before it has outlasted a start', async () => {
    const { text } = await wait({ app: { script: noColumn } }, { timeout: 40_000 });
    expect(text).toMatch(/is well.*Not checked.*app has logged a new error .*: ERROR no column total/s);
  });

  it.each([
    ['the task before logged it too', noColumn, noColumn],
    [
      'the task before logged it every few minutes',
      'sleep 100; echo ERROR no column total; seq 300; sleep 1d',
      noColumn,
    ],
    ['it ends with the start', 'sleep 1d', 'for i in $(seq 9); do echo ERROR no table; sleep 5; done; sleep 1d'],
  ])('passes if %s', async (_, before, after) => {
    expect((await updated(before, after)).text).toMatch(/^The stack shop is well/);
  });
});

it.each<[string, ServiceOptions, boolean]>([
  [
    'at once if its site is down',
    { Labels: { ...Labels, 'traefik.http.routers.app.rule': 'Host(`shop.test`)' } },
    true,
  ],
  ['at once if its published port is down', published, true],
  ['after the grace period if it has no visitors', {}, false],
  [
    'after the grace period if another replica serves its visitors',
    { ...published, replicas: 2, UpdateConfig: { Parallelism: 1, Delay: 3e9 } },
    false,
  ],
])('a paused update ends the wait %s', async (_, options, isQuick) => {
  const app = { network: 'net', Labels, ...options };
  const prepare = async (swarm: TestSwarm) => {
    await swarm.pass(60);
    await swarm.update('app', { ...app, script: 'exit 1' });
    await swarm.update('cache', { network: 'net', Labels, script: 'sleep 2d' });
  };
  const { text, took } = await wait({ app: { ...app, script: 'sleep 1d' }, cache }, { prepare });

  expect(text).toContain('[update-paused]');
  expect(took).toBeLessThan(40_000);
  expect(text.includes("didn't recover within")).toBe(!isQuick);
});

it.each([
  ['net', /^The stack shop is well/],
  ['inner', /doesn't work.*sender → cache:6379.*share no network/s],
])("a wait sees another stack's client of a server on the network %s", async (network, text) => {
  const prepare = async (swarm: TestSwarm) => {
    await swarm.network('inner');
    await swarm.create('sender', {
      ...worker('sleep 1d'),
      network: 'net',
      Labels: { 'com.docker.stack.namespace': 'mail' },
    });
    await swarm.update('cache', { ...cache, network, Labels });
  };
  expect((await wait({ cache }, { prepare })).text).toMatch(text);
});

it.each([
  [1, /^The stack shop is well/],
  [2, /doesn't work.*share cache.*\[split-data\]/s],
])('a wait judges a queue with %i replicas that two services share', async (replicas, text) => {
  const services = { cache: { ...cache, replicas }, one: worker('sleep 1d'), other: worker('sleep 1d') };
  expect((await wait(services)).text).toMatch(text);
});

describe('a wait for a health check', () => {
  const checked = (test: string): ServiceOptions => ({
    script: 'sleep 1d',
    container: { Healthcheck: { Test: ['CMD-SHELL', test], Interval: 10e9, StartPeriod: 200e9 } },
  });

  it("ends at once if the check's program is missing", async () => {
    const { text, took } = await wait({ app: checked('curl -f http://127.0.0.1 || exit 1') });
    expect(text).toMatch(/has failed.*can't run, because its container has no curl/s);
    expect(took).toBeLessThan(30_000);
  });

  it.each([true, false])("suspects the program only if the check's output can't be read (%s)", async (isHidden) => {
    const Healthcheck = { Test: ['CMD', 'wget', '-q', 'http://127.0.0.1'], Interval: 1e9 };
    const forbids = ({ path }: TransportRequest) => isHidden && path.startsWith('/containers/');
    const { text } = await wait({ app: { script: 'sleep 1d', container: { Healthcheck } } }, { forbids });

    expect(text).toContain('[unhealthy]');
    expect(text.includes('Many images lack wget')).toBe(isHidden);
  });

  it.each(['wget -q http://127.0.0.1', 'curl -f http://127.0.0.1 || test -e /ready'])(
    'goes on for: %s',
    async (test) => {
      expect((await wait({ app: checked(test) }, { timeout: 40_000 })).text).toContain('the time is up');
    },
  );
});
