import fs from 'node:fs';
import { describe, expect, it, vi } from 'vitest';
import { say } from '../formats/message';
import { summarizeFacts } from '../stack/releases/facts';
import { readCluster } from '../stack/snapshot/read-swarm';
import { awaitTurn, findHeldRecord, isOutdatedPlan, OutdatedPlan } from './ownership';
import { openSwarm, tagged } from './testing/machine';

const { newStack, client, trial, clock, intercept } = await openSwarm();

const sample = (name: string) => fs.readFileSync(new URL(`testing/${name}`, import.meta.url), 'utf8');

describe('a run that is sending', () => {
  /** Leaves a record behind, as a run does that dies before its first service. */
  async function begin() {
    const stack = newStack();
    let isDead = false;
    const through = intercept(() => (isDead ? Promise.reject(new Error('killed')) : undefined));
    function onRecorded() {
      isDead = true;
    }
    await stack.deploy(tagged({ a: 1 }), { client: through, on: { owned: onRecorded } });

    const open = findHeldRecord(await readCluster(client), stack.name, clock);
    if (!open) throw new Error('the record is not open');
    async function relabel(labels: object) {
      const { ID, Version, Spec } = await client.configs.inspect(`${stack.name}.release.1`);
      await client.configs.update(ID, Version.Index, { Name: Spec.Name, Labels: { ...Spec.Labels, ...labels } });
    }
    return { stack, open, relabel };
  }

  async function countSeconds(open: Awaited<ReturnType<typeof begin>>['open'], atSecond: (second: number) => unknown) {
    let seconds = 0;
    await awaitTurn(client, open, { ...clock, now: () => seconds * 1_000, sleep: async () => atSecond(++seconds) });
    return seconds;
  }

  it('counts as dead only if both clocks say so', async () => {
    const { stack } = await begin();
    const isOpen = async (ahead: number) =>
      findHeldRecord(await readCluster(client), stack.name, { now: () => clock.now() + ahead }) !== undefined;

    expect(await isOpen(3_600_000)).toBe(true);
    await trial.pass(60_000);
    expect([await isOpen(-3_600_000), await isOpen(0)]).toEqual([true, false]);
  });

  it('holds up only its own stack, and only until its last write', async () => {
    const { stack } = await begin();
    const other = newStack();
    await other.deploy(tagged({ a: 1 }), { wait: async () => 'well' });
    const cluster = await readCluster(client);

    expect([stack, other].map(({ name }) => findHeldRecord(cluster, name, clock) !== undefined)).toEqual([true, false]);
  });

  it('is awaited while it renews its record, until it ends or withdraws it', async () => {
    const { stack, open, relabel } = await begin();
    expect(await countSeconds(open, () => {})).toBe(31);
    expect(await countSeconds(open, (second) => second === 20 && relabel({ 'swarmscope.release.beat': 'x' }))).toBe(51);
    expect(
      await countSeconds(open, (second) => second === 3 && relabel({ 'swarmscope.release.beat': undefined })),
    ).toBe(3);

    await client.configs.remove(`${stack.name}.release.1`);
    expect(await countSeconds(open, () => {})).toBe(1);
  });

  it('is not taken for gone if the swarm can’t be read', async () => {
    const { open } = await begin();
    const refusing = intercept(() => ({ status: 500, headers: {}, body: { message: 'broken' } }));
    await expect(awaitTurn(refusing, open, clock)).rejects.toThrow('broken');
  });
});

it('only an outdated plan is made again', () => {
  expect([new OutdatedPlan(say('x')), new Error('x')].map(isOutdatedPlan)).toEqual([true, false]);
});

describe('saved states', () => {
  const savedAs = (text: string) => ({ path: '/state/s.json', text, remove: vi.fn(async () => {}) });
  const spec = (stack: string, key: string, tag: number) => ({
    Name: `${stack}_${key}`,
    Labels: { 'com.docker.stack.namespace': stack },
    TaskTemplate: { ContainerSpec: { Image: `acme/${key}:${tag}` } },
    Mode: { Replicated: { Replicas: 0 } },
  });
  const images = ({ services }: { services: readonly { TaskTemplate: { ContainerSpec?: { Image?: string } } }[] }) =>
    services.map(({ TaskTemplate }) => TaskTemplate.ContainerSpec?.Image?.replace('acme/', '')).join(' ');

  it('of format 1 become releases with the first deployment, and their file goes', async () => {
    const stack = newStack('sample');
    await stack.deployWithDocker({ services: { ...tagged({ db: 2, web: 2 }).services } });
    const saved = savedAs(sample('saved-1.json'));

    const { records, unwritten } = await stack.history({ saved });
    expect(records.map(images)).toEqual(['postgres:16', 'db:2 web:2']);
    expect(records[0]?.services[0]?.TaskTemplate.Networks?.[0]?.Target).toBe('sample_default');
    expect([unwritten.length, saved.remove.mock.calls.length]).toEqual([2, 0]);

    await stack.deploy(tagged({ db: 3, web: 3 }), { saved });
    expect(await stack.results()).toEqual(['1 found', '2 succeeded', '3 succeeded']);
    expect(saved.remove).toHaveBeenCalledOnce();

    // A file that has stayed, or that another machine has, adds nothing.
    const later = await stack.history({ saved });
    expect([later.records.length, later.saved]).toEqual([3, undefined]);
  });

  it('keep their results and removals, and leave out what was taken back', async () => {
    const { name, history } = newStack();
    const [a1, a2, a3, a4, b1] = [...[1, 2, 3, 4].map((tag) => spec(name, 'a', tag)), spec(name, 'b', 1)];
    const state = (status: string, running: unknown[], written: unknown[]) => {
      return {
        time: '2027-01-05T10:00:00.000Z',
        status,
        running,
        written,
        networks: {},
        created: [],
        sendsLogins: false,
      };
    };
    const states = [
      state(
        'succeeded',
        [],
        [
          { name: a1?.Name, after: a1 },
          { name: b1?.Name, after: b1 },
        ],
      ),
      state('restored', [a1, b1], [{ name: a1?.Name, after: a4 }]),
      state('failed', [a1, b1], [{ name: a1?.Name }, { name: b1?.Name, after: null }]),
      state('sending', [a2], [{ name: a1?.Name, after: a3 }]),
    ];

    const { records } = await history({ saved: savedAs(JSON.stringify({ version: 1, states })) });
    expect(records.slice(0, 3).map((record) => `${summarizeFacts(record)} ${images(record)}`)).toEqual([
      'succeeded a:1 b:1',
      'failed a:2',
      'unfinished a:3',
    ]);
  });

  it.each(['{"version": 1, "sta', '{"version": 2, "states": []}'])(
    'stop the run if they can’t be read: %s',
    async (text) => {
      await expect(newStack().history({ saved: savedAs(text) })).rejects.toThrow('/state/s.json is damaged');
    },
  );
});

it('a record of format 1 opens whole, and a rollback returns to it', async () => {
  const stack = newStack('stored');
  await client.configs.create(JSON.parse(sample('record-1.json')));
  await stack.deploy(tagged({ web: 2 }));

  const [record] = (await stack.history()).records;
  expect(record).toMatchObject({
    number: 1,
    written: 'wholly',
    verdict: 'good',
    sender: 'ann@laptop',
    defaulted: ['MODE'],
  });
  expect(record?.commit).toEqual({ hash: 'b'.repeat(40), hasEdits: true, ancestors: ['a'.repeat(40)] });

  await stack.rollBack(1);
  expect(await stack.describe()).toBe('web:1 MODE=safe');
});

it('a record of format 2 opens whole', async () => {
  await client.configs.create(JSON.parse(sample('record-2.json')));
  const [record] = (await newStack('second').history()).records;

  expect(record).toMatchObject({ number: 2, written: 'wholly', verdict: 'bad', failedIn: 'traffic' });
  expect(record).toMatchObject({ before: { second_web: 'well' }, given: ['MODE'], withheld: ['second_web'] });
  expect(record?.commit).toMatchObject({ time: 1_799_000_000, isShallow: true });
  expect(record?.services[0]?.TaskTemplate.ContainerSpec?.Env).toEqual(['API_TOKEN=(hidden)', 'MODE=safe']);
});

describe('a run writes only while it owns the stack', () => {
  const migrating = (tag: number) => ({
    services: {
      ...tagged({ web: tag }, { depends_on: ['migrate'] }).services,
      migrate: { image: `acme/migrate:${tag}`, command: 'true', deploy: { mode: 'replicated-job' } },
    },
  });
  const isHeld = async ({ name }: { name: string }) =>
    findHeldRecord(await readCluster(client), name, clock) !== undefined;

  it.each([
    [true, 'replaced', 'migrate:2, web:1'],
    [false, 'well', 'migrate:2, web:2'],
  ])('and so sends no more after a nap, if it was taken over meanwhile (%s)', async (isTakenOver, outcome, state) => {
    const stack = newStack();
    await stack.deploy(migrating(1));
    async function wait({ only }: { only: unknown }) {
      await trial.pass(60_000);
      if (only && isTakenOver) await stack.rollBack('automatic');
      return 'well' as const;
    }

    const ending = await stack.deploy(migrating(2), { wait });
    expect([ending.outcome, await stack.describe()]).toEqual([outcome, state]);
  });

  it('also if it records nothing new', async () => {
    const stack = newStack();
    await stack.deploy(migrating(1));
    const held: boolean[] = [];
    async function wait() {
      held.push(await isHeld(stack));
      return 'well' as const;
    }

    expect((await stack.deploy(migrating(1), { wait })).record).toBeUndefined();
    expect([held, await stack.results()]).toEqual([[true, false], ['1 succeeded']]);
  });

  it('and a run that has planned before that has to plan again', async () => {
    const stack = newStack();
    await stack.deploy(migrating(1));
    const holding = Promise.withResolvers<void>();
    const letGo = Promise.withResolvers<void>();
    function owned() {
      holding.resolve();
      return letGo.promise;
    }

    let first: Promise<unknown> | undefined;
    function planned() {
      first = stack.deploy(migrating(1), { on: { owned } });
      return holding.promise;
    }
    await expect(stack.deploy(migrating(2), { on: { planned } })).rejects.toThrow('Another run has begun');

    letGo.resolve();
    expect(await first).toMatchObject({ outcome: 'well' });
  });

  it('and shows that it is alive until its last write', async () => {
    const stack = newStack();
    let beat: (() => unknown) | undefined;
    function repeat(_: number, act: () => unknown) {
      beat = act;
      return { [Symbol.dispose]: () => (beat = undefined) };
    }
    const held: boolean[] = [];
    async function wait() {
      await trial.pass(60_000);
      await beat?.();
      held.push(await isHeld(stack));
      return 'well' as const;
    }

    await stack.deploy(migrating(1), { wait, surface: { clock: { ...clock, repeat } } });
    expect([held, beat]).toEqual([[true, false], undefined]);
  });

  it.each(['/configs/create', '/services/'])('and lets go of it if the engine refuses %s', async (route) => {
    const stack = newStack();
    await stack.deploy(tagged({ a: 1 }));
    const refuse = ({ method, path }: { method: string; path: string }) =>
      method === 'POST' && path.startsWith(route) ? { status: 403, headers: {}, body: { message: 'no' } } : undefined;

    await stack.deploy(tagged({ a: 2 }), { client: intercept(refuse) }).catch(() => {});
    expect([await isHeld(stack), await stack.results()]).toEqual([false, ['1 succeeded']]);
  });

  it('and cleans up nothing once a later run has claimed it', async () => {
    const stack = newStack();
    for (let tag = 1; tag <= 10; tag++) await stack.deploy(tagged({ a: tag }));
    const deletions: string[] = [];
    const through = intercept(({ method, path }) => void (method === 'DELETE' && deletions.push(path)));
    const wait = () => stack.deploy(tagged({ a: 11 })).then(() => 'well' as const);

    expect([(await stack.deploy(tagged({ a: 11 }), { client: through, wait })).outcome, deletions]).toEqual([
      'well',
      [],
    ]);
  });

  it('and keeps the verdict that the earlier run has noted since the plan', async () => {
    const stack = newStack();
    const planning = Promise.withResolvers<void>();
    const waiting = Promise.withResolvers<void>();
    async function wait() {
      waiting.resolve();
      await planning.promise;
      return 'failed' as const;
    }
    const first = stack.deploy(tagged({ a: 1 }), { wait });
    await waiting.promise;

    await stack.deploy(tagged({ a: 2 }), { on: { planned: () => Promise.all([planning.resolve(), first]) } });
    expect(await stack.results()).toEqual(['1 failed', '2 succeeded']);
  });

  it('and waits for a run of 0.9.0', async () => {
    const spec = JSON.parse(sample('record-1.json'));
    const withResult = (result: string) => ({
      Spec: { ...spec, Labels: { ...spec.Labels, 'swarmscope.release.result': result } },
    });
    const isAwaited = (result: string) =>
      findHeldRecord({ records: [withResult(result)] }, 'stored', clock) !== undefined;
    expect(['sending', 'sent'].map(isAwaited)).toEqual([true, false]);
  });
});

it.each([
  ['raft: failed to process the request: node lost leader status', 500, 5, '1 failed'],
  ['socket hang up', undefined, 2, '1 failed'],
  ['permission denied', 500, 1, '1 sent'],
])('a failure is noted in spite of "%s"', async (message, status, times, expected) => {
  const stack = newStack();
  let left = 0;
  const through = intercept(({ path }) => {
    if (!path.startsWith('/configs/') || left-- <= 0) return undefined;
    return status ? { status, headers: {}, body: { message } } : Promise.reject(new Error(message));
  });
  async function wait() {
    left = times;
    return 'failed' as const;
  }

  await stack.deploy(tagged({ a: 1 }), { client: through, wait });
  expect(await stack.results()).toEqual([expected]);
});

it('a name never gets other contents while a record has it', async () => {
  const stack = newStack();
  const file = { ...tagged({ a: 2 }, { configs: ['page'] }), configs: { page: { file: 'page' } } };
  const mounted = async () =>
    (await client.services.inspect(`${stack.name}_a`)).Spec.TaskTemplate.ContainerSpec?.Configs?.[0]?.ConfigName;
  await stack.deploy(tagged({ a: 1 }));

  const names = [];
  for (const page of ['red', 'blue']) {
    await stack.deploy(file, { files: { page }, outcome: 'failed' });
    names.push(await mounted());
    await stack.rollBack('automatic');
  }
  expect(names).toEqual([`${stack.name}_page`, `${stack.name}_page_v2`]);
  await expect(stack.rollBack(2)).rejects.toThrow('which is gone');
});
