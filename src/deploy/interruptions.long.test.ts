// Drops the answer to each request of eight typical runs in turn, and then kills the run at each. The laws hold after the
// run, and after the failure step and the new deployment that follow it.
import { describe, expect, it } from 'vitest';
import type { ServiceSpec } from '../api';
import type { EngineClient } from '../client/engine-client';
import type { TransportRequest } from '../client/transport';
import { isJob } from '../observation/observation';
import type { Ending } from './run';
import { hasPassed } from './run';
import type { Way } from './testing/machine';
import { openSwarm } from './testing/machine';

const { newStack, client, trial, intercept } = await openSwarm(1);
type Stack = ReturnType<typeof newStack>;

const server = (name: string, tag: number | string, more = {}) => ({
  [name]: {
    image: `acme/${name}:${tag}`,
    command: tag === 'crash' ? 'false' : 'sleep 999999',
    stop_grace_period: '1s',
    ...more,
  },
});
const migration = (tag: number, seconds: number) => ({
  migrate: { image: `acme/migrate:${tag}`, command: `sleep ${seconds}`, deploy: { mode: 'replicated-job' } },
});
const paced = { deploy: { replicas: 2, update_config: { order: 'start-first', delay: '2s' } } };
const routed = { deploy: { replicas: 2, labels: { 'traefik.http.services.web.loadbalancer.server.port': '80' } } };
const withPage = (tag: number) => ({
  services: { ...server('web', tag, { configs: ['page'] }) },
  configs: { page: { file: 'page' } },
});

interface Scenario {
  /** The files of the releases that have worked before. */
  readonly earlier: readonly object[];
  readonly act: (stack: Stack, way: Way) => Promise<Ending>;
  /** The swarm has this state if the run passes. */
  readonly named?: string;
  /** True if a trial has to keep the release from the service. */
  readonly isCaught?: boolean;
}

const guarded = (way: Way): Way => ({ ...way, request: { ...way.request, failureAction: 'rollback' } });
const base = { services: { ...server('web', 1), ...server('cache', 1) } };

const scenarios: Record<string, Scenario> = {
  'a first release': { earlier: [], act: (stack, way) => stack.deploy(base, guarded(way)), named: 'cache:1, web:1' },
  'a release with a migration and a pruned service': {
    earlier: [base],
    act: (stack, way) =>
      stack.deploy(
        { services: { ...server('web', 2, { depends_on: ['migrate'] }), ...migration(2, 9) } },
        guarded(way),
      ),
    named: 'migrate:2, web:2',
  },
  'a crashing release, and its automatic rollback': {
    earlier: [base],
    act: (stack, way) =>
      stack.deploy(
        { services: { ...server('web', 'crash'), ...server('cache', 1), ...server('mail', 1) } },
        guarded(way),
      ),
  },
  'an unchanged stack with a job': {
    earlier: [{ services: { ...server('web', 1), ...migration(1, 9) } }],
    act: (stack, way) => stack.deploy({ services: { ...server('web', 1), ...migration(1, 9) } }, guarded(way)),
    named: 'migrate:1, web:1',
  },
  'an edited config': {
    earlier: [withPage(1)],
    act: (stack, way) => stack.deploy(withPage(2), { ...guarded(way), files: { page: 'new' } }),
    named: 'web:2',
  },
  'a release that passes its trial': {
    earlier: [{ services: server('web', 1, routed) }],
    act: (stack, way) => stack.deploy({ services: server('web', 2, routed) }, guarded(way)),
    named: 'web:2',
  },
  'a release that fails its trial': {
    earlier: [{ services: server('web', 1, routed) }],
    act: (stack, way) => stack.deploy({ services: server('web', 'crash', routed) }, guarded(way)),
    isCaught: true,
  },
  'a rollback at its own pace': {
    earlier: [{ services: server('web', 1, paced) }, { services: server('web', 2, paced) }],
    act: (stack, way) => stack.rollBack('previous', way),
    named: 'web:1',
  },
};

type Mishap = (request: TransportRequest, position: number) => 'arrives' | 'is lost' | undefined;

/** Returns the laws that a run with this mishap breaks, and the number of its requests. */
async function tryRun(
  { earlier, act, named, isCaught }: Scenario,
  mishap: Mishap,
  spoil?: (request: TransportRequest) => unknown,
) {
  const stack = newStack();
  const label = [`com.docker.stack.namespace=${stack.name}`];
  const broken = new Set<string>();

  const haveWorked = new Set(earlier.length === 0 ? [''] : []);
  for (const file of earlier) {
    await stack.deploy(file, { files: { page: 'old' } });
    haveWorked.add(await stack.describe());
  }
  const namesOf = (state: string) => state.split(', ').filter((one) => one && !one.startsWith('migrate'));
  const workedBefore = namesOf(await stack.describe()).map((one) => one.split(':')[0]);

  /** Looks at each write as the engine gets it. */
  async function pass(request: TransportRequest) {
    const [, id] = /^\/services\/([^/?]+)(\/update|$)/.exec(request.path) ?? [];
    if (id && request.method !== 'GET' && id !== 'create' && isJob(await client.services.inspect(id))) {
      const tasks = await client.tasks.list({ service: [id] });
      if (tasks.some(({ Status }) => Status.State === 'running')) broken.add('no job is cut off');
    }
    if (isCaught && id !== 'create' && JSON.stringify(request.body ?? '').includes('web:crash'))
      broken.add('a release that fails its trial touches no task');
    return (spoil?.(request) as undefined) ?? client.transport.request(request);
  }

  let position = 0;
  const through = intercept(async (request) => {
    const fate = mishap(request, position++);
    const answer = fate === 'is lost' ? undefined : await pass(request);
    if (fate) throw new Error('socket hang up');
    return answer;
  });

  async function checkRollback(ending: Ending | undefined, isAutomatic: boolean) {
    if (!ending || !hasPassed(ending)) return;

    const now = namesOf(await stack.describe());
    if (![...haveWorked].some((state) => namesOf(state).join() === now.join()))
      broken.add('a rollback ends in a state that has worked');
    if (isAutomatic && !workedBefore.every((name) => now.some((one) => one.startsWith(`${name}:`))))
      broken.add('no automatic step removes what worked before');
  }

  async function checkName(ending: Ending | undefined, expected: string | undefined) {
    if (!ending || !hasPassed(ending)) return;

    const listImages = (specs: readonly ServiceSpec[]) =>
      specs.map(({ TaskTemplate }) => TaskTemplate.ContainerSpec?.Image).sort();
    const { records, state } = await stack.history();
    const isNamed =
      (await stack.describe()) === expected &&
      `${listImages(state)}` === `${listImages(records.at(-1)?.services ?? [])}`;
    if (!isNamed || records.at(-1)?.isFound) broken.add('after the status 0, the swarm is the release that we name');
  }

  const wayWith = (own: EngineClient): Way => ({
    client: own,
    outcome: 'real',
    request: { minUptime: 5_000, timeout: 120_000 },
  });
  const ending = await act(stack, wayWith(through)).catch(() => undefined);
  await checkName(ending, named);
  await checkRollback(ending?.rollback, true);
  if (ending?.isRollback) await checkRollback(ending, false);

  // The failure step of a job follows. Then the same job runs again, and has to get through.
  const sound = wayWith(intercept(pass));
  if (!ending || !hasPassed(ending)) {
    await checkRollback(await stack.rollBack('automatic', sound).catch(() => undefined), true);

    if (named && (await stack.describe()) !== named) {
      const again = await act(stack, sound).catch(() => undefined);
      await checkName(again, named);
      if (!again || !hasPassed(again)) broken.add('the next run gets through');
    }
  }
  if ((await stack.describe()).includes('crash')) {
    await trial.pass(60_000);
    await checkRollback(await stack.rollBack('automatic', sound).catch(() => undefined), true);
    if ((await stack.describe()).includes('crash')) broken.add('the failure step takes a crashing release back');
  }

  const listTrials = () => client.services.list({ filters: { label: [`swarmscope.trial-of=${stack.name}`] } });
  if ((await listTrials()).length > 0) await act(stack, sound).catch(() => undefined);
  if ((await listTrials()).length > 0) broken.add('no trial outlasts the next run');

  // A large swarm would slow the next runs down.
  for (const { ID } of await client.services.list({ filters: { label } })) await client.services.remove(ID);
  for (const { ID } of await client.configs.list({ label })) await client.configs.remove(ID);
  await trial.pass(5_000);
  for (const { Id } of await client.networks.list({ label })) await client.networks.remove(Id).catch(() => {});
  return { broken: [...broken], requests: position };
}

const mishaps: Record<string, (at: number) => Mishap> = {
  'the answer to one request is dropped': (at) => (_, position) => (position === at ? 'arrives' : undefined),
  'the run is killed at one request': (at) => (_, position) => (position >= at ? 'is lost' : undefined),
};

describe.each(Object.entries(scenarios))('%s', (_, scenario) => {
  it.each(Object.entries(mishaps))('keeps the laws if %s', async (_, mishapAt) => {
    const calm = await tryRun(scenario, () => undefined);
    const broken = calm.broken.map((law) => `without a mishap: ${law}`);

    for (let at = 0; at < calm.requests; at++)
      broken.push(...(await tryRun(scenario, mishapAt(at))).broken.map((law) => `request ${at}: ${law}`));
    expect([broken, calm.requests > 20]).toEqual([[], true]);
  });
});

it('without the trial, or without its removal, its laws break', async () => {
  const scenario = scenarios['a release that fails its trial']!;
  const act: Scenario['act'] = (stack, way) =>
    scenario.act(stack, { ...way, request: { ...way.request, trial: false } });
  const keep = ({ method }: TransportRequest) => (method === 'DELETE' ? { status: 200, headers: {} } : undefined);

  expect((await tryRun({ ...scenario, act }, () => undefined)).broken).toEqual([
    'a release that fails its trial touches no task',
  ]);
  expect((await tryRun(scenario, () => undefined, keep)).broken).toEqual(['no trial outlasts the next run']);
});

it('if a run doesn’t see the tasks of a job, it cuts the job off', async () => {
  const withJob = (tag: number) => ({ services: migration(tag, 900) });
  async function act(stack: Stack, way: Way) {
    await stack.deploy(withJob(1), { outcome: 'abandoned' });
    await trial.pass(10_000);
    return stack.deploy(withJob(2), { ...way, request: { timeout: 5_000 } });
  }
  const hideTasks = ({ path }: TransportRequest) =>
    path.startsWith('/tasks?') && path.includes('service') ? { status: 200, headers: {}, body: [] } : undefined;

  expect((await tryRun({ earlier: [], act }, () => undefined)).broken).toEqual([]);
  expect((await tryRun({ earlier: [], act }, () => undefined, hideTasks)).broken).toEqual(['no job is cut off']);
});
