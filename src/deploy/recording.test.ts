import fs from 'node:fs';
import { describe, expect, it, vi } from 'vitest';
import { readCluster } from '../stack/snapshot/read-swarm';
import { awaitTurn, findOpenRecord, isOutdatedPlan, OutdatedPlan } from './recording';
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
    await stack.deploy(tagged({ a: 1 }), { client: through, dialogs: { onRecorded } });

    const open = findOpenRecord(await readCluster(client), stack.name, clock);
    if (!open) throw new Error('the record is not open');
    async function relabel(labels: object) {
      const { ID, Version, Spec } = await client.configs.inspect(`${stack.name}.release.1`);
      await client.configs.update(ID, Version.Index, { Name: Spec.Name, Labels: { ...Spec.Labels, ...labels } });
    }
    return { stack, open, relabel };
  }

  async function countSeconds(open: Awaited<ReturnType<typeof begin>>['open'], atSecond: (second: number) => unknown) {
    let seconds = 0;
    await awaitTurn(client, open, { now: () => seconds * 1_000, sleep: async () => atSecond(++seconds) });
    return seconds;
  }

  it('counts as dead only if both clocks say so', async () => {
    const { stack } = await begin();
    const isOpen = async (ahead: number) =>
      findOpenRecord(await readCluster(client), stack.name, { now: () => clock.now() + ahead }) !== undefined;

    expect(await isOpen(3_600_000)).toBe(true);
    await trial.pass(60_000);
    expect([await isOpen(-3_600_000), await isOpen(0)]).toEqual([true, false]);
  });

  it('holds up only its own stack, and only until its last write', async () => {
    const { stack } = await begin();
    const other = newStack();
    await other.deploy(tagged({ a: 1 }), { dialogs: { wait: async () => 'well' } });
    const cluster = await readCluster(client);

    expect([stack, other].map(({ name }) => findOpenRecord(cluster, name, clock) !== undefined)).toEqual([true, false]);
  });

  it('is awaited while it renews its record, until it ends or withdraws it', async () => {
    const { stack, open, relabel } = await begin();
    expect(await countSeconds(open, () => {})).toBe(31);
    expect(await countSeconds(open, (second) => second === 20 && relabel({ 'swarmscope.release.beat': 'x' }))).toBe(51);
    expect(await countSeconds(open, (second) => second === 3 && relabel({ 'swarmscope.release.result': 'sent' }))).toBe(
      3,
    );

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
  expect([new OutdatedPlan('x'), new Error('x')].map(isOutdatedPlan)).toEqual([true, false]);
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
    expect(records.slice(0, 3).map((record) => `${record.result} ${images(record)}`)).toEqual([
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
  expect(record).toMatchObject({ number: 1, result: 'succeeded', sender: 'ann@laptop', defaulted: ['MODE'] });
  expect(record?.commit).toEqual({ hash: 'b'.repeat(40), hasEdits: true, ancestors: ['a'.repeat(40)] });

  await stack.rollBack(1);
  expect(await stack.describe()).toBe('web:1 MODE=safe');
});
