import { expect, it } from 'vitest';
import { useShellLibrary } from '../../../simulation/engine/listeners/shell-library';
import type { TrialCluster } from '../../copy/trial-cluster';
import { isPartial, planFails } from '../../plan/verdict';
import { planStacks } from '../../report/testing/planned';
import { stackOptions } from './testing/swarm';

useShellLibrary();

/** Plans the stacks s0, s1 and so on, and returns the simulated seconds and events of the last trial. */
async function plan(...stacks: object[]) {
  const cost = { trials: 0, seconds: 0, events: 0 };
  const afterTrial = async (trial: TrialCluster) => {
    cost.trials++;
    cost.seconds = trial.now / 1_000;
    cost.events = trial.events;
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
const unseen = (more?: object) => script(`test -f /keys/a; ${serve}`, { volumes: ['/srv/keys:/keys'], ...more });
const checked = (test: string, interval: string) => ({ image: 'nginx:alpine', healthcheck: { test, interval } });

it.each<[string, object, number]>([
  ['keeps crashing', script('exit 3'), 45],
  ['has used up its attempts', script('exit 3', attempts), 30],
  ['never gets healthy', checked('false', '30s'), 330],
])('a trial stops waiting for a service that %s', async (_, bad, limit) => {
  const { failed, seconds } = await plan({ bad, web: checked('true', '5s') });

  expect(failed).toEqual(['s0_bad']);
  expect(seconds).toBeLessThan(limit);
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
  const busy = script('while true; do sleep 0.001; done', checked('true', '20m'));
  const { plans, failed, doubts, events } = await plan({ busy }, { bad: script('exit 3', attempts) });

  expect(events).toBeLessThan(53_000);
  expect(doubts).toMatchObject([
    { code: 'event-limit', services: ['s0_busy'], message: expect.stringContaining('52000 events') },
  ]);
  expect(failed).toEqual(['s1_bad']);
  expect(plans.map((one) => [isPartial(one), planFails(one)])).toEqual([
    [true, false],
    [false, true],
  ]);
});
