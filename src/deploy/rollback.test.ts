import { describe, expect, it, vi } from 'vitest';
import { removeObjects } from './clean-up';
import { makeRollback } from './rollback';
import { openSwarm, tagged } from './testing/machine';

const { newStack, client, trial, intercept, dropAt } = await openSwarm();

const pair = (tag: number) => tagged({ a: tag, b: tag });
const refusal = (status: number, message: string) => ({ status, headers: {}, body: { message } });
const networks = async () => (await client.networks.list()).map(({ Name }) => Name);

describe('a rollback', () => {
  it('to the previous release goes one deployment further back each time, and skips failures and repeats', async () => {
    const stack = newStack();
    for (const [tag, outcome] of [
      [1, 'well'],
      [2, 'sent'],
      [3, 'failed'],
      [4, 'well'],
      [4, 'well'],
    ] as const) {
      await stack.deploy(pair(tag), { outcome: outcome === 'sent' ? 'abandoned' : outcome });
      if (tag === 4) await stack.hotfix('a', 'FIX=1');
    }

    for (const state of ['a:4, b:4', 'a:4 FIX=1, b:4', 'a:4, b:4', 'a:2, b:2']) {
      await stack.rollBack('previous');
      expect(await stack.describe()).toBe(state);
    }
    // Rollbacks count among the ten records, so the first release has gone.
    await expect(stack.rollBack('previous')).rejects.toThrow('no earlier release');
  });

  it('after a new deployment goes back to what that has replaced, and then past the rollback', async () => {
    const stack = newStack();
    for (const tag of [1, 2, 3]) await stack.deploy(pair(tag));
    await stack.rollBack('previous');
    await stack.deploy(pair(4));

    for (const state of ['a:2, b:2', 'a:1, b:1']) {
      await stack.rollBack('previous');
      expect(await stack.describe()).toBe(state);
    }
  });

  it('without a target takes back only a failed or unfinished release, and only once', async () => {
    const stack = newStack();
    await expect(stack.rollBack('automatic')).rejects.toThrow('has no stack');
    await stack.deploy(pair(1));
    await stack.deploy(pair(2));
    await expect(stack.rollBack('automatic')).rejects.toThrow('release 2 of s');

    for (const way of [{ outcome: 'failed' as const }, { client: dropAt(2, false) }]) {
      await stack.deploy(pair(3), way);
      await stack.rollBack('automatic', { client: dropAt(1, false) });
      await stack.rollBack('automatic');
      expect(await stack.describe()).toBe('a:2, b:2');
      await expect(stack.rollBack('automatic')).rejects.toThrow('was seen working');
    }

    await stack.deploy(pair(4), { outcome: 'failed' });
    await stack.hotfix('a', 'FIX=1');
    await expect(stack.rollBack('automatic')).rejects.toThrow('another tool has made');
  });

  it('of a second try passes the first one, which has never worked', async () => {
    const stack = newStack();
    const file = (command: string) => ({
      services: { a: { image: 'alpine', command, environment: { RUNS: command } } },
    });
    await stack.deploy(file('sleep 99999'));
    await stack.deploy(file('false'), { outcome: 'abandoned' });
    await trial.pass(60_000);

    const { rollback } = await stack.deploy(file('false'), { outcome: 'real', request: { failureAction: 'rollback' } });
    expect([rollback?.outcome, await stack.describe()]).toEqual(['well', 'alpine:latest RUNS=sleep 99999']);
    expect(await stack.results()).toEqual(['1 succeeded', '2 failed', '3 failed', '4 succeeded']);
  });

  it('removes a first release only if that has failed', async () => {
    const good = newStack();
    await good.deploy(pair(1));
    await expect(good.rollBack('previous')).rejects.toThrow('no earlier release');

    const bad = newStack();
    await bad.deploy(pair(1), { client: dropAt(3, false) });
    expect((await bad.rollBack('previous')).outcome).toBe('unchanged');
    expect([await bad.describe(), (await networks()).includes(`${bad.name}_default`)]).toEqual(['', false]);

    const failed = newStack();
    await failed.deploy(pair(1), { outcome: 'failed' });
    await failed.rollBack('previous');
    expect(await failed.describe()).toBe('');
  });

  it('to a number needs a release that is kept, and was sent as a whole', async () => {
    const stack = newStack();
    await stack.deploy(pair(1), { outcome: 'failed' });
    await stack.deploy(pair(2), { client: dropAt(2, false, false) });
    await stack.deploy(pair(3), { client: dropAt(2, false) });
    await stack.deploy(pair(4));

    await expect(stack.rollBack(9)).rejects.toThrow('It has these: 1, 2, 3, 4');
    for (const number of [2, 3]) await expect(stack.rollBack(number)).rejects.toThrow('never sent as a whole');
    await stack.rollBack(1);
    expect(await stack.describe()).toBe('a:1, b:1');
  });

  it.each([
    ['failed', false],
    ['well', true],
  ] as const)('removes the new network only of a release that has failed (%s)', async (outcome, stays) => {
    const stack = newStack();
    await stack.deploy(pair(1));
    await stack.deploy({ ...tagged({ a: 2, b: 2 }, { networks: ['back'] }), networks: { back: {} } }, { outcome });
    await stack.rollBack('previous');

    expect((await networks()).includes(`${stack.name}_back`)).toBe(stays);
    expect(await networks()).toContain(`${stack.name}_default`);
    if (!stays) await expect(stack.rollBack(2)).rejects.toThrow(`needs the network ${stack.name}_back, which is gone`);
  });

  it('names a new network that another stack has joined meanwhile', async () => {
    const stack = newStack();
    await stack.deploy(pair(1));
    await stack.deploy(
      { ...tagged({ a: 2, b: 2 }, { networks: ['back'] }), networks: { back: {} } },
      { outcome: 'failed' },
    );
    const TaskTemplate = { ContainerSpec: { Image: 'nginx' }, Networks: [{ Target: `${stack.name}_back` }] };
    await client.services.create({ Name: `guest-${stack.name}`, TaskTemplate });
    expect((await stack.rollBack('previous')).staying).toMatchObject([{ name: `${stack.name}_back` }]);
  });

  it.each([
    ['network is in use by task 1', 2, 2, []],
    ['network is in use by task 1', Infinity, 29, ['networks']],
    ['permission denied', 1, 0, ['networks']],
  ])('waits only for tasks that still hold a new network (%s, %d times)', async (message, times, pauses, staying) => {
    const { name } = newStack();
    await client.networks.create({ Name: name, Driver: 'overlay', Labels: { 'com.docker.stack.namespace': name } });
    let left = times;
    const through = intercept(({ method }) => (method === 'DELETE' && left-- > 0 ? refusal(400, message) : undefined));
    const pause = vi.fn(async () => {});

    const stay = await removeObjects(through, name, [{ kind: 'networks', name, release: 1 }], pause, async () => true);
    expect([stay.map(({ kind }) => kind), pause.mock.calls.length]).toEqual([staying, pauses]);
  });

  it('brings a server back whose broken version has completed like a job', async () => {
    const stack = newStack();
    const broken = { image: 'alpine', command: 'true', deploy: { restart_policy: { condition: 'on-failure' } } };
    await stack.deploy({ services: { a: { image: 'acme/a:1' } } });
    await stack.deploy({ services: { a: broken } }, { outcome: 'failed' });

    await stack.rollBack('automatic');
    expect(await stack.describe()).toBe('a:1');
  });

  it('finds a secret that was created anew, and sends nothing without it', async () => {
    const stack = newStack();
    await stack.deploy(
      { ...tagged({ a: 1 }, { secrets: ['key'] }), secrets: { key: { file: 'key', name: 'rotated' } } },
      { files: { key: 'one' } },
    );
    await stack.deploy(tagged({ a: 2 }));
    await client.secrets.remove('rotated');
    await expect(stack.rollBack('previous')).rejects.toThrow('needs the secret rotated, which is gone');

    const { ID } = await client.secrets.create({ Name: 'rotated', Data: btoa('content') });
    await stack.rollBack('previous');
    expect(JSON.stringify((await client.services.inspect(`${stack.name}_a`)).Spec)).toContain(ID);
  });

  const paced = (tag: number, labels = {}) =>
    tagged(
      { a: tag },
      { deploy: { replicas: 0, labels, update_config: { parallelism: 1 }, rollback_config: { parallelism: 5 } } },
    );

  /** With a login to send, a rollback can't use the engine's own. */
  const withLogin = { loginOf: () => btoa('{"username":"ann"}'), request: { withRegistryAuth: true } };

  it('replaces tasks at the pace of rollback_config, and ends with the release’s own spec', async () => {
    const stack = newStack();
    const pace = async () => (await client.services.inspect(`${stack.name}_a`)).Spec.UpdateConfig?.Parallelism;
    const seen: unknown[] = [];
    async function wait() {
      seen.push(await pace());
      return 'well' as const;
    }

    await stack.deploy(paced(1));
    for (const next of [paced(2), paced(1, { team: 'red' })]) {
      await stack.deploy(next);
      await stack.rollBack('previous', { ...withLogin, wait });
      seen.push(await pace());
    }
    expect(seen).toEqual([5, 1, 1, 1, 1]);
    expect((await stack.results()).at(-1)).toBe('5 succeeded');
  });

  it('writes each service once if it has no pace of its own, or if it is gone', async () => {
    const stack = newStack();
    for (const tag of [1, 2]) await stack.deploy(tagged({ a: tag }));
    expect((await stack.rollback(1, withLogin)).paced).toBeUndefined();

    await stack.deploy(paced(3));
    await stack.deploy(tagged({ b: 4 }));
    expect((await stack.rollback(3)).paced).toBeUndefined();
  });

  it('leaves a change alone that another client has made before its last writes', async () => {
    const stack = newStack();
    for (const tag of [1, 2]) await stack.deploy(paced(tag));
    const wait = () => stack.hotfix('a', 'FIX=1').then(() => 'well' as const);

    const { outcome } = await stack.rollBack('previous', { ...withLogin, wait });
    expect([outcome, await stack.describe(), (await stack.results()).at(-2)]).toEqual([
      'replaced',
      'a:1 FIX=1',
      '3 unfinished',
    ]);
  });

  it.each(['network', 'config'] as const)(
    'needs each %s of its release, and none that Docker has built in',
    async (kind) => {
      const stack = newStack();
      const name = `own-${kind}`;
      const file = (a: object) => ({
        services: { a: { image: 'acme/a:1', deploy: { replicas: 0 }, ...a } },
        networks: { own: { name }, outer: { name: 'host', external: true } },
        configs: { own: { name, file: 'page' } },
      });
      const files = { page: 'one' };
      await stack.deploy(file({ networks: ['outer'] }), { files });
      await stack.deploy(file({ [`${kind}s`]: ['own'] }), { files });
      await stack.deploy(tagged({ a: 3 }));
      await client[`${kind}s`].remove(name);

      await expect(stack.rollback(2)).rejects.toThrow(`needs the ${kind} ${name}, which is gone`);
      expect((await stack.rollBack(1)).outcome).toBe('well');
    },
  );

  it.each([
    ['the engine refuses them', 'POST', 'stopped', 'a:1'],
    ['another client changes the service right before them', 'GET', 'replaced', 'a:1 FIX=1'],
  ])('has stopped at its last writes if %s', async (_, method, expected, state) => {
    const stack = newStack();
    for (const tag of [1, 2]) await stack.deploy(paced(tag));
    let isArmed = false;
    const through = intercept((request) => {
      if (!isArmed || request.method !== method || !request.path.startsWith('/services/')) return undefined;

      isArmed = false;
      return method === 'POST' ? refusal(400, 'no') : stack.hotfix('a', 'FIX=1');
    });
    async function wait() {
      isArmed = true;
      return 'well' as const;
    }

    const { outcome } = await stack.rollBack('previous', { ...withLogin, client: through, wait });
    expect([outcome, await stack.describe()]).toEqual([expected, state]);
  });

  it.each([
    ['has completed', ['true'], 'alpine:3.20'],
    ['still runs', ['sleep', '99999'], 'alpine:3.19'],
  ])('runs a service that may end again only if it is a server: it %s', async (_, command, image) => {
    const stack = newStack();
    const deploy = { restart_policy: { condition: 'on-failure' } };
    for (const tag of ['3.19', '3.20'])
      await stack.deploy({ services: { a: { image: `alpine:${tag}`, command, deploy } } });

    await stack.rollBack(1);
    expect(await stack.describe()).toBe(image);
  });

  it('finds the config with a service’s credentials by its name', async () => {
    const stack = newStack();
    const { ID } = await client.configs.create({ Name: 'login', Data: btoa('{}') });
    await stack.deploy(tagged({ a: 1 }));
    const history = await stack.history();
    const ContainerSpec = { Image: 'acme/a:2', Privileges: { CredentialSpec: { Config: 'login' } } };
    const services = [{ Name: `${stack.name}_a`, TaskTemplate: { ContainerSpec } }];

    const rollback = makeRollback(history, { target: (await stack.rollback(1)).target, services }, undefined);
    expect(JSON.stringify((await rollback.prepare(client)).steps[0]?.request.body)).toContain(`"Config":"${ID}"`);
  });

  it('has nothing to remove if an object is gone already', async () => {
    const gone = { kind: 'secrets', name: 'gone', release: 1 } as const;
    expect(
      await removeObjects(
        client,
        'any',
        [gone],
        async () => {},
        async () => true,
      ),
    ).toEqual([]);
  });

  it('that dies at that pace is unfinished, and the next one finishes it', async () => {
    const stack = newStack();
    for (const tag of [1, 2, 3]) await stack.deploy(paced(tag));
    let isDead = false;
    const through = intercept(() => (isDead ? Promise.reject(new Error('killed')) : undefined));
    async function wait() {
      isDead = true;
      return 'well' as const;
    }
    await stack.rollBack('previous', { ...withLogin, client: through, wait });
    expect((await stack.results()).at(-1)).toBe('4 unfinished');

    await stack.rollBack('previous');
    const { UpdateConfig } = (await client.services.inspect(`${stack.name}_a`)).Spec;
    expect([await stack.describe(), UpdateConfig?.Parallelism]).toEqual(['a:2', 1]);
  });

  it('replaces no task for a restart that came later', async () => {
    const stack = newStack();
    const file = (team: string) => ({ services: { a: { image: 'acme/a:1', deploy: { labels: { team } } } } });
    await stack.deploy(file('red'));
    await stack.deploy(file('blue'));
    const { ID, Version, Spec } = await client.services.inspect(`${stack.name}_a`);
    await client.services.update(ID, Version.Index, {
      ...Spec,
      TaskTemplate: { ...Spec.TaskTemplate, ForceUpdate: 1 },
    });
    await trial.pass(60_000);

    const tasks = async () => (await client.tasks.list({ service: [ID] })).length;
    const before = await tasks();
    await stack.rollBack('previous');
    expect([await tasks(), await stack.results()]).toEqual([before, ['1 succeeded', '2 succeeded', '3 succeeded']]);
  });
});
