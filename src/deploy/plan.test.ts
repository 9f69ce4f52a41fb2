import { describe, expect, it } from 'vitest';
import { defaultGate } from '../problems/gate';
import { stops } from '../problems/judgement';
import type { Problem } from '../problems/problem';
import { nodeTimers } from '../simulation/engine/listeners/host-timers';
import type { RegistryAnswer } from '../stack/change/registry';
import { findLostBuilds, findOldBuilds, readBuilds } from './builds';
import { listNewVolumes, planRollback } from './plan-rollback';
import type { ReleaseSettings } from './release';
import { needsLogins } from './rollback';
import type { Way } from './testing/machine';
import { openSwarm, tagged } from './testing/machine';

const { newStack, client, intercept } = await openSwarm();
type Stack = ReturnType<typeof newStack>;

const answer = (body: unknown, status = 200) => ({ status, headers: {}, body });
/** A manager on which each tag leads to this build. */
const withBuild = (Id: string | undefined) =>
  intercept(({ path }) =>
    path.startsWith('/images/') ? (Id ? answer({ Id }) : answer({ message: 'no' }, 404)) : undefined,
  );
const texts = (problems: readonly Problem[]) => problems.map(({ message }) => JSON.stringify(message)).join('\n');

describe('a deployment of the same tag', () => {
  const digest = `sha256:${'1'.repeat(64)}`;
  const found = { kind: 'found', found: { Descriptor: { digest }, Platforms: [] } } as unknown as RegistryAnswer;
  const silent: RegistryAnswer = { kind: 'unknown', why: 'timeout' };
  const asking = (answered: RegistryAnswer) =>
    ({
      resolveImage: 'always',
      registry: new Map([
        ['acme/a:1', answered],
        ['acme/a:2', answered],
      ]),
    }) as const;

  async function find(stack: Stack, file: object, way: Way, build?: string) {
    const builds = new Map([[`${stack.name}_a`, 'old']]);
    return texts(await findOldBuilds(withBuild(build), await stack.release(file, way), way as ReleaseSettings, builds));
  }

  it('stops if the registry has answered for it before, and is silent now', async () => {
    const stack = newStack();
    await stack.deploy(tagged({ a: 1 }), asking(found));

    expect(await find(stack, tagged({ a: 1 }), asking(silent))).toContain('gave no answer');
    expect(await find(stack, tagged({ a: 1 }), asking(found), 'new')).toBe('');
    expect(await find(stack, tagged({ a: 2 }), asking(silent))).toBe('');
    expect(await find(stack, tagged({ a: 1 }), { ...asking(silent), resolveImage: 'changed' })).toBe('');
  });

  it('needs no answer if the file has the digest', async () => {
    const stack = newStack();
    const file = tagged({ a: 1 }, { image: `acme/a:1@${digest}` });
    await stack.deploy(file);
    expect(await find(stack, file, asking(silent))).toBe('');
  });

  it('without a digest stops for a newer build, and otherwise says that a rebuild isn’t rolled out', async () => {
    const stack = newStack();
    await stack.deploy(tagged({ a: 1 }));

    expect(await find(stack, tagged({ a: 1 }), asking(silent), 'new')).toMatch(/^[^\n]*has a newer build[^\n]*$/);
    for (const build of ['old', undefined])
      expect(await find(stack, tagged({ a: 1 }), asking(silent), build)).toMatch(/^[^\n]*Without a digest[^\n]*$/);
    expect(await find(stack, tagged({ a: 1 }, { labels: { new: 'tasks' } }), asking(silent), 'new')).toBe('');
  });

  it('runs a job again anyway', async () => {
    const stack = newStack();
    const file = tagged({ a: 1 }, { deploy: { mode: 'replicated-job', replicas: 0 } });
    await stack.deploy(file);
    expect(await find(stack, file, asking(silent), 'new')).toBe('');
  });

  it('asks the manager only about services without a digest', async () => {
    let lists = 0;
    const containers = ['pinned', 'open', 'foreign'].map((name) => ({
      ImageID: `id-${name}`,
      Labels: { 'com.docker.swarm.service.name': name },
    }));
    const manager = intercept(() => ++lists && answer(containers));
    const pinned = { Name: 'pinned', TaskTemplate: { ContainerSpec: { Image: `a@${digest}` } } };
    const open = { Name: 'open', TaskTemplate: { ContainerSpec: { Image: 'a' } } };

    expect([(await readBuilds(manager, [pinned])).size, lists]).toEqual([0, 0]);
    expect([...(await readBuilds(manager, [pinned, open]))]).toEqual([['open', 'id-open']]);
  });
});

describe('a rollback', () => {
  it('stops if its tag has been rebuilt, and doubts a build that it can’t see', async () => {
    const stack = newStack();
    const containers = [`${stack.name}_a`, 'foreign'].map((name) => ({
      ImageID: 'old',
      Labels: { 'com.docker.swarm.service.name': name },
    }));
    await stack.deploy(tagged({ a: 1, b: 1 }));
    await stack.deploy(
      { services: { ...tagged({ a: 1 }, { labels: { v: '2' } }).services, ...tagged({ b: 2 }).services } },
      { client: intercept(({ path }) => (path.startsWith('/containers/json') ? answer(containers) : undefined)) },
    );
    const find = async (build?: string) =>
      texts(await findLostBuilds(withBuild(build), await stack.rollback('previous')));

    expect((await stack.history()).records[1]?.earlierBuilds).toEqual({ [`${stack.name}_a`]: 'old' });
    expect(await find('new')).toMatch(/^[^\n]*has been rebuilt[^\n]*$/);
    expect(await find('old')).toBe('');
    expect(await find()).toMatch(/Both releases/);
    expect(await find()).not.toContain(`${stack.name}_b`);
  });

  it('has nothing to say about a service whose tasks stay', async () => {
    const stack = newStack();
    for (const note of ['1', '2']) await stack.deploy(tagged({ a: 1 }, { deploy: { replicas: 0, labels: { note } } }));
    expect(await findLostBuilds(withBuild(undefined), await stack.rollback('previous'))).toEqual([]);
  });

  it('needs the logins if its release or a later one has sent them', async () => {
    const stack = newStack();
    for (const tag of [1, 2, 3, 4]) await stack.deploy(tagged({ a: tag }), tag === 2 ? { loginOf: () => 'e30=' } : {});
    const history = await stack.history();
    expect(history.records.slice(0, 3).map((record) => needsLogins(history, record))).toEqual([true, true, false]);
  });

  async function planOf(stack: Stack, to: number | 'previous', isTried = false) {
    const rollback = await stack.rollback(to);
    const change = isTried ? await rollback.prepare(client) : { steps: [], result: [] };
    const { judgements } = await planRollback(
      rollback,
      { change, problems: [], gate: defaultGate },
      { host: nodeTimers },
    );
    return {
      problems: judgements.map(({ problem }) => problem),
      stops: judgements.filter(stops).map(({ code }) => code),
    };
  }

  const withJob = (tag: number) => ({
    services: {
      ...tagged({ a: tag }).services,
      migrate: { image: 'alpine', command: ['echo', `${tag}`], deploy: { mode: 'replicated-job' } },
    },
  });

  it.each(['deploy', 'deployWithDocker'] as const)('names the jobs that have run since (%s)', async (way) => {
    const stack = newStack();
    await stack.deploy(withJob(1));
    await stack[way](withJob(2));
    await newStack().deploy(tagged({ a: 1 }));
    expect(texts((await planOf(stack, 'previous')).problems)).toContain(`${stack.name}_migrate`);
  });

  it('names no job that has run before its release, and no server', async () => {
    const stack = newStack();
    await stack.deploy(withJob(1));
    for (const tag of [2, 3]) await stack.deploy(tagged({ a: tag }, { deploy: { replicas: 1 } }), { prune: false });
    expect((await planOf(stack, 'previous')).problems).toEqual([]);
  });

  it.each([
    ['a cache at a new path', 'acme/a:2', ['new:/cache', 'old:/data'], 'well', ['new']],
    ['a volume that replaced another', 'acme/a:2', ['new:/data'], 'well', []],
    ['the same, in a failed release', 'acme/a:2', ['new:/data'], 'failed', ['new']],
    ['a database', 'postgres:17', ['new:/var/lib/postgresql/data'], 'well', []],
  ] as const)(
    'may leave a volume behind that has no data to lose: %s',
    async (_, image, volumes, outcome, expected) => {
      const stack = newStack();
      const file = (more: object) => ({
        ...tagged({ a: 1 }, more),
        volumes: { old: { name: 'old' }, new: { name: 'new' } },
      });
      await stack.deploy(file({ volumes: ['old:/data'] }));
      await stack.deploy(file({ image, volumes }), { outcome });
      expect([...listNewVolumes(await stack.rollback('previous'))]).toEqual(expected);

      // Once a sound release before the running one has had the volume, it isn't new.
      await stack.deploy(file({ image, volumes, labels: { v: '3' } }), { outcome: 'failed' });
      expect([...listNewVolumes(await stack.rollback(1))]).toEqual(outcome === 'well' ? [] : expected);
    },
  );

  const withSecret = (tag: number, more = {}) => ({
    ...tagged({ a: tag }, { secrets: ['key'], ...more }),
    secrets: { key: { file: 'key' } },
    volumes: { rows: {} },
  });

  it.each([
    ['a good release has replaced', 'two', 'well', ['replaced-secret']],
    ['only a failed release has replaced', 'two', 'failed', []],
    ['no release has replaced', 'one', 'well', []],
  ] as const)('that brings back a secret which %s', async (_, key, outcome, expected) => {
    const stack = newStack();
    await stack.deploy(withSecret(1), { files: { key: 'one' } });
    await stack.deploy(withSecret(2), { files: { key }, outcome });
    expect((await planOf(stack, 1)).stops).toEqual(expected);
  });

  it('doesn’t stop for a secret that a later release has mounted again', async () => {
    const stack = newStack();
    for (const [tag, key] of ['one', 'two'].entries()) await stack.deploy(withSecret(tag), { files: { key } });
    await stack.deploy(withSecret(3), { files: { key: 'one' }, outcome: 'failed' });
    expect([(await planOf(stack, 1)).stops, (await planOf(stack, 2)).stops]).toEqual([[], []]);
  });

  it.each([
    [{}, []],
    [
      {
        image: 'postgres:17',
        environment: { POSTGRES_PASSWORD_FILE: '/run/secrets/key' },
        volumes: ['rows:/var/lib/postgresql/data'],
      },
      ['replaced-secret'],
    ],
  ])('over a release of 0.9.0 stops only for a database’s password (%#)', async (more, expected) => {
    const stack = newStack();
    for (const key of ['one', 'two']) await stack.deploy(withSecret(1, more), { files: { key } });
    const rollback = await stack.rollback(1);
    const records = rollback.history.records.map(({ before: _, ...record }) => record);

    const facts = { change: { steps: [], result: [] }, problems: [], gate: defaultGate };
    const plan = await planRollback({ ...rollback, history: { ...rollback.history, records } }, facts, {
      host: nodeTimers,
    });
    expect(plan.judgements.filter(stops).map(({ code }) => code)).toEqual(expected);
  });

  it('is tried on a copy, and stopped if the earlier release can’t start there', async () => {
    const stack = newStack();
    const file = (command: string) => ({ services: { a: { image: 'alpine', command: ['sh', '-c', command] } } });
    await stack.deploy(file('exit 1'));
    for (const seconds of [1, 2]) await stack.deploy(file(`sleep 9999${seconds}`));

    const listStops = async (to: number) => (await planOf(stack, to, true)).stops;
    expect(await listStops(1)).toEqual(['update-paused']);
    expect([await listStops(2), await listStops(3)]).toEqual([[], []]);
  });
});
