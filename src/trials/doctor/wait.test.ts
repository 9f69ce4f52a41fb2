import { describe, expect, it } from 'vitest';
import type { EngineClient } from '../../client/engine-client';
import { EngineApiError } from '../../client/transport';
import type { ServiceOptions, TestSwarm } from '../../diagnosis/testing/swarm';
import { intercepted, testSwarm } from '../../diagnosis/testing/swarm';
import type { Message } from '../../formats/message';
import { english } from '../../formats/message';
import { NoAnswer } from '../../observation/requests';
import { doctorText } from '../report/testing/drawn';
import { waitForStack } from './wait';

const Labels = { 'com.docker.stack.namespace': 'shop' };
const crash = { script: 'echo FATAL: no table; exit 1' };
const none = { RestartPolicy: { Condition: 'none' } } as const;

/** Waits for the stack `shop` on the swarm's simulated clock. Calls `each` before every second. */
async function wait(
  swarm: TestSwarm,
  client: EngineClient = swarm.client,
  each?: (second: number) => unknown,
  gracePeriod?: number,
) {
  let seconds = 0;
  const hints: string[] = [];
  const hint = (text: Message) => hints.push(`${seconds}s ${english(text)}`);
  const sleep = async () => {
    await each?.(seconds++);
    if (!each) seconds++;
    await swarm.pass(1);
  };
  const report = await waitForStack(client, 'shop', {
    timeout: 120_000,
    gracePeriod,
    clock: { now: () => seconds * 1_000, sleep },
    hint,
  });
  return {
    text: [...hints, doctorText(report)].join('\n'),
    fails: report.problems.some(({ level }) => level === 'failure'),
    seconds,
  };
}

describe("waiting for a stack's deployment", () => {
  it.each<[string, ServiceOptions, boolean, RegExp, number]>([
    ['a server', { replicas: 2 }, false, /is well after 3\ds.*based on tasks that ran for 30s without a crash/s, 40],
    ['a job', { script: 'sleep 30', Mode: { ReplicatedJob: {} } }, false, /is well after 3\ds/, 40],
    [
      'a one-shot service',
      { script: 'sleep 30', task: none },
      false,
      /^\ds Swarmscope assumes that app runs once.*swarmscope.one-shot=false.\nThe stack shop is well after 3\ds/,
      40,
    ],
    [
      'a one-shot service that fails late',
      { script: `sleep 30; ${crash.script}`, task: none },
      true,
      /Log: FATAL: no table/,
      40,
    ],
    ['a crash loop', crash, true, /has failed.*crash-loop.*Log: FATAL: no table.*raise --grace-period/s, 30],
    ['a task without a node', { on: 'gone' }, true, /no node meets the constraint node.hostname==gone/, 15],
    [
      'a job that takes too long',
      { script: 'sleep 999', Mode: { ReplicatedJob: {} } },
      true,
      /time is up.*app isn't ready yet/s,
      120,
    ],
  ])('waitForStack reports the outcome of %s in time', async (_, wishes, fails, pattern, most) => {
    const swarm = await testSwarm();
    await swarm.create('foreign', crash);
    await swarm.create('app', { Labels, ...wishes });
    expect(await wait(swarm)).toEqual({
      fails,
      text: expect.stringMatching(pattern),
      seconds: expect.toSatisfy((seconds: number) => seconds <= most),
    });
  });

  it.each([
    ['rollback', /error: The swarm is rolling back.*Log: FATAL: no table/s],
    ['pause', /error: The update of app is paused.*Log: FATAL: no table/s],
  ] as const)(
    'waitForStack fails and shows the log when an update fails with the failure action %s',
    async (FailureAction, pattern) => {
      const swarm = await testSwarm();
      await swarm.create('app', { Labels, replicas: 2 });
      await swarm.pass(30);
      await swarm.update('app', { Labels, replicas: 2, ...crash, UpdateConfig: { Parallelism: 1, FailureAction } });
      expect(await wait(swarm)).toMatchObject({ fails: true, text: expect.stringMatching(pattern) });
    },
  );

  it("waitForStack names the health check that caused a rollback, and not the log's last line", async () => {
    const swarm = await testSwarm();
    const checking = (test: string) => ({
      Labels,
      container: { Healthcheck: { Test: ['CMD-SHELL', test], Interval: 2e9, Retries: 2 } },
      UpdateConfig: { Parallelism: 1, FailureAction: 'rollback' } as const,
    });
    await swarm.create('app', checking('true'));
    expect((await wait(swarm)).text).toMatch(/based on health checks that passed \(app\)\.\n$/);
    await swarm.update('app', checking('test -e /ready'));
    const { text } = await wait(swarm);
    expect(text).toMatch(
      /error: .*\[rolled-back\]\n {2}The health check.*Health check: test -e \/ready.*fix: Correct the health check/s,
    );
    expect(text).not.toContain('Log:');
  });

  it('waitForStack advises resuming an update that a single crash has paused', async () => {
    const swarm = await testSwarm();
    const app = { Labels, replicas: 2, network: 'back', UpdateConfig: { Parallelism: 1, Delay: 20e9 } };
    await swarm.network('back');
    await swarm.create('app', { ...app, script: 'sleep 9999' });
    await swarm.pass(30);
    await swarm.update('app', { ...app, script: 'wget -q -O /dev/null http://db && sleep 9999' });
    let hasDatabase = false;
    const { text } = await wait(swarm, swarm.client, async () => {
      if (hasDatabase || (await swarm.client.services.inspect('app')).UpdateStatus?.State !== 'paused') return;
      hasDatabase = true;
      await swarm.create('db', { Labels, network: 'back' });
    });
    expect(text).toMatch(/error: The update of app is paused.*Log: .*db.*\n {4}docker service update app\n/s);
    expect(text).not.toMatch(/roll ?back/i);
  });

  it('waitForStack passes a redeployed one-shot service, although the swarm pauses its update', async () => {
    const swarm = await testSwarm();
    await swarm.create('app', { Labels, script: 'echo 1', task: none });
    await swarm.pass(30);
    await swarm.update('app', { Labels, script: 'sleep 1', task: none });
    expect(await wait(swarm)).toMatchObject({ fails: false });
    expect((await swarm.client.services.inspect('app')).UpdateStatus?.State).toBe('paused');
  });

  it('waitForStack tolerates a service that crashes until its database is ready', async () => {
    const swarm = await testSwarm();
    await swarm.network('back');
    const Healthcheck = { Test: ['CMD', 'true'], Interval: 60e9 };
    await swarm.create('db', { Labels, network: 'back', container: { Healthcheck } });
    await swarm.create('app', { Labels, network: 'back', script: 'wget -q -O /dev/null http://db && sleep 9999' });
    expect(await wait(swarm)).toMatchObject({
      fails: false,
      seconds: expect.toSatisfy((seconds: number) => seconds > 60),
    });
  });

  it.each([
    [600, true],
    [0, false],
  ])("beside another stack's task that is %i seconds old, a crash ends the wait soon: %s", async (age, isSoon) => {
    const swarm = await testSwarm({ nodes: 1 });
    await swarm.network('edge');
    await swarm.create('proxy', { network: 'edge' });
    await swarm.pass(age);
    await swarm.create('app', { Labels, network: 'edge', ...crash });

    const { fails, seconds } = await wait(swarm);
    expect([fails, seconds < 40]).toEqual([true, isSoon]);
  });

  it('waitForStack survives a lost connection, and sends at most four requests per poll for eight services', async () => {
    const swarm = await testSwarm();
    for (const name of 'abcdefgh') await swarm.create(name, { Labels });
    let [isLost, requests] = [false, 0];
    const client = intercepted(swarm.client, ({ method, path }) => {
      expect(method).toMatch(/GET|HEAD/);
      if (!path.includes('_ping')) requests++;
      return isLost && Promise.reject(new Error('socket hang up'));
    });
    const { fails, seconds } = await wait(swarm, client, (second) => {
      isLost = second < 40;
    });
    expect([fails, seconds]).toEqual([false, 41]);
    expect(requests).toBeLessThanOrEqual(4 * 42);
  });

  it.each([
    [new NoAnswer(5), true],
    [new EngineApiError(500, 'rpc error: code = Unknown desc = The swarm does not have a leader.'), true],
    [new EngineApiError(503, 'This node is not a swarm manager.'), false],
    [new Error('connect ENOENT /run/leader.sock'), false],
  ])('waitForStack outlasts 10 s of "%s" before its first contact: %s', async (error, outlasts) => {
    const swarm = await testSwarm();
    await swarm.create('app', { Labels });
    let isLost = true;
    const client = intercepted(swarm.client, () => isLost && Promise.reject(error));

    const end = await wait(swarm, client, (second) => {
      isLost = second < 10;
    }).catch((thrown: unknown) => thrown);
    expect(end).toMatchObject(outlasts ? { fails: false } : { message: error.message });
  });

  it("waitForStack doesn't mistake a slow image pull for a periodic task's work", async () => {
    const swarm = await testSwarm({ nodes: 1 });
    await swarm.client.lab.addFault({ kind: 'slow pulls', factor: 3 });
    await swarm.create('app', { Labels, container: { Image: 'nextcloud', Command: ['true'] } });
    expect(await wait(swarm)).toMatchObject({ fails: true, text: expect.stringContaining('exit-loop') });
  });

  it("waitForStack survives a change of the swarm's leader", async () => {
    const swarm = await testSwarm({ managers: 3 });
    const leaderOf = async (client: EngineClient) =>
      (await client.nodes.list()).find(({ ManagerStatus }) => ManagerStatus?.Leader)!.Description!.Hostname!;
    await swarm.pass(30);
    const old = await leaderOf(swarm.client);
    const other = old === 'swarm-2' ? 'swarm-3' : 'swarm-2';
    const client = swarm.clientOf(other);
    await swarm.create('app', { Labels, on: other, script: 'sleep 40', Mode: { ReplicatedJob: {} } });
    await swarm.pass(5);
    let polls = 0;
    const sleep = async () => {
      await new Promise((resolve) => setTimeout(resolve, 20));
      if (polls++ > 0) return;
      await client.lab.power(old, 'off');
      // Requests block until a new leader is elected, so the simulated clock has to run.
      await client.lab.setClock({ paused: false, speed: 50 });
    };
    const report = await waitForStack(client, 'shop', { timeout: 600_000, clock: { now: () => polls * 1_000, sleep } });
    expect(doctorText(report)).toMatch(
      /^The stack shop is well[^\n]*\n\nNot checked:\n[^\n]*finished with exit code 0 \(app\)\.\n$/,
    );
    expect(await leaderOf(client)).not.toBe(old);
  });

  it.each([
    ['passes young tasks at the timeout', false, /is well/],
    ["doesn't pass them if its last poll failed", true, /is unknown.*the last request failed/s],
  ])('waitForStack %s', async (_, isLost, pattern) => {
    const swarm = await testSwarm();
    await swarm.create('app', { Labels });
    await swarm.pass(30);

    let now = 0;
    const client = intercepted(swarm.client, () => isLost && now > 0 && Promise.reject(new Error('socket hang up')));
    const clock = { now: () => now, sleep: async (time: number) => (now += time) };
    const report = await waitForStack(client, 'shop', { timeout: 1_000, minUptime: 600_000, clock });
    expect(doctorText(report)).toMatch(pattern);
    expect(report.wait?.outcome === 'unread').toBe(isLost);
  });

  it('waitForStack offers the rollback although the swarm has pruned the tasks that ran', async () => {
    const swarm = await testSwarm();
    await swarm.create('app', { Labels });
    await swarm.pass(30);
    await swarm.update('app', { Labels, ...crash });

    expect((await wait(swarm, swarm.client, undefined, 60_000)).text).toContain('docker service rollback app');
    const listed = await swarm.client.tasks.list({ service: ['app'] });
    expect(listed.map(({ Status }) => Status.State)).not.toContain('shutdown');
  });

  it('waitForStack lists a dead database before a client that has given up', async () => {
    const swarm = await testSwarm();
    await swarm.network('back');
    await swarm.create('db', { Labels, network: 'back', ...crash });
    await swarm.create('api', { Labels, network: 'back', script: 'sleep 20; wget http://db', task: none });
    expect((await wait(swarm)).text).toMatch(/error: db keeps crashing.*error: A task of api/s);
  });

  it('waitForStack prints the hint about one-shot services once', async () => {
    const swarm = await testSwarm();
    await swarm.create('worker', { Labels, task: none });
    await swarm.create('migrate', { Labels, script: 'sleep 9', task: none });
    expect((await wait(swarm)).text.match(/.*one-shot.*/g)).toEqual([expect.stringMatching(/migrate.*worker/)]);
  });

  it('waitForStack names the label for a service that had ended before its first poll', async () => {
    const swarm = await testSwarm();
    await swarm.create('app', { Labels, script: 'true', task: none });
    await swarm.pass(30);
    expect((await wait(swarm)).text).toContain('swarmscope.one-shot=false');
  });

  it("waitForStack throws for a stack that doesn't exist", async () => {
    await expect(wait(await testSwarm())).rejects.toThrow('no stack shop');
  });
});
