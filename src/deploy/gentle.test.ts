// A rollback is as gentle as Docker's own, and nothing goes before its successor runs. The tasks decide each wait here.
import { describe, expect, it } from 'vitest';
import { emptyLogin } from '../client/registry-login';
import type { TransportRequest } from '../client/transport';
import { english } from '../formats/message';
import type { Way } from './testing/machine';
import { openSwarm, tagged } from './testing/machine';

const { newStack, client, trial, intercept } = await openSwarm(1);
type Stack = ReturnType<typeof newStack>;

const real = { outcome: 'real' } as const;
const login = btoa('{"username":"ann"}');
const ways: [string, Way][] = [
  ['the engine’s own', {}],
  ['with a login', { loginOf: () => login, request: { withRegistryAuth: true } }],
];

const withScript = (tag: number, script: string, deploy: object) => ({
  services: {
    web: {
      image: `acme/web:${tag}`,
      command: ['sh', '-c', `${script}; exec sleep 99999`],
      volumes: ['data:/data'],
      deploy,
    },
  },
  volumes: { data: {} },
});

async function listTasks({ name }: Stack, image: string) {
  await trial.pass(120_000);
  const tasks = await client.tasks.list({ service: [`${name}_web`] });
  return tasks.filter(({ Spec, Status }) => Spec.ContainerSpec?.Image === image && Status.State === 'running');
}

describe.each(ways)('a rollback (%s)', (_, way) => {
  it('that pauses stays paused, however often it is called', async () => {
    const stack = newStack();
    const deploy = {
      replicas: 4,
      update_config: { parallelism: 0 },
      rollback_config: { delay: '10s', monitor: '10s' },
    };
    await stack.deploy(withScript(1, 'test -e /data/converted && exit 1', deploy));
    await stack.deploy(withScript(2, 'touch /data/converted', deploy));

    expect((await stack.rollBack('previous', { ...way, ...real })).outcome).toBe('failed');
    const again = await stack.rollBack(1, way);
    expect([again.outcome, again.reason && english(again.reason)]).toEqual([
      'failed',
      expect.stringContaining('has paused'),
    ]);
    expect(await listTasks(stack, 'acme/web:2')).toHaveLength(3);

    expect((await stack.rollBack(2, { ...way, ...real })).outcome).toBe('well');
    expect(await listTasks(stack, 'acme/web:2')).toHaveLength(4);
  });

  it('isn’t reversed by the engine', async () => {
    const stack = newStack();
    const deploy = { replicas: 3, update_config: { failure_action: 'rollback', monitor: '10s' } };
    await stack.deploy(withScript(1, 'if test -e /data/pid; then rm /data/pid; exit 1; fi', deploy));
    await stack.deploy(withScript(2, 'touch /data/pid', deploy));

    await stack.rollBack('previous', { ...way, ...real });
    await trial.pass(120_000);
    expect(await stack.describe()).toBe('web:1');
  });

  it('follows rollback_config without a wait too, and ends with the release’s own spec', async () => {
    const stack = newStack();
    const deploy = { replicas: 3, update_config: { delay: '60s' }, rollback_config: { parallelism: 1 } };
    for (const tag of [1, 2]) await stack.deploy(withScript(tag, 'true', deploy), real);

    const ending = await stack.rollBack('previous', { ...way, ...real, request: { ...way.request, detaches: true } });
    const times = (await listTasks(stack, 'acme/web:1')).map(({ CreatedAt }) => Date.parse(CreatedAt));
    expect([ending.outcome, times.length, Math.max(...times) - Math.min(...times) < 60_000]).toEqual([
      'abandoned',
      3,
      true,
    ]);
    expect((await client.services.inspect(`${stack.name}_web`)).Spec.UpdateConfig?.Delay).toBe(60e9);
  });
});

function watchUpdates() {
  const updates: TransportRequest[] = [];
  const through = intercept((request) => void (/^\/services\/.*\/update/.test(request.path) && updates.push(request)));
  return { updates, through };
}

const idle = (image: string, deploy = {}, more = {}) => ({
  services: { web: { image, deploy: { replicas: 0, ...deploy }, ...more } },
});

it.each([
  ['has a pace of its own', { update_config: { delay: '9s' } }, [], ['engine']],
  [
    'starts a task first, and has no rollback_config',
    { update_config: { delay: '9s', order: 'start-first' } },
    [],
    ['start-first 0', 'start-first 9'],
  ],
  [
    'starts a task first in its rollback too',
    { update_config: { order: 'start-first' }, rollback_config: { order: 'stop-first' } },
    [],
    ['engine'],
  ],
  ['has had another spec since', { update_config: { delay: '9s' } }, [3], ['stop-first 0', 'stop-first 9']],
  ['has no pace of its own', {}, [], ['stop-first 0']],
])('the writes of a rollback if the service %s', async (_, deploy, later, expected) => {
  const stack = newStack();
  for (const tag of [1, 2, ...later]) await stack.deploy(idle(`acme/web:${tag}`, deploy));
  const { updates, through } = watchUpdates();
  await stack.rollBack(1, { client: through });

  const described = updates.map(({ path, body }) => {
    const { Order, Delay = 0 } = (body as { UpdateConfig?: { Order?: string; Delay?: number } }).UpdateConfig ?? {};
    return path.includes('rollback=previous') ? 'engine' : `${Order || 'stop-first'} ${Delay / 1e9}`;
  });
  expect([described, await stack.describe()]).toEqual([expected, 'web:1']);
});

it('the engine’s own rollback isn’t used if a secret of the previous spec was created anew', async () => {
  const stack = newStack();
  const slow = { update_config: { delay: '9s' } };
  const file = {
    ...idle('acme/web:1', slow, { secrets: ['key'] }),
    secrets: { key: { file: 'key', name: 'renewed' } },
  };
  await stack.deploy(file, { files: { key: 'one' } });
  await stack.deploy(idle('acme/web:2', slow));
  await client.secrets.remove('renewed');
  await client.secrets.create({ Name: 'renewed', Data: btoa('one') });

  expect((await stack.rollBack(1)).outcome).toBe('well');
});

it.each([
  ['the user has one', ['old.test', 'new.test'], login, login],
  ['the registry stays', ['old.test', 'old.test'], undefined, 'kept'],
  ['the user has only an empty one', ['old.test', 'old.test'], emptyLogin, 'kept'],
  ['the previous spec has the registry', ['old.test', 'new.test'], undefined, 'previous'],
  ['no spec has the registry', ['old.test', 'new.test', 'new.test'], undefined, emptyLogin],
])('a rollback has the right login if %s', async (_, registries, own, expected) => {
  const stack = newStack();
  for (const [tag, registry] of registries.entries())
    await stack.deploy(idle(`${registry}/web:${tag}`), { loginOf: () => login });
  const { updates, through } = watchUpdates();
  await stack.rollBack(1, { client: through, loginOf: () => own });

  const sent = updates.map(({ path, headers = {} }) => {
    const header = Object.entries(headers).find(([name]) => name.toLowerCase() === 'x-registry-auth')?.[1];
    return header ?? (path.includes('registryAuthFrom=previous-spec') ? 'previous' : 'kept');
  });
  expect(sent).toEqual([expected]);
});

describe('a pruned service', () => {
  async function listEvents(old: object, next: object, way: Way = {}) {
    const stack = newStack();
    const volumes = { rows: {} };
    await stack.deploy({
      services: { old: { image: 'acme/old:1', ...old }, ...tagged({ same: 1 }).services },
      volumes,
    });

    const events: string[] = [];
    const short = (name: string) => name.replace(`${stack.name}_`, '');
    await stack.deploy(
      { services: { ...tagged({ same: 1 }).services, next: { image: 'acme/next:1', ...next } }, volumes },
      {
        ...way,
        on: { step: ({ step }) => events.push(`${step.action} ${short(step.name)}`) },
        async wait({ only }) {
          events.push(`wait ${only?.map(short) ?? 'all'}`);
          return way.outcome === 'failed' ? 'failed' : 'well';
        },
      },
    );
    await stack.deploy(tagged({ same: 1 }));
    return events.slice(events.indexOf('update same') + 1).join(', ');
  }

  const reserving = { deploy: { resources: { reservations: { memory: '10M' } } } };
  it.each([
    ['goes once its successor runs', {}, {}, 'create next, wait next, remove old, wait all'],
    [
      'goes first if its port is taken over',
      { ports: ['81:80'] },
      { ports: ['81:80'] },
      'remove old, create next, wait all',
    ],
    [
      'keeps another port for the time',
      { ports: ['81:80'] },
      { ports: ['82:80'] },
      'create next, wait next, remove old, wait all',
    ],
    [
      'goes first if its data is taken over',
      { volumes: ['rows:/a'] },
      { volumes: ['rows:/b'] },
      'remove old, create next, wait all',
    ],
    [
      'stays beside a reader of its data',
      { volumes: ['rows:/a'] },
      { volumes: ['rows:/b:ro'] },
      'create next, wait next, remove old, wait all',
    ],
    ['gives its reserved room up at once', reserving, {}, 'create next, remove old, wait all'],
  ])('%s', async (_, old, next, expected) => {
    expect(await listEvents(old, next)).toBe(expected);
  });

  it('stays if its successor fails, and needs no wait with --detach', async () => {
    expect(await listEvents({}, {}, { outcome: 'failed' })).toBe('create next, wait next');
    expect(await listEvents({}, {}, { outcome: 'abandoned' })).toBe('create next, remove old');
  });
});
