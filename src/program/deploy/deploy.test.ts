import fs from 'node:fs';
import path from 'node:path';
import { PassThrough } from 'node:stream';
import { expect, it, onTestFinished, vi } from 'vitest';
import { folderWith } from '../../../test/testing/folder';
import { openSimulation } from '../../../test/testing/simulation';
import { stateFolder } from '../../client/node/home';
import { systemClock } from '../../deploy/clock';
import { listenHttp } from '../../simulation/engine/listeners/http-listener';
import { Random } from '../../simulation/runtime/random';
import { deployStack, loadStack } from '../../stack';
import { traefik } from '../../trials/connections/testing/stacks';
import { waitClock } from '../doctor-wait';
import { plan, planWithoutProject } from '../plan';
import { run } from '../testing/run';
import { deploy } from './command';
import { history } from './history';

/** Serves a swarm that advances its clock whenever a client lists the tasks, so that no wait takes real time. */
async function openSwarm(files: Readonly<Record<string, string>> = {}, images?: string) {
  const folder = folderWith({ '.git/HEAD': '', ...files });
  const simulation = await openSimulation({ paused: true, ...(images && { config: { images } }) });
  const { client } = simulation;
  const hooks = { beforeWrite: async (_path: string): Promise<unknown> => undefined };
  const writes: string[] = [];
  const reads: string[] = [];

  const listener = await listenHttp({ kind: 'unix', path: `${folder}/s` }, async (request) => {
    if (request.method === 'GET') reads.push(request.path);
    if (request.method !== 'GET' && !request.path.includes('/configs')) {
      writes.push(request.path);
      await hooks.beforeWrite(request.path);
    } else if (request.path.includes('/info')) await client.lab.step({ milliseconds: 40_000 });
    return simulation.live.request('swarm-1', request);
  });
  vi.stubEnv('XDG_STATE_HOME', `${folder}/state`);
  onTestFinished(async () => {
    vi.unstubAllEnvs();
    await listener.close();
  });

  const start = (...args: string[]) => {
    writes.length = 0;
    reads.length = 0;
    vi.spyOn(process, 'cwd').mockReturnValue(folder);
    for (const one of [systemClock, waitClock]) vi.spyOn(one, 'sleep').mockResolvedValue(undefined);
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
    ask(command: typeof plan, ...args: string[]) {
      vi.spyOn(process, 'cwd').mockReturnValue(folder);
      return run(command, '--host', `unix://${folder}/s`, ...args);
    },
    async edit(name: string, Image: string) {
      const { ID, Version, Spec } = await client.services.inspect(name);
      const TaskTemplate = { ...Spec.TaskTemplate, ContainerSpec: { ...Spec.TaskTemplate.ContainerSpec, Image } };
      await client.services.update(ID, Version.Index, { ...Spec, TaskTemplate });
    },
  };
}

/** Gives the next run a terminal, in which the user types these answers. */
function typeAnswer(...answers: string[]): void {
  const input = Object.assign(new PassThrough(), { isTTY: true });
  input.on('newListener', (event) => event === 'data' && setImmediate(() => input.write(`${answers.shift()}\n`)));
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
  const { folder, release, writes } = await openSwarm({ 'shop.yml': JSON.stringify({ services: pair(1) }) });
  vi.spyOn(process, 'cwd').mockReturnValue(folder);
  expect(await run(deploy, '--yes', '-c', 'shop.yml', 'shop')).toMatchObject({
    status: 2,
    err: expect.stringContaining('Add --context NAME'),
  });
  await expect(release({ db: database(17) })).rejects.toThrow('agree with --yes');
  expect(writes).toEqual([]);

  expect((await release({ db: database(17) }, '--yes')).status).toBe(0);
  expect((await release({ db: database(17, '/srv/other') }, '--yes')).status).toBe(1);
  expect(writes).toEqual([]);
});

it('the question names each removal, and a no sends nothing', async () => {
  const { release, writes } = await openSwarm();
  await release(pair(1), '--yes');

  typeAnswer('n');
  const declined = await release({ a: pair(1).a }, '--prune');
  expect(declined.err).toMatch(/removes the service shop_b.*Deploy shop to .*\? \[y\/N\]/s);
  expect([declined.status, writes]).toEqual([1, []]);
});

it('a hotfix stops the deployment and the plan, unless the files have it or the user accepts its loss', async () => {
  const { folder, release, ask, edit, writes, images } = await openSwarm();
  await release(pair(1), '--yes');
  await edit('shop_a', 'acme/a:fix');

  const stopped = await release(pair(1), '--yes');
  expect([stopped.status, stopped.out, writes]).toEqual([1, expect.stringContaining('reverted-change'), []]);
  expect((await ask(plan, '--stack', 'shop', `${folder}/shop.yml`)).status).toBe(1);
  expect((await release({ ...pair(2), a: { image: 'acme/a:fix' } }, '--yes')).status).toBe(0);

  await edit('shop_b', 'acme/b:fix');
  expect((await release(pair(1), '--yes', '--accept', 'reverted-change:b')).status).toBe(0);
  expect(await images()).toEqual(['acme/a:1', 'acme/b:1']);
});

it('a variable without a value stops the run, unless the file allows that or the stack runs that way', async () => {
  const { release, writes } = await openSwarm();
  const using = (TOKEN: string) => ({ a: { image: 'acme/a:1', environment: { TOKEN } } });

  expect([(await release(using('$NOT_SET_ANYWHERE'), '--yes')).status, writes]).toEqual([1, []]);
  expect((await release(using(`\${NOT_SET_ANYWHERE:-}`), '--yes')).status).toBe(0);
  expect((await release(using('$NOT_SET_ANYWHERE'), '--yes')).status).toBe(0);
});

it.each([
  [{}, 0],
  [{ ports: ['8080:80'] }, 1],
  [{ volumes: ['/srv/rows:/data'] }, 1],
])(
  'a new name for a running stack’s files is a second copy, and stops if both share something (%j)',
  async (more, status) => {
    const { folder, release, start } = await openSwarm();
    await release({ a: { image: 'acme/a:1', ...more } }, '--yes', '--accept', 'missing-bind-source');

    const second = await start('--yes', '--stack', 'shop2', `${folder}/shop.yml`);
    expect([second.status, second.out]).toEqual([status, expect.stringContaining('second copy')]);
  },
);

it('an edited secret is rolled out, unless a database would keep its old password', async () => {
  const { folder, start } = await openSwarm({ key: 'one', password: 'one' });
  const environment = { POSTGRES_PASSWORD_FILE: '/run/secrets/password' };
  const services = {
    db: { ...database(17), environment, secrets: ['password'] },
    a: { ...pair(1).a, secrets: ['key'] },
  };
  const secrets = { key: { file: 'key' }, password: { file: 'password' } };
  fs.writeFileSync(`${folder}/s.yml`, JSON.stringify({ services, secrets, volumes: { rows: {} } }));
  await start('--yes', '-c', 's.yml', 'shop');

  fs.writeFileSync(`${folder}/key`, 'two');
  const rotated = await start('--yes', '-c', 's.yml', 'shop');
  expect([rotated.status, rotated.out]).toEqual([
    0,
    expect.stringContaining('key has changed: shop_key → shop_key_v2'),
  ]);
  expect(rotated.out).not.toMatch(/another order|the setting secrets/);

  fs.writeFileSync(`${folder}/password`, 'two');
  const stopped = await start('--yes', '-c', 's.yml', 'shop');
  expect([stopped.status, stopped.out]).toEqual([1, expect.stringContaining('keeps the old password')]);
  expect((await start('--yes', '-c', 's.yml', 'shop', '--accept', 'first-start-password')).status).toBe(0);
});

it('a refusal names its remedy, and not the engine’s error', async () => {
  const { folder, start, release, writes } = await openSwarm({ key: '' });
  await release(pair(1), '--yes');
  for (const services of [{ a: pair(1).a }, { a: pair(2).a }])
    expect((await release(services, '--yes')).out).toMatch(/shop_b.*--prune/);

  vi.stubEnv('NOT_SET', '2');
  await release({ a: { image: 'acme/a:$NOT_SET' } }, '--yes');
  vi.stubEnv('NOT_SET', undefined);
  for (const image of ['acme/a:$NOT_SET', `acme/a:\${NOT_SET:?}`, `acme/a:\${NOT_SET:-7}`]) {
    const { status, out } = await release({ a: { image } }, '--yes');
    expect([status, out]).toEqual([1, expect.stringMatching(/NOT_SET.*--variables or\s+under\s+"variables"/s)]);
  }

  const stack = { services: { a: { ...pair(2).a, secrets: ['key'] } }, secrets: { key: { file: 'key' } } };
  fs.writeFileSync(`${folder}/s.yml`, JSON.stringify(stack));
  const { status, out, err } = await start('--yes', '-c', 's.yml', 'shop');
  expect([status, out, writes]).toEqual([1, expect.stringContaining('The file "key" is empty'), []]);
  expect(out + err).not.toMatch(/rpc error|larger than 0|may already be deployed/);
});

it('a failed migration leaves its service alone, fails no rollback, and doesn’t stop its correction', async () => {
  const { release, images } = await openSwarm();
  const migrating = (tag: number, script: string) => ({
    a: { ...pair(tag).a, depends_on: ['migrate'] },
    migrate: {
      ...database(17),
      image: 'alpine',
      command: ['sh', '-c', `cd /var/lib/postgresql/data; ${script}`],
      deploy: { ...database(17).deploy, mode: 'replicated-job', restart_policy: { condition: 'none' } },
    },
  });
  // The plan can't know what an earlier release has left in the volume.
  await release(migrating(1, 'touch bad'), '--yes');

  const script = 'if [ -f bad ]; then echo "error: bad $$(echo swor | rev)"; exit 1; fi';
  const failed = await release(migrating(2, script), '--yes', '--show-values', '--failure-action', 'rollback');
  expect([failed.status, await images()]).toEqual([1, ['acme/a:1', 'alpine:latest']]);
  expect(failed.out).toContain('error: bad rows');
  expect(failed.err).toContain('shop is back at release 1');

  expect((await release(migrating(2, 'true'), '--yes')).status).toBe(0);
});

it('without the registry, an unchanged image keeps its digest and its tasks', async () => {
  const { release, client } = await openSwarm();
  const listTasks = async () => (await client.tasks.list()).map(({ ID }) => ID).sort();
  await release({ a: { image: 'nginx:1.27' } }, '--yes');
  const before = await listTasks();

  const { status, out } = await release({ a: { image: 'nginx:1.27' } }, '--yes', '--resolve-image', 'changed');
  expect([status, await listTasks()]).toEqual([0, before]);
  expect(out).not.toMatch(/replaced|Goes down/);
});

it('the history has each release with what it has changed, and hides values that get passed on', async () => {
  const { release, ask, edit } = await openSwarm();
  const withPin = (PIN: string) => ({ a: { image: 'acme/a:1', environment: { DB_PASSWORD: PIN } } });
  await release(withPin('plum-4711'), '--yes');
  await release(withPin('pear-0815'), '--yes');
  await edit('shop_a', 'acme/a:fix');

  const { out } = await ask(history, '--stack', 'shop');
  expect(out).toMatch(
    /^Release 3 .*another tool, running\n.*acme\/a:fix.*Release 2 .*DB_PASSWORD.*Release 1 .*\+ shop_a/s,
  );
  const json = (await ask(history, '--stack', 'shop', '--format', 'json')).out;
  expect(JSON.parse(json).releases.map(({ result }: { result: string }) => result)).toEqual([
    'found',
    'succeeded',
    'succeeded',
  ]);
  expect(out + json).not.toMatch(/4711|0815/);
  expect((await ask(history, '--stack', 'shop', '--show-values')).out).toContain('0815');
  expect((await ask(history, '--stack', 'other')).status).toBe(2);
});

it('a change of our own is no hotfix', async () => {
  const { release } = await openSwarm();
  for (const replicas of [1, 2, 1])
    expect((await release({ a: { image: 'acme/a:1', deploy: { replicas } } }, '--yes')).status).toBe(0);
});

it('a spec that changes meanwhile ends the writes, and a rollback restores a whole release', async () => {
  const { release, start, edit, hooks, images } = await openSwarm();
  await release(pair(1), '--yes');
  hooks.beforeWrite = () => edit('shop_b', 'acme/b:theirs');
  const stopped = await release(pair(2), '--yes', '--failure-action', 'rollback');
  expect(stopped.err).toMatch(/shop_b has changed since the plan.*Written: shop_a\.\nNot sent: shop_b\..*--rollback/s);
  expect([stopped.status, await images()]).toEqual([1, ['acme/a:2', 'acme/b:theirs']]);

  hooks.beforeWrite = async () => {};
  const back = await start('--rollback', '--to', '1', '--yes', '--stack', 'shop');
  expect([back.status, await images()]).toEqual([0, ['acme/a:1', 'acme/b:1']]);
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
  expect([back.status, back.out]).toEqual([0, expect.stringMatching(/- .*shop_c/)]);

  const restored = await fail('--failure-action', 'rollback');
  expect([restored.status, await images()]).toEqual([1, ['acme/a:1', 'acme/b:1']]);
});

it.each([
  [['--show-values'], true],
  [[], false],
])(
  'the Markdown report after the wait quotes a whole log line only with --show-values (%j)',
  async (args, isQuoted) => {
    const { release } = await openSwarm();
    const running = (script: string) => ({
      a: {
        ...database(17),
        image: 'alpine',
        command: ['sh', '-c', `cd /var/lib/postgresql/data; ${script}; sleep 99999`],
      },
    });
    // The plan can't know what an earlier release has left in the volume.
    await release(running('touch bad'), '--yes');
    await release(running('true'), '--yes');

    const crash = 'if [ -f bad ]; then echo "error: no order of $$(echo anaJ | rev) Novak"; exit 1; fi';
    const { status, out } = await release(running(crash), '--yes', '--format', 'markdown', ...args);
    expect(status).toBe(1);
    expect(out).toContain(isQuoted ? 'Jana Novak' : '(not quoted; run: docker service logs');
    expect(out.includes('Jana Novak')).toBe(isQuoted);
  },
);

const routeLabels = (port: number) => ({
  'traefik.enable': 'true',
  'traefik.http.routers.site.rule': 'Host(`shop.test`)',
  'traefik.http.services.site.loadbalancer.server.port': String(port),
});
const cacheClient = (host: string) => ({ image: 'acme/client:1', environment: { CACHE_URL: `redis://${host}:6379` } });
/** Each has the services of a fault, and the value that accepts it if the plan doesn't pass it as old. */
const oldFaults: readonly (readonly [services: object, accepted?: string])[] = [
  [{ proxy: traefik(), site: { image: 'nginx', deploy: { labels: routeLabels(8080) } } }],
  [{ client: cacheClient('cache'), cache: { image: 'redis:7', networks: ['back'] } }],
  [{ client: cacheClient('localhost'), cache: { image: 'redis:7' } }],
  [{ client: cacheClient('cache'), cache: { image: 'redis:7', deploy: { replicas: 2 } }, other: cacheClient('cache') }],
  [{ cron: { image: 'alpine', command: ['sh', '-c', 'exit 3'] } }, 'crash-loop:cron'],
  [{ gpu: { image: 'nginx', deploy: { placement: { constraints: ['node.labels.gpu==1'] } } } }, 'no-suitable-node:gpu'],
];
const harmlessChanges = [{ image: 'alpine:3.21' }, { environment: { MODE: 'fast' } }, { labels: { team: 'shop' } }];

it.each(oldFaults.map((_, at) => at))('an old or accepted fault (%i) fails no wait, but a new one does', async (at) => {
  const [fault, accepted] = oldFaults[at] ?? [];
  const change = new Random(at + Number(process.env.SEED ?? 0)).pick(harmlessChanges);
  const { folder, client, start } = await openSwarm();
  // The plan can't know what an earlier release has left in the volume.
  const fileWith = (script: string, more = {}) => {
    const command = ['sh', '-c', `cd /var/lib/postgresql/data; ${script}; sleep 99999`];
    const worker = { ...database(17), image: 'alpine', command, ...more };
    return JSON.stringify({ services: { ...fault, worker }, volumes: { rows: {} }, networks: { back: {} } });
  };
  const release = (text: string, ...args: string[]) => {
    fs.writeFileSync(`${folder}/shop.yml`, text);
    return start(
      '--yes',
      '--stack',
      'shop',
      `${folder}/shop.yml`,
      ...(accepted ? ['--accept', accepted] : []),
      ...args,
    );
  };

  const { config } = loadStack({ files: [{ name: 'shop.yml', text: fileWith('touch bad') }], folder, env: {} });
  await deployStack(client, config, { stack: 'shop' }, { read: async () => new Uint8Array(), out() {}, err() {} });
  await client.lab.step({ milliseconds: 120_000 });

  const harmless = await release(fileWith('true', change), '--failure-action', 'rollback');
  expect(harmless, harmless.out).toMatchObject({ status: 0, out: expect.stringContaining('It runs release 2.') });

  const broken = await release(fileWith('if [ -f bad ]; then exit 1; fi', change));
  expect(broken, broken.out).toMatchObject({
    status: 1,
    out: expect.stringMatching(/^error: shop_worker keeps crashing.*^The deployment of shop has failed/ms),
  });
  expect(broken.out).not.toContain('docker service rollback');
  expect(broken.err).toMatch(/swarmscope deploy --rollback .*\n$/);
});

it('a rollback removes a new service that runs, and stops one that had no replica', async () => {
  const { release, start, images } = await openSwarm();
  const idle = (replicas: number) => ({ image: 'acme/b:1', deploy: { replicas } });
  await release({ ...pair(1), b: idle(0) }, '--yes');
  await release({ ...pair(1), b: idle(1), c: { image: 'acme/c:1' } }, '--yes');

  const bare = await start('--rollback', '--yes', '--stack', 'shop');
  expect([bare.err, (await images()).length]).toEqual([expect.stringContaining('add --to previous'), 3]);

  const { status, out } = await start('--rollback', '--to', 'previous', '--yes', '--stack', 'shop');
  expect([status, await images()]).toEqual([0, ['acme/a:1', 'acme/b:1']]);
  expect(out).toContain('shop_b goes down');
  expect(out).not.toContain('shop_c goes down');
});

it('a rollback to a saved state stops at an older PostgreSQL on newer data', async () => {
  const { folder, client, start, writes } = await openSwarm();
  fs.writeFileSync(`${folder}/s.yml`, JSON.stringify({ services: { db: database(17) }, volumes: { rows: {} } }));
  await start('--yes', '--stack', 'sample', `${folder}/s.yml`);
  await client.configs.remove('sample.release.1');

  const { ID, CreatedAt = '' } = (await client.system.info()).Swarm.Cluster ?? {};
  const saved = path.join(stateFolder(), 'deployments', `${ID}-${Date.parse(CreatedAt)}`, 'sample.json');
  fs.cpSync(path.join(__dirname, '../../deploy/testing/saved-1.json'), saved);

  const { status, out } = await start('--rollback', '--to', 'previous', '--yes', '--stack', 'sample');
  expect(out).toContain('database files are incompatible with server');
  expect([status, writes, fs.existsSync(saved)]).toEqual([1, [], true]);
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
  expect((await start('--rollback', '--yes')).err).toContain('choose the stack with --stack');
});

it('a folder’s stacks get no wait while they are unchanged', async () => {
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

  expect(await countReadings()).toBe(0);
  fs.writeFileSync(`${folder}/b.yml`, stack('new'));
  expect(await countReadings()).toBe(1);
});

it('a script’s name is only a guess until the user has it written down, and its --prune never counts', async () => {
  const { folder, start, images, writes } = await openSwarm({
    'deploy.sh': 'docker stack deploy --prune -c shop.yml store',
    'shop.yml': JSON.stringify({ services: pair(1) }),
  });
  const refused = await start('--yes');
  expect([refused.status, writes]).toEqual([2, []]);
  expect(refused.err).toMatch(/swarmscope deploy --host \S+ --yes -c shop.yml store\n/);

  typeAnswer('n');
  expect([(await start()).status, fs.existsSync(`${folder}/swarmscope.yml`)]).toEqual([2, false]);

  typeAnswer('y', 'y');
  expect((await start()).status).toBe(0);
  expect(fs.readFileSync(`${folder}/swarmscope.yml`, 'utf8')).toMatch(/store:.*shop\.yml/s);

  fs.writeFileSync(`${folder}/shop.yml`, JSON.stringify({ services: { a: pair(1).a } }));
  expect([(await start('--yes')).status, await images()]).toEqual([0, ['acme/a:1', 'acme/b:1']]);
  fs.appendFileSync(`${folder}/swarmscope.yml`, 'swarms: {main: {prune: true}}\n');
  expect([(await start('--yes', '--prune=false')).status, await images()]).toEqual([0, ['acme/a:1', 'acme/b:1']]);
  expect([(await start('--yes')).status, await images()]).toEqual([0, ['acme/a:1']]);
});

it.each([['--stack', ''], ['-c', ' ', 'shop'], ['']])('an empty argument sends nothing: %j', async (...args) => {
  const { start, writes } = await openSwarm({
    'swarmscope.yml': 'stacks: {shop: a.yml}',
    'a.yml': JSON.stringify({ services: pair(1) }),
  });
  const { status, err } = await start('--yes', ...args);
  expect([status, err, writes]).toEqual([2, expect.stringContaining('is empty'), []]);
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
  expect((await start('--yes', '--stack', 't', `${folder}/template.yml`)).status).toBe(1);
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

it('--format json prints one result, with the release, the problems and the rollback', async () => {
  const swarm = await openSwarm();
  const send = async (web: object, ...args: string[]) => {
    const { status, out, err } = await swarm.release({ web }, '--yes', '--format', 'json', ...args);
    const result = JSON.parse(out);
    expect([result.status, err]).toEqual([status, expect.stringContaining('Plan for')]);
    return result;
  };
  const crashing = { image: 'alpine:3.22', command: ['sh', '-c', 'exit 1'] };

  const good = await send({ image: 'nginx:1.27' });
  expect(good).toMatchObject({ status: 0, stacks: [{ stack: 'shop', outcome: 'well', release: 1 }] });

  const refused = await send(crashing);
  expect(refused).toMatchObject({ status: 1, stacks: [{ outcome: 'refused', findings: [] }] });
  expect(refused.stacks[0].release).toBeUndefined();
  expect(refused.stacks[0].problems).toContainEqual(expect.objectContaining({ isBlocking: true }));

  // The plan can't know that the nodes will pause.
  swarm.hooks.beforeWrite = async () => {
    for (const { ID, Version, Spec } of await swarm.client.nodes.list())
      await swarm.client.nodes.update(ID, Version.Index, { ...Spec, Availability: 'pause' });
  };
  const larger = { image: 'nginx:1.27', deploy: { replicas: 2 } };
  const [failed] = (await send(larger, '--failure-action', 'rollback')).stacks;
  expect(failed).toMatchObject({ outcome: 'failed', release: 2, rollback: { outcome: 'well', restores: 1 } });
  expect(failed.findings).toContainEqual(expect.objectContaining({ severity: 'error' }));
});

it('the example’s bad release fails its trial, and a pipe gets no line of its log', async () => {
  const read = (name: string) =>
    fs.readFileSync(path.join(import.meta.dirname, '../../../examples/trial', name), 'utf8');
  const images = `${read('releases.yml')}    logs: "Error: no account for Ann Lee\\n"\n`;
  const { start, folder, client } = await openSwarm({ 'shop.yml': read('shop.yml') }, images);
  const send = (...args: string[]) => start('--yes', '--stack', 'shop', `${folder}/shop.yml`, ...args);
  const first = await send();
  expect(first.status, first.out + first.err).toBe(0);

  vi.stubEnv('TAG', '2');
  const { status, out, err } = await send();
  expect([status, (await client.services.list()).length]).toEqual([1, 2]);
  expect(out).toMatch(/Tried first.*shop_web.*\[trial-failed\]/s);
  expect(out).not.toMatch(/Goes down|Ann Lee/);
  expect(err).toContain('nothing to take back');
  expect((await send('--show-values')).out).toContain('Ann Lee');
  expect((await send('--trial=false')).out).not.toContain('trial');
});

it('the answer e writes the edit against an outage, and plans again', async () => {
  const { release, folder, writes } = await openSwarm();
  const web = (tag: number) => ({ web: { image: `nginx:1.${tag}`, ports: ['80:80'] } });
  await release(web(27), '--yes');

  typeAnswer('n');
  expect((await release(web(28))).out).toMatch(/without an outage:\n {2}Give web a health check, order: start-first/);
  expect(fs.readFileSync(`${folder}/shop.yml`, 'utf8')).not.toContain('start-first');

  typeAnswer('e', 'n');
  const { out, err } = await release(web(28));
  expect(err).toMatch(/\[y\/N\/e\].*start-first.*\[y\/N\] /s);
  expect(out.split('Plan for stack')[2]).toMatch(/would work.*Tried first/s);
  expect([fs.readFileSync(`${folder}/shop.yml`, 'utf8').includes('start-first'), writes]).toEqual([true, []]);
});
