// biome-ignore-all lint/suspicious/noTemplateCurlyInString: stack files have variables of their own
import { describe, expect, it, vi } from 'vitest';
import type { TransportRequest } from '../client/transport';
import { summarizeFacts } from '../stack/releases/facts';
import { readRecords } from '../stack/releases/record';
import { listUnneeded } from './clean-up';
import type { WaitRequest } from './run';
import { openSwarm, tagged } from './testing/machine';

const { newStack, client, trial, intercept, dropAt } = await openSwarm();

const pair = (tag: number) => tagged({ a: tag, b: tag });
const isUpdateOfService = ({ method, path }: TransportRequest) => method === 'POST' && path.startsWith('/services/');
const refusal = (status: number, message: string) => ({ status, headers: {}, body: { message } });
const namesOf = async (kind: 'secrets' | 'configs', stack: string) =>
  (await client[kind].list())
    .map(({ Spec }) => Spec.Name)
    .filter((name) => name.startsWith(`${stack}_`))
    .sort();

describe('the record', () => {
  it('has only a result that was seen', async () => {
    const stack = newStack();
    const results = { well: 'succeeded', failed: 'failed', unchecked: 'sent', abandoned: 'sent' } as const;
    for (const [tag, outcome] of (['well', 'failed', 'unchecked', 'abandoned'] as const).entries()) {
      expect((await stack.deploy(pair(tag), { outcome })).outcome).toBe(outcome);
      expect((await stack.results()).at(-1)).toBe(`${tag + 1} ${results[outcome]}`);
    }
    const broken = await stack.deploy(pair(9), { wait: () => Promise.reject(new Error('gone')) });

    expect(broken.outcome).toBe('unchecked');
    // Each next run has found the tasks well, which doesn't disprove the failure of release 2.
    expect(await stack.results()).toEqual(['1 succeeded', '2 failed', '3 succeeded', '4 succeeded', '5 sent']);
  });

  it('says that the release is being sent until its last write, and no longer', async () => {
    const stack = newStack();
    const seen: unknown[] = [];
    const look = async () =>
      void seen.push(
        (await client.configs.inspect(`${stack.name}.release.1`)).Spec.Labels?.['swarmscope.release.result'],
      );
    const through = intercept((request) => (isUpdateOfService(request) ? look() : undefined));

    await stack.deploy(pair(1), { client: through, wait: () => look().then(() => 'well') });
    expect(seen).toEqual(['sending', 'sending', 'sent']);
  });

  it('follows one for the state that another tool has made, and only then', async () => {
    const stack = newStack();
    await stack.deployWithDocker(pair(1));
    await stack.deploy(pair(2));
    await stack.deploy(pair(3));
    await stack.hotfix('a', 'FIX=1');
    await stack.deploy(pair(4));

    const records = readRecords(await client.configs.list(), stack.name);
    expect(records.map((record) => `${summarizeFacts(record)} ${record.sender}`)).toEqual([
      'found undefined',
      'succeeded ann@laptop',
      'succeeded ann@laptop',
      'found undefined',
      'succeeded ann@laptop',
    ]);
    await stack.rollBack('previous');
    expect(await stack.describe()).toBe('a:3 FIX=1, b:3');
  });

  it('keeps the newest ten, and the last sound one however many have failed', async () => {
    const stack = newStack();
    for (let tag = 1; tag <= 13; tag++) await stack.deploy(pair(tag), { outcome: tag <= 2 ? 'well' : 'failed' });
    expect((await stack.history()).records.map(({ number }) => number)).toEqual([2, 4, 5, 6, 7, 8, 9, 10, 11, 12, 13]);

    await stack.rollBack('automatic');
    expect(await stack.describe()).toBe('a:2, b:2');
    expect((await stack.history()).records).toHaveLength(10);
  });

  it.each([
    [400, ['1 succeeded']],
    [500, ['1 succeeded', '2 unfinished']],
  ])('stays after a first write with the status %i only if that may have arrived', async (status, results) => {
    const stack = newStack();
    await stack.deploy(pair(1));
    const through = intercept((request) => (isUpdateOfService(request) ? refusal(status, 'no') : undefined));

    const ended = await stack.deploy(pair(2), { client: through });
    expect([ended.outcome, ended.record?.number, await stack.results()]).toEqual(['stopped', results[1] && 2, results]);
  });

  it('of a run that died after its last write counts as sent, so that no script takes it back', async () => {
    const stack = newStack();
    await stack.deploy(pair(1));
    await stack.deploy(pair(2), { client: dropAt(3, false) });
    expect(await stack.results()).toEqual(['1 succeeded', '2 sent']);
    await expect(stack.rollBack('automatic')).rejects.toThrow('was seen working');

    await stack.deploy(pair(3));
    expect(await stack.results()).toEqual(['1 succeeded', '2 succeeded', '3 succeeded']);
  });

  it('comes first, so nothing is sent if the engine refuses it', async () => {
    const stack = newStack();
    const through = intercept(({ path }) => (path === '/configs/create' ? refusal(403, 'forbidden') : undefined));
    await expect(stack.deploy(pair(1), { client: through })).rejects.toThrow('forbidden');
    expect(await stack.describe()).toBe('');
  });
});

describe('an unchanged stack', () => {
  async function deployAgain(file: object, way: Parameters<ReturnType<typeof newStack>['deploy']>[1] = {}, first = {}) {
    const stack = newStack();
    await stack.deploy(file, { files: way.files, ...first });
    const wait = vi.fn(async () => 'well' as const);
    const { outcome, applied, record } = await stack.deploy(file, { ...way, wait });
    return {
      outcome,
      writes: Boolean(applied?.sent.length),
      waits: wait.mock.calls.length > 0,
      record: record?.number,
    };
  }
  const idle = { outcome: 'unchanged', writes: false, waits: false, record: undefined };
  const awaited = { ...idle, outcome: 'well', writes: true, waits: true };
  const single = (settings: object, rest = {}) => ({ services: { a: { image: 'acme/a:1', ...settings } }, ...rest });

  it('gets no write, no wait and no record', async () => {
    const file = single({ configs: ['page'] }, { configs: { page: { file: 'page' } } });
    expect(await deployAgain(file, { files: { page: 'text' } })).toEqual(idle);
  });

  it('gets the new login, and a wait for a site', async () => {
    expect(await deployAgain(pair(1), { loginOf: () => 'e30=' })).toEqual({ ...idle, writes: true });
    expect(await deployAgain(pair(1), { request: { urls: [new URL('http://shop.test')] } })).toEqual({
      ...awaited,
      writes: false,
    });
  });

  it('is sent and awaited if it has a job, is sick, or has failed', async () => {
    expect(await deployAgain(single({ command: 'true', deploy: { mode: 'replicated-job' } }))).toEqual(awaited);
    expect(await deployAgain(single({ deploy: { placement: { constraints: ['node.id==none'] } } }))).toEqual(awaited);
    expect(await deployAgain(pair(1), {}, { outcome: 'failed' })).toEqual({ ...awaited, record: 2 });
  });

  it('gets a record if a variable has become a default', async () => {
    const file = single({ image: 'acme/a:${TAG:-1}' });
    expect(await deployAgain(file, {}, { env: { TAG: '1' } })).toEqual({ ...idle, writes: true, record: 2 });
  });

  it('is replaced if another client rolls a service back meanwhile', async () => {
    const stack = newStack();
    await stack.deploy(pair(1));
    async function onSent() {
      for (const fix of ['FIX=1', 'FIX=2']) await stack.hotfix('a', fix);
      const { ID, Version, Spec } = await client.services.inspect(`${stack.name}_a`);
      await client.services.update(ID, Version.Index, Spec, { rollback: 'previous' });
    }
    expect((await stack.deploy(pair(1), { loginOf: () => 'e30=', on: { sent: onSent } })).outcome).toBe('replaced');
  });

  it('is no longer unchanged with another label of a config', async () => {
    const stack = newStack();
    const file = (team: string) => single({}, { configs: { page: { file: 'page', labels: { team } } } });
    await stack.deploy(file('red'), { files: { page: 'text' } });
    expect((await stack.deploy(file('blue'), { files: { page: 'text' } })).outcome).toBe('well');
  });
});

describe('two runs', () => {
  it('never share a number: the later one has to plan again, and sends nothing', async () => {
    const stack = newStack();
    await stack.deploy(pair(1));
    await expect(stack.deploy(pair(2), { on: { planned: () => stack.deploy(pair(3)) } })).rejects.toThrow(
      'Another run has begun',
    );

    let other: Promise<unknown> | undefined;
    const through = intercept(async ({ path }) => {
      if (path.startsWith('/configs/') && path.includes('/update')) other ??= stack.deploy(pair(4));
      await other;
    });
    await expect(stack.deploy(pair(5), { client: through })).rejects.toMatchObject({ name: 'OutdatedPlan' });
    expect(await stack.describe()).toBe('a:4, b:4');
  });

  it.each(['well', 'failed', 'unchecked'] as const)(
    'one that is replaced says by whom, even if it was %s',
    async (outcome) => {
      const stack = newStack();
      const other = () => stack.deploy(tagged({ a: 1, b: 2 }), { surface: { sender: 'ci@runner' } });
      const ended = await stack.deploy(pair(1), { wait: () => other().then(() => outcome) });

      expect(ended).toMatchObject({
        outcome: 'replaced',
        replaced: { services: [`${stack.name}_b`], by: { sender: 'ci@runner' } },
      });
      // The second run has seen the first release well, unless that one has seen more.
      expect(await stack.results()).toEqual([outcome === 'failed' ? '1 failed' : '1 succeeded', '2 succeeded']);
    },
  );

  it('a removed or an added service replaces a release too, and has no sender', async () => {
    for (const tags of [{ a: 1 }, { a: 1, b: 1, c: 1 }] as const) {
      const stack = newStack();
      const wait = () => stack.deployWithDocker(tagged(tags)).then(() => 'well' as const);
      expect(await stack.deploy(pair(1), { wait })).toMatchObject({
        outcome: 'replaced',
        replaced: { by: undefined },
      });
    }
  });

  it.each([1, 2])('a write right after ours is not taken for the engine’s form of it (tag %i)', async (tag) => {
    const stack = newStack();
    await stack.deploy(pair(1), { outcome: 'failed' });
    const through = intercept(async (request) => {
      if (!isUpdateOfService(request) || !JSON.stringify(request.body).includes('acme/b')) return undefined;
      const answer = await client.transport.request(request);
      await stack.hotfix('b', 'FIX=1');
      return answer;
    });
    expect((await stack.deploy(pair(tag), { client: through })).outcome).toBe('replaced');
  });

  it.each([
    ['failed', 'failed'],
    ['well', 'replaced'],
  ] as const)('Docker’s own rollback is no replacement, and never a success (%s)', async (waited, outcome) => {
    const stack = newStack();
    await stack.deploy(pair(1));
    const wait = async () => {
      const { ID, Version, Spec } = await client.services.inspect(`${stack.name}_a`);
      await client.services.update(ID, Version.Index, Spec, { rollback: 'previous' });
      return waited;
    };
    expect((await stack.deploy(pair(2), { wait })).outcome).toBe(outcome);
    expect((await stack.history()).unwritten).toEqual([]);
  });
});

it('a setting that the engine drops is neither a replacement nor a change by another tool', async () => {
  const stack = newStack();
  const older = intercept((request) => {
    const body =
      request.body && JSON.parse(JSON.stringify(request.body, (key, value) => (key === 'Sysctls' ? undefined : value)));
    return client.transport.request({ ...request, body });
  });
  for (const tag of [1, 2])
    expect(
      (await stack.deploy(tagged({ a: tag }, { sysctls: ['net.core.somaxconn=9'] }), { client: older })).outcome,
    ).toBe('well');
  expect(await stack.results()).toEqual(['1 succeeded', '2 succeeded']);
});

it.each([
  ['The swarm does not have a leader.', 3, 'well'],
  ['The swarm does not have a leader.', Infinity, 'unchecked'],
  ['permission denied', 1, 'unchecked'],
])('success needs a last look at the swarm (%s, %d times)', async (message, times, outcome) => {
  const stack = newStack();
  let left = 0;
  const through = intercept(({ path }) =>
    path.startsWith('/services?') && left-- > 0 ? refusal(500, message) : undefined,
  );
  async function wait() {
    left = times;
    return 'well' as const;
  }
  expect((await stack.deploy(pair(1), { client: through, wait })).outcome).toBe(outcome);
});

it.each([
  ['The swarm does not have a leader.', 'well'],
  ['node lost leader status', 'stopped'],
])('a write is repeated only if it surely hasn’t arrived (%s)', async (message, outcome) => {
  let left = 3;
  const through = intercept((request) =>
    isUpdateOfService(request) && left-- > 0 ? refusal(500, message) : undefined,
  );
  expect((await newStack().deploy(pair(1), { client: through })).outcome).toBe(outcome);
});

it('a failure stays one if the last look fails too', async () => {
  const stack = newStack();
  let isCut = false;
  const through = intercept(({ path }) => (isCut && path.startsWith('/services?') ? refusal(403, 'no') : undefined));
  async function wait() {
    isCut = true;
    return 'failed' as const;
  }
  expect((await stack.deploy(pair(1), { client: through, wait })).outcome).toBe('failed');
});

it('Cancel stops the writes that are still to come', async () => {
  const stack = newStack();
  await stack.deploy(pair(1));
  const cancel = new AbortController();
  const through = intercept((request) => void (isUpdateOfService(request) && cancel.abort()));

  const { outcome } = await stack.deploy(pair(2), { client: through, signal: cancel.signal });
  expect([outcome, await stack.describe()]).toEqual(['stopped', 'a:2, b:1']);
});

it('a release that has created only its network is unfinished', async () => {
  const stack = newStack();
  const through = intercept((request) => (isUpdateOfService(request) ? refusal(400, 'no') : undefined));
  await stack.deploy(pair(1), { client: through });
  expect(await stack.results()).toEqual(['1 unfinished']);
});

it('a state that another tool has made has the time of its last write, or the present if its services are gone', async () => {
  const stack = newStack();
  const ageOfNewest = async () => {
    const { records, cluster } = await stack.history();
    return [
      records.at(-1)?.isFound && 'found',
      Date.parse(cluster.time ?? '') - Date.parse(records.at(-1)?.time ?? '') > 30_000,
    ];
  };
  await stack.deployWithDocker(tagged({ a: 1 }));
  await trial.pass(60_000);
  expect(await ageOfNewest()).toEqual(['found', true]);

  await stack.deploy(tagged({ a: 2 }));
  await client.services.remove(`${stack.name}_a`);
  expect(await ageOfNewest()).toEqual(['found', false]);
});

it.each([
  ['reads it', { a: { image: 'x', replikas: 2 } }, 'replikas'],
  ['converts it', { a: { image: 'x', networks: ['lost'] } }, 'lost'],
])('a release sends nothing if Docker refuses its file when it %s', async (_, services, word) => {
  const stack = newStack();
  const release = await stack.release({ services });

  expect(release.refusal).toContain(word);
  await expect(release.prepare(client)).rejects.toThrow(word);
});

describe('a stack with two secrets', () => {
  const fileWith = (...names: string[]) => ({
    ...tagged({ a: 1 }, { secrets: names }),
    secrets: Object.fromEntries(names.map((name) => [name, { file: name }])),
  });

  it('records what each new version is a version of', async () => {
    const stack = newStack();
    await stack.deploy(fileWith('x', 'y'), { files: { x: '1', y: '1' } });
    const { record } = await stack.deploy(fileWith('x', 'y'), { files: { x: '2', y: '2' } });

    const versions = record?.created.filter(({ release }) => release === 2);
    expect(versions?.map(({ name, versionOf }) => name === `${versionOf}_v2`)).toEqual([true, true]);
  });

  it('keeps the one that the files have dropped, also if no kept release needs it', async () => {
    const stack = newStack();
    const files = { x: '1', y: '1' };
    await stack.deploy(fileWith('x', 'y'), { files });
    const { record } = await stack.deploy(fileWith('y'), { files });

    expect(record && listUnneeded(await stack.release(fileWith('y'), { files }), record, [record])).toEqual([]);
  });

  it('only stops if the engine refuses one for another reason than its contents', async () => {
    const through = intercept(({ path }) => (path === '/secrets/create' ? refusal(403, 'forbidden') : undefined));
    const { outcome } = await newStack().deploy(fileWith('x', 'y'), { files: { x: '1', y: '1' }, client: through });
    expect(outcome).toBe('stopped');
  });
});

describe('a migration', () => {
  const file = (tag: number) => ({
    services: {
      web: { image: `acme/web:${tag}`, depends_on: ['migrate', 'db'] },
      admin: { image: `acme/admin:${tag}`, depends_on: ['migrate'] },
      migrate: {
        image: `acme/migrate:${tag}`,
        command: 'true',
        depends_on: ['db'],
        deploy: { mode: 'replicated-job' },
      },
      db: { image: `acme/db:${tag}` },
    },
  });

  it.each([
    ['well', ['db', 'wait db', 'migrate', 'wait migrate', 'web', 'admin', 'wait all'], '2 succeeded'],
    ['failed', ['db', 'wait db', 'migrate', 'wait migrate'], '2 unfinished'],
  ] as const)('runs between its database and its service (%s)', async (result, order, recorded) => {
    const stack = newStack();
    await stack.deploy(file(1));
    const events: string[] = [];
    const short = (name: string) => name.replace(`${stack.name}_`, '');

    const ended = await stack.deploy(file(2), {
      on: { step: ({ step }) => events.push(short(step.name)) },
      async wait({ only }) {
        events.push(`wait ${only?.map(short) ?? 'all'}`);
        return events.at(-1) === 'wait migrate' ? result : 'well';
      },
    });
    expect([ended.outcome, events, (await stack.results()).at(-1)]).toEqual([result, order, recorded]);
  });

  it('that another client overwrites is no failure of ours', async () => {
    const stack = newStack();
    await stack.deploy(file(1));
    const wait = () => stack.hotfix('db', 'FIX=1').then(() => 'failed' as const);
    expect((await stack.deploy(file(2), { wait })).outcome).toBe('replaced');
  });

  it('counts in the wait of a deployment, and not in that of a rollback', async () => {
    const stack = newStack();
    const lastWait = vi.fn(async (_: WaitRequest) => 'well' as const);
    await stack.deploy(file(1));
    await stack.deploy(file(2), { wait: lastWait });
    expect(lastWait.mock.lastCall?.[0].earlierJobs).toEqual([]);

    await stack.rollBack('previous', { wait: lastWait });
    expect(lastWait.mock.lastCall?.[0].earlierJobs).toEqual([`${stack.name}_migrate`]);
  });

  it('isn’t run again by a rollback, and isn’t brought back', async () => {
    const stack = newStack();
    await stack.deploy(file(1));
    await stack.deploy(file(2));
    await stack.rollBack('previous');
    expect(await stack.describe()).toBe('admin:1, db:1, migrate:2, web:1');

    await stack.deploy({ services: { db: file(3).services.db } });
    await stack.rollBack(1);
    expect(await stack.describe()).toBe('admin:1, db:1, web:1');
  });
});

it('a port moves to another service, whatever their order in the file', async () => {
  const stack = newStack();
  const file = (a: number, b: number) => ({
    services: { a: { image: 'acme/a:1', ports: [`${a}:80`] }, b: { image: 'acme/b:1', ports: [`${b}:80`] } },
  });
  await stack.deploy(file(8001, 8002));
  expect((await stack.deploy(file(8002, 8003))).outcome).toBe('well');
  expect((await stack.rollBack('previous')).outcome).toBe('well');
  expect((await stack.deploy(file(8002, 8001))).outcome).toBe('stopped');
});

describe('edited contents', () => {
  const file = (tag = 1) => ({
    ...tagged({ a: tag }, { secrets: ['key'], configs: ['page'] }),
    secrets: { key: { file: 'key' } },
    configs: { page: { file: 'page' } },
  });
  const mounted = async (stack: string) => {
    const { Secrets = [], Configs = [] } =
      (await client.services.inspect(`${stack}_a`)).Spec.TaskTemplate.ContainerSpec ?? {};
    const all = [
      ...Secrets.map((one) => [one.SecretName, one.File?.Name]),
      ...Configs.map((one) => [one.ConfigName, one.File?.Name]),
    ];
    return all.join(' ').replaceAll(`${stack}_`, '');
  };

  it('get the next version at the same path, and earlier contents get their version back', async () => {
    const stack = newStack();
    const deploy = (key: string, page: string) => stack.deploy(file(), { files: { key, page } });
    await deploy('one', 'red');
    await deploy('two', 'red');
    expect(await mounted(stack.name)).toBe('key_v2,key page,page');
    expect((await deploy('two', 'red')).outcome).toBe('unchanged');
    await deploy('one', 'blue');
    expect(await mounted(stack.name)).toBe('key,key page_v2,page');
    await stack.rollBack('previous');
    expect(await mounted(stack.name)).toBe('key_v2,key page,page');
  });

  it('of a secret that Docker has created are compared by the engine', async () => {
    const stack = newStack();
    await stack.deployWithDocker(file(), { files: { key: 'one', page: 'red' } });
    const files = { key: 'two', page: 'red' };
    await stack.deploy(file(2), { files });
    expect(await mounted(stack.name)).toBe('key_v2,key page,page');
  });

  it('go when no kept release needs them, and only if we have created them', async () => {
    const stack = newStack();
    const withPage = (tag: number) => ({
      ...tagged({ a: tag }, { configs: ['page'] }),
      configs: { page: { file: 'page' } },
    });
    await stack.deployWithDocker(withPage(0), { files: { page: 'first' } });
    await stack.deploy(withPage(0), { files: { page: 'second' } });
    const names = async () => (await namesOf('configs', stack.name)).join(' ').replaceAll(`${stack.name}_`, '');

    for (let tag = 1; tag <= 9; tag++) await stack.deploy(withPage(tag), { files: { page: 'third' } });
    expect(await names()).toBe('page page_v2 page_v3');
    await stack.deploy(withPage(10), { files: { page: 'third' } });
    expect(await names()).toBe('page page_v3');
  });

  it('a secret that the files have dropped stays, as it may be the only copy', async () => {
    const stack = newStack();
    await stack.deploy(file(), { files: { key: 'one', page: 'red' } });
    for (let tag = 2; tag <= 12; tag++) await stack.deploy(pair(tag));
    expect(await namesOf('secrets', stack.name)).toEqual([`${stack.name}_key`]);
  });
});
