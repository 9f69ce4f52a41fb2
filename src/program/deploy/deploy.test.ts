import fs from 'node:fs';
import path from 'node:path';
import { PassThrough } from 'node:stream';
import { expect, it, onTestFinished, vi } from 'vitest';
import { EngineClient } from '../../client/engine-client';
import { openDeploymentFile } from '../../client/node/deployment-files';
import { openSimulation } from '../../client/simulation';
import { nodeTimers } from '../../simulation/engine/listeners/host-timers';
import { listenHttp } from '../../simulation/engine/listeners/http-listener';
import { plan, planWithoutProject } from '../plan';
import { folderWith, run } from '../testing/run';
import { deploy } from './command';

/** Serves a swarm that advances its clock whenever a client lists the tasks, so that no wait takes real time. */
async function openSwarm(files: Readonly<Record<string, string>> = {}) {
  const folder = folderWith({ '.git/HEAD': '', ...files });
  const simulation = await openSimulation({ host: nodeTimers, paused: true });
  const client = new EngineClient(simulation.transportFor('swarm-1'));
  const hooks = { beforeWrite: async (_path: string): Promise<unknown> => undefined };
  const writes: string[] = [];
  const reads: string[] = [];

  const listener = await listenHttp({ kind: 'unix', path: `${folder}/s` }, async (request) => {
    if (request.method === 'GET') reads.push(request.path);
    if (request.method !== 'GET') {
      writes.push(request.path);
      await hooks.beforeWrite(request.path);
    } else if (request.path.includes('/info')) await client.lab.step({ milliseconds: 40_000 });
    return simulation.live.request('swarm-1', request);
  });
  vi.stubEnv('XDG_STATE_HOME', `${folder}/state`);
  onTestFinished(async () => {
    vi.unstubAllEnvs();
    await listener.close();
    await simulation.close();
  });

  const start = (...args: string[]) => {
    writes.length = 0;
    reads.length = 0;
    vi.spyOn(process, 'cwd').mockReturnValue(folder);
    return run(deploy, '--host', `unix://${folder}/s`, ...args);
  };
  return {
    folder,
    client,
    hooks,
    writes,
    reads,
    start,
    release(services: object, ...args: string[]) {
      fs.writeFileSync(`${folder}/shop.yml`, JSON.stringify({ services, volumes: { rows: {} } }));
      return start('--stack', 'shop', `${folder}/shop.yml`, ...args);
    },
    images: async () =>
      (await client.services.list()).map(({ Spec }) => Spec.TaskTemplate.ContainerSpec?.Image?.split('@')[0]).sort(),
    async edit(name: string, Image: string) {
      const { ID, Version, Spec } = await client.services.inspect(name);
      const TaskTemplate = { ...Spec.TaskTemplate, ContainerSpec: { ...Spec.TaskTemplate.ContainerSpec, Image } };
      await client.services.update(ID, Version.Index, { ...Spec, TaskTemplate });
    },
  };
}

/** Gives the next run a terminal, in which the user types this answer. */
function typeAnswer(answer: string): void {
  const input = Object.assign(new PassThrough(), { isTTY: true });
  input.write(`${answer}\n`);
  vi.spyOn(process, 'stdin', 'get').mockReturnValue(input as never);
}

const pair = (tag: number) => ({ a: { image: `acme/a:${tag}` }, b: { image: `acme/b:${tag}` } });
const database = (version: number, volume = 'rows') => ({
  image: `postgres:${version}`,
  environment: { POSTGRES_PASSWORD: 'example' },
  volumes: [`${volume}:/var/lib/postgresql/data`],
  deploy: { placement: { constraints: ['node.hostname==swarm-1'] } },
});

it('writes only to a named swarm, with a yes, and without harm', async () => {
  const { release, writes } = await openSwarm();
  await expect(run(deploy, '--yes')).rejects.toThrow('add --context NAME');
  await expect(release({ db: database(17) })).rejects.toThrow('agree with --yes');
  expect(writes).toEqual([]);

  expect((await release({ db: database(17) }, '--yes')).status).toBe(0);
  expect((await release({ db: database(17, '/srv/other') }, '--yes')).status).toBe(1);
  expect(writes).toEqual([]);
});

it('the question names each removal and each hotfix, and --yes alone reverts no hotfix', async () => {
  const { release, edit, writes, images } = await openSwarm();
  await release(pair(1), '--yes');
  await edit('shop_a', 'acme/a:fix');
  const next = { a: pair(1).a };

  typeAnswer('n');
  const declined = await release(next, '--prune');
  expect(declined.err).toMatch(/removes the service shop_b.*made to shop_a by hand.*Deploy shop to .*\? \[y\/N\]/s);
  expect([declined.status, writes]).toEqual([1, []]);

  expect((await release(next, '--prune', '--yes')).err).toContain('add --accept reverted-change:shop_a');
  expect(writes).toEqual([]);
  expect((await release(next, '--prune', '--yes', '--accept', 'reverted-change:a')).status).toBe(0);
  expect(await images()).toEqual(['acme/a:1']);
});

it('a change of our own is no hotfix', async () => {
  const { release } = await openSwarm();
  for (const replicas of [1, 2, 1])
    expect((await release({ a: { image: 'acme/a:1', deploy: { replicas } } }, '--yes')).status).toBe(0);
});

it('a spec that changes meanwhile ends the writes, and the next run says where things stand', async () => {
  const { release, start, edit, hooks, images } = await openSwarm();
  await release(pair(1), '--yes');
  hooks.beforeWrite = () => edit('shop_b', 'acme/b:theirs');
  const stopped = await release(pair(2), '--yes', '--failure-action', 'rollback');
  expect(stopped.err).toMatch(/shop_b has changed since the plan.*Written: shop_a\.\nNot sent: shop_b\..*--rollback/s);
  expect([stopped.status, await images()]).toEqual([1, ['acme/a:2', 'acme/b:theirs']]);

  hooks.beforeWrite = async () => {};
  const back = await start('--rollback', '--yes', '--stack', 'shop');
  expect(back.err).toContain('stopped half way. Services that differ from the state before it: shop_a.');
  expect([back.status, await images()]).toEqual([0, ['acme/a:1', 'acme/b:theirs']]);
});

it('sends the files that it has planned, and a failure is taken back only on request', async () => {
  const { folder, release, start, client, hooks, images } = await openSwarm();
  await release(pair(1), '--yes');
  // The plan can't know that the nodes will fail.
  const setAvailability = async (Availability: 'pause' | 'active') => {
    for (const { ID, Version, Spec } of await client.nodes.list())
      await client.nodes.update(ID, Version.Index, { ...Spec, Availability });
  };
  const fail = async (...args: string[]) => {
    let count = 0;
    hooks.beforeWrite = async () => {
      fs.writeFileSync(`${folder}/shop.yml`, JSON.stringify({ services: pair(9) }));
      if (count++ === 0) await setAvailability('pause');
      if (count === 4) await setAvailability('active');
    };
    return release({ ...pair(1), c: { image: 'acme/c:2' } }, '--yes', ...args);
  };

  const paused = await fail();
  expect(paused.err).toMatch(/swarmscope deploy --rollback --host \S+ --stack shop\n/);
  expect([paused.status, await images()]).toEqual([1, ['acme/a:1', 'acme/b:1', 'acme/c:2']]);
  const back = await start('--rollback', '--yes', '--stack', 'shop');
  expect([back.status, back.err]).toEqual([0, expect.stringContaining('This removes the service shop_c.')]);

  const restored = await fail('--failure-action', 'rollback');
  expect([restored.status, await images()]).toEqual([1, ['acme/a:1', 'acme/b:1']]);
});

it.each([
  [['--show-values'], true],
  [[], false],
])(
  'the Markdown report after the wait quotes a whole log line only with --show-values (%j)',
  async (args, isQuoted) => {
    const { release, client, hooks } = await openSwarm();
    await release(pair(1), '--yes');
    // The plan can't know that another service of the stack will crash.
    hooks.beforeWrite = async () => {
      const { ID, Version, Spec } = await client.services.inspect('shop_b');
      const Command = ['sh', '-c', 'echo "error: no order of $(echo anaJ | rev) Novak"; exit 1'];
      const TaskTemplate = { ...Spec.TaskTemplate, ContainerSpec: { Image: 'alpine', Command } };
      await client.services.update(ID, Version.Index, { ...Spec, TaskTemplate });
    };

    const { status, out } = await release({ a: pair(2).a }, '--yes', '--format', 'markdown', ...args);
    expect(status).toBe(1);
    expect(out).toContain(isQuoted ? 'Jana Novak' : '(not quoted; run: docker service logs');
    expect(out.includes('Jana Novak')).toBe(isQuoted);
  },
);

it('a rollback removes a new service that runs, and stops one that had no replica', async () => {
  const { release, start, images } = await openSwarm();
  const idle = (replicas: number) => ({ image: 'acme/b:1', deploy: { replicas } });
  await release({ ...pair(1), b: idle(0) }, '--yes');
  await release({ ...pair(1), b: idle(1), c: { image: 'acme/c:1' } }, '--yes');

  const { status, out } = await start('--rollback', '--yes', '--stack', 'shop');
  expect([status, await images()]).toEqual([0, ['acme/a:1', 'acme/b:1']]);
  expect(out).toContain('shop_b goes down');
  expect(out).not.toContain('shop_c goes down');
});

it('a rollback stops at an older PostgreSQL on newer data', async () => {
  const { folder, client, start, writes } = await openSwarm();
  fs.writeFileSync(`${folder}/s.yml`, JSON.stringify({ services: { db: database(17) }, volumes: { rows: {} } }));
  await start('--yes', '--stack', 'sample', `${folder}/s.yml`);
  const file = await openDeploymentFile(client, 'sample');
  if (process.platform !== 'win32') expect(fs.statSync(file.path).mode & 0o777).toBe(0o600);

  await file.write(fs.readFileSync(path.join(__dirname, '../../trials/deploy/testing/saved-1.json'), 'utf8'));
  const { status, out } = await start('--rollback', '--yes', '--stack', 'sample');
  expect(out).toContain('database files are incompatible with server');
  expect([status, writes]).toEqual([1, []]);
});

it('a folder’s stacks go in the plan’s order, and the first failure ends the run', async () => {
  const { start, hooks, client, images } = await openSwarm({
    'swarmscope.yml': 'stacks: {app: app.yml, base: base.yml}',
    'app.yml': 'services: {a: {image: "acme/a:1", networks: [edge]}}\nnetworks: {edge: {external: true}}',
    'base.yml': 'services: {b: {image: "acme/b:1", networks: [edge]}}\nnetworks: {edge: {name: edge}}',
  });
  const TaskTemplate = { ContainerSpec: { Image: 'acme/rival:1' } };
  hooks.beforeWrite = () => client.services.create({ Name: 'base_b', TaskTemplate }).catch(() => {});
  expect((await start('--yes')).err).toContain('These stacks were not deployed: app.');

  hooks.beforeWrite = async () => {};
  await client.services.remove('base_b');
  expect([(await start('--yes')).status, await images()]).toEqual([0, ['acme/a:1', 'acme/b:1']]);
  await expect(start('--rollback', '--yes')).rejects.toThrow('choose the stack with --stack');
});

it('a folder’s stacks share one reading of the swarm, until one of them changes', async () => {
  const stack = (note: string) => `services: {web: {image: "acme/a:1", deploy: {labels: {note: ${note}}}}}`;
  const { folder, start, reads } = await openSwarm({
    'swarmscope.yml': 'stacks: {a: a.yml, b: b.yml, c: c.yml}',
    ...Object.fromEntries(['a', 'b', 'c'].map((name) => [`${name}.yml`, stack('old')])),
  });
  await start('--yes');
  const countReadings = async () => {
    // A reading must not age, however slow the machine is.
    vi.spyOn(performance, 'now').mockReturnValue(0);
    expect((await start('--yes')).status).toBe(0);
    return reads.filter((path) => path.endsWith('/swarm')).length;
  };

  expect(await countReadings()).toBe(1);
  fs.writeFileSync(`${folder}/b.yml`, stack('new'));
  expect(await countReadings()).toBe(2);
});

it.each([
  ['--prune', ['acme/a:1']],
  ['', ['acme/a:1', 'acme/b:1']],
])('a stack is pruned if its deploy script is (%j)', async (option, left) => {
  const { folder, start, images } = await openSwarm({
    'deploy.sh': `docker stack deploy ${option} -c shop.yml shop`,
    'shop.yml': JSON.stringify({ services: pair(1) }),
  });
  await start('--yes');
  fs.writeFileSync(`${folder}/shop.yml`, JSON.stringify({ services: { a: pair(1).a } }));

  expect([(await start('--yes')).status, await images()]).toEqual([0, left]);
});

it('a converted stack gets its env files as Compose reads them, and no example is ever sent', async () => {
  const { folder, start, client, writes } = await openSwarm({
    'd/stack.yml': 'services: {a: {image: nginx, env_file: $ENV_A}}\nx-variables: {ENV_A: {env_file: a.env}}',
    'a.env': 'WORD="plum $FRUIT_FORM"',
    '.env': 'FRUIT_FORM=jam',
    'template.yml': 'services: {a: {image: "acme/a:{{ tag }}"}}',
  });
  const converted = ['--yes', '--stack', 'c', `${folder}/d/stack.yml`];
  expect((await start(...converted)).err).toContain('--variables .env');
  vi.spyOn(process, 'cwd').mockReturnValue(folder);
  const planned = await run(plan, '--host', `unix://${folder}/s`, ...converted.slice(1));
  expect([planned.status, planned.err]).toEqual([2, expect.stringContaining('--variables .env')]);
  expect((await start('--yes', '--stack', 't', `${folder}/template.yml`)).status).toBe(2);
  expect(writes).toEqual([]);

  expect((await start(...converted, '--variables', `${folder}/.env`)).status).toBe(0);
  expect((await client.services.inspect('c_a')).Spec.TaskTemplate.ContainerSpec?.Env).toEqual(['WORD=plum jam']);
});

it.each([
  ['""', 1],
  ['"$NOT_SET_ANYWHERE"', 0],
  [`"\${NOT_SET_ANYWHERE:?}"`, 0],
])(
  'a plan without a swarm reads a converted env file too, unless that lacks a variable (%s)',
  async (value, status) => {
    const folder = folderWith({
      '.git/HEAD': '',
      'stack.yml':
        'services: {db: {image: "postgres:17", env_file: $ENV_DB}}\nx-variables: {ENV_DB: {env_file: db.env}}',
      'db.env': `POSTGRES_PASSWORD=${value}`,
    });
    const args = ['--stack', 'c', `${folder}/stack.yml`];
    expect((await run(plan, ...args)).status).toBe(status);
    // Docker itself doesn't read the section.
    if (status !== 0) expect((await run(planWithoutProject, ...args)).status).toBe(0);
  },
);
