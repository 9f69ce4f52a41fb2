// No write cuts a job off, and a rollback runs none. The tasks decide each wait here.
import { describe, expect, it } from 'vitest';
import { english } from '../formats/message';
import type { History } from './history';
import { withoutJobRuns } from './jobs';
import { openSwarm } from './testing/machine';

const { newStack, client, trial } = await openSwarm(1);
type Stack = ReturnType<typeof newStack>;

const real = { outcome: 'real' } as const;
const impatient = { ...real, request: { timeout: 20_000 } };
const guarded = { ...real, request: { failureAction: 'rollback', timeout: 200_000 } } as const;

const kinds = {
  'a replicated job': { mode: 'replicated-job' },
  'a global job': { mode: 'global-job' },
  'an ordinary service that ends': { restart_policy: { condition: 'on-failure' } },
};

const file = (tag: number, script: string | undefined, deploy: object, name = 'migrate') => ({
  services: {
    web: { image: `acme/web:${tag}`, ...(script && { depends_on: [name] }) },
    ...(script && { [name]: { image: `acme/${name}:${tag}`, command: ['sh', '-c', script], deploy } }),
  },
});

/** Returns the states of a job's tasks with this tag, the oldest first. */
async function listRuns({ name }: Stack, tag: number, key = 'migrate') {
  const tasks = await client.tasks.list({ label: [`com.docker.stack.namespace=${name}`] });
  return tasks
    .filter(({ Spec }) => Spec.ContainerSpec?.Image === `acme/${key}:${tag}`)
    .sort((a, b) => a.CreatedAt.localeCompare(b.CreatedAt));
}
const listStates = async (...args: Parameters<typeof listRuns>) =>
  (await listRuns(...args)).map(({ Status }) => Status.State);

describe.each(Object.entries(kinds))('%s', (_, deploy) => {
  it('that is at work stops the next run before any write, or is awaited', async () => {
    const stack = newStack();
    await stack.deploy(file(1, 'true', deploy), real);
    expect((await stack.deploy(file(2, 'sleep 400', deploy), impatient)).outcome).toBe('failed');

    const stopped = await stack.deploy(file(3, 'true', deploy), impatient);
    expect([stopped.outcome, stopped.record, stopped.reason && english(stopped.reason)]).toEqual([
      'stopped',
      undefined,
      expect.stringContaining('is still at work'),
    ]);

    let ends: string[] = [];
    const step = async () => (ends = ends.length > 0 ? ends : await listStates(stack, 2));
    expect((await stack.deploy(file(3, 'true', deploy), { ...real, on: { owned: step } })).outcome).toBe('well');
    expect(ends).toEqual(['complete']);
  });

  it.each(['true', undefined])('that is at work outlasts a rollback (before: %s)', async (script) => {
    const stack = newStack();
    await stack.deploy(file(1, script, deploy), real);
    const { rollback } = await stack.deploy(file(2, 'sleep 900', deploy), guarded);

    await trial.pass(900_000);
    expect([rollback?.outcome, await listStates(stack, 2)]).toEqual(['well', ['complete']]);
  });

  it.each(['true', undefined])('that has failed stops trying after a rollback (before: %s)', async (script) => {
    const stack = newStack();
    await stack.deploy(file(1, script, deploy), real);
    const { rollback } = await stack.deploy(file(2, 'sleep 4; exit 1', deploy), guarded);
    expect([rollback?.outcome, await stack.describe()]).toEqual(['well', script ? 'migrate:1, web:1' : 'web:1']);

    const listStarted = async () =>
      [...(await listRuns(stack, 1)), ...(await listRuns(stack, 2))].flatMap(
        ({ Status }) => Status.ContainerStatus?.ContainerID || [],
      );
    const started = await listStarted();
    await trial.pass(120_000);
    expect((await listStarted()).filter((id) => !started.includes(id))).toEqual([]);

    expect((await stack.deploy(file(3, 'true', deploy), real)).outcome).toBe('well');
    expect(await listStates(stack, 3)).toEqual(['complete']);
  });
});

it.each([
  ['has given up', 'exit 1', { restart_policy: { condition: 'none' } }, 'migrate:2'],
  ['has used its attempts', 'exit 1', { restart_policy: { max_attempts: 1 } }, 'migrate:2'],
  ['hasn’t found a node', 'true', { placement: { constraints: ['node.labels.a==b'] } }, 'migrate:1'],
])('a rollback writes a job only if the swarm would start it: it %s', async (_, script, more, expected) => {
  const stack = newStack();
  await stack.deploy(file(1, 'true', kinds['a replicated job']), real);
  await stack.deploy(file(2, script, { ...kinds['a replicated job'], ...more }), guarded);
  expect(await stack.describe()).toBe(`${expected}, web:1`);
});

it.each([
  ['on-failure', 'api', {}],
  ['none', 'api', {}],
  ['on-failure', 'setup', { labels: { 'swarmscope.one-shot': 'false' } }],
  ['on-failure', 'setup', { labels: { 'traefik.enable': 'true' } }],
])('a server with the restart condition %s doesn’t count as a job (%s, %j)', async (condition, name, more) => {
  const stack = newStack();
  const deploy = { restart_policy: { condition }, ...more };
  await stack.deploy(file(1, 'sleep 99999', deploy, name));
  await trial.pass(600_000);

  expect((await stack.deploy(file(2, 'sleep 99999', deploy, name), real)).outcome).toBe('well');
  await stack.rollBack('previous', real);
  expect(await stack.describe()).toBe(`${name}:1, web:1`);
});

it('the label lets a deployment replace a server whose name sounds like a job', async () => {
  const stack = newStack();
  const deploy = kinds['an ordinary service that ends'];
  await stack.deploy(file(1, 'sleep 99999', deploy, 'setup'));
  expect((await stack.deploy(file(2, 'sleep 99999', deploy, 'setup'), impatient)).outcome).toBe('stopped');

  const labelled = { ...deploy, labels: { 'swarmscope.one-shot': 'false' } };
  expect((await stack.deploy(file(2, 'sleep 99999', labelled, 'setup'), real)).outcome).toBe('well');
});

describe('a scheduled service', () => {
  const labels = { 'swarm.cronjob.enable': 'true' };
  const scheduled = (tag: number, replicas = 0, more = {}) => ({
    services: {
      backup: {
        image: `acme/backup:${tag}`,
        command: 'sleep 400',
        deploy: { replicas, restart_policy: { condition: 'none' }, ...more },
      },
    },
  });

  async function startRun({ name }: Stack) {
    const { ID, Version, Spec } = await client.services.inspect(`${name}_backup`);
    await client.services.update(ID, Version.Index, { ...Spec, Mode: { Replicated: { Replicas: 1 } } });
    await trial.pass(10_000);
  }

  it.each([
    [0, {}],
    [1, { labels }],
  ])('is restored without a run, once its present run has ended (%i replicas, %j)', async (replicas, more) => {
    const stack = newStack();
    await stack.deploy(scheduled(1, replicas, more), real);
    await stack.deploy(scheduled(2, 0, more), real);
    await startRun(stack);

    const seen: string[][] = [];
    const on = { step: () => void listStates(stack, 2, 'backup').then((states) => seen.push(states)) };
    expect((await stack.rollBack(1, impatient)).outcome).toBe('stopped');
    expect((await stack.rollBack(1, { ...real, on })).outcome).toBe('well');

    await trial.pass(60_000);
    expect([seen, await stack.describe(), await listStates(stack, 1, 'backup')]).toEqual([
      [['complete']],
      'backup:1',
      [],
    ]);
  });

  it('gets no wait from a deployment that leaves its tasks alone', async () => {
    const stack = newStack();
    await stack.deploy(scheduled(1, 1, { labels }), { outcome: 'abandoned' });
    await trial.pass(10_000);

    const detached = { outcome: 'abandoned', request: { timeout: 5_000 } } as const;
    expect((await stack.deploy(scheduled(1, 1, { labels: { ...labels, a: 'b' } }), detached)).outcome).toBe(
      'abandoned',
    );
    expect((await stack.deploy(scheduled(1, 0, { labels }), detached)).outcome).toBe('stopped');
    expect((await stack.deploy({ services: { other: { image: 'acme/other:1' } } }, detached)).outcome).toBe('stopped');
  });
});

it.each([
  [
    'through another service',
    { web: ['api'], api: ['migrate'], migrate: ['pool'], pool: ['db'], db: [] },
    'web: migrate; api: migrate; migrate: pool,db',
  ],
  ['in a circle', { web: ['migrate'], migrate: ['web', 'db'], db: [] }, 'web: migrate; migrate: db'],
  ['to no job', { web: ['db'], migrate: ['db'], db: [] }, ''],
  ['past a job that nothing needs', { web: ['init'], init: [], migrate: ['web'] }, 'web: init; migrate: init'],
])('depends_on is followed %s', async (_, dependencies, expected) => {
  const stack = newStack();
  const services = Object.entries(dependencies).map(([name, depends_on]) => [
    name,
    { image: 'acme/any:1', depends_on, deploy: kinds['an ordinary service that ends'] },
  ]);

  const { prerequisites } = await stack.release({ services: Object.fromEntries(services) });
  const described = [...prerequisites].map(([name, needed]) => `${name}: ${needed}`).join('; ');
  expect(described.replaceAll(`${stack.name}_`, '')).toBe(expected);
});

it.each([
  ['failed', {}, true],
  ['rejected', {}, true],
  ['failed running', {}, true],
  ['failed complete', {}, false],
  ['complete pending', {}, false],
  ['failed complete pending', {}, true],
  ['running', {}, false],
  ['new', {}, true],
  ['failed', { Condition: 'none' }, false],
])('a rollback stops a job with the tasks "%s" and the restart policy %j: %s', (states, RestartPolicy, stops) => {
  const Spec = { Name: 'migrate', Mode: { ReplicatedJob: { TotalCompletions: 2 } }, TaskTemplate: { RestartPolicy } };
  const running = [{ ID: 'job', Spec }];
  const tasks = states.split(' ').map((State) => ({ ServiceID: 'job', DesiredState: 'complete', Status: { State } }));
  const history = { running, state: [Spec], cluster: { services: running, tasks } } as unknown as History;

  const [written] = withoutJobRuns(history, history.state);
  expect(written?.Mode?.ReplicatedJob?.TotalCompletions).toBe(stops ? 0 : 2);
});

it('Cancel ends the wait for a job at once', async () => {
  const stack = newStack();
  await stack.deploy(file(1, 'sleep 999', kinds['a replicated job']));
  const cancel = new AbortController();
  const began = trial.now;

  const way = { signal: cancel.signal, on: { waiting: () => cancel.abort() } };
  expect((await stack.deploy(file(2, 'true', kinds['a replicated job']), way)).outcome).toBe('stopped');
  expect(trial.now - began).toBeLessThan(5_000);
});
