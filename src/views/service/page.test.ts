import { expect, it, vi } from 'vitest';
import { openLiveSwarm } from '../connections/testing/live-swarm';
import { buildServicePage } from './page';
import { readRecentLog } from './recent-log';

async function deploy(services: Parameters<Awaited<ReturnType<typeof openLiveSwarm>>['deploy']>[0]) {
  const swarm = await openLiveSwarm();
  const { model, client, connections } = swarm;
  await swarm.deploy(services);

  const read = async (name: string) => {
    const service = model.objects.services.values().find(({ Spec }) => Spec.Name === name)!;
    const log = await readRecentLog(model, client, service.ID);
    const problem = model.health.of(service.ID);
    const page = buildServicePage({
      model,
      service,
      connections: connections.state,
      problem,
      remedies: [],
      log,
      usage: new Map(),
      offer: ({ id, label }) => ({ id, label }),
    });

    const section = (wanted: string) => page.sections.find(({ id }) => id === wanted)!;
    return { ...page, section, cells: (id: string) => section(id).rows?.map(({ cells }) => cells) };
  };
  return { read, client };
}

const address = expect.stringMatching(/^10\.0\.\d+\.\d+$/);

it("a service's page has its facts, names, mounts and connections, and hides its credentials", async () => {
  const { read } = await deploy({
    app: {
      image: 'alpine:3',
      command: ['sh', '-c', 'seq 20; echo using $DB_PASSWORD; sleep 1000000'],
      environment: { A_URL: 'http://near:80', B_URL: 'http://far:80', DB_PASSWORD: 'hunter2hunter2' },
      volumes: ['/tmp:/cache:ro'],
      networks: ['front'],
    },
    near: { image: 'nginx', networks: ['front'], deploy: { replicas: 13, endpoint_mode: 'dnsrr' } },
    far: { image: 'nginx', networks: ['back'], deploy: { mode: 'global' } },
  });

  const app = await read('s_app');
  expect(app.header).toMatchObject({ title: 's_app', tone: 'warn', state: "1/1 running · can't reach far" });
  expect(app.header.buttons.map(({ label }) => label)).toEqual([
    'Scale',
    'Update',
    'Logs',
    'Ask DNS',
    'Go to File',
    'JSON',
  ]);
  expect(Object.fromEntries(app.cells('facts')!)).toMatchObject({ Image: 'alpine:3', Age: '1 min' });
  expect(app.cells('tasks')).toEqual([['Task 1', expect.stringMatching(/^swarm-/), 'Running', '1 min']]);
  expect(app.cells('names')).toEqual([['s_front', 'app, s_app, tasks.s_app', address, address]]);
  expect(app.cells('mounts')).toEqual([['/cache', 'bind · /tmp · read-only']]);
  expect(app.cells('variables')).toContainEqual(['A_URL', 'http://near:80']);
  expect(app.section('connections').rows).toMatchObject([
    { tone: 'bad', detail: expect.stringMatching(/share no network. Put/), buttons: [{ label: 'Fix Connection…' }] },
    { tone: 'good', cells: ['s_app → near:80 (A_URL)', 'works'], detail: '', buttons: [] },
  ]);
  expect(app.sections.at(-1)?.log).toHaveLength(10);
  expect(app.section('log').log?.at(-1)).toMatch(/^\d\d:\d\d:\d\d app\.1 \| using \(hidden\)$/);
  expect(JSON.stringify(app)).not.toContain('hunter2');

  const near = await read('s_near');
  expect(near.section('tasks')).toMatchObject({ rows: { length: 12 }, note: 'The Services view lists all 13 tasks.' });
  expect(near.cells('names')?.[0]?.[2]).toBe('DNS round robin');
  expect(near.cells('connections')).toEqual([['s_app → near:80 (A_URL)', 'works']]);
  expect(near.section('mounts').note).toBe('The service has none.');
  expect((await read('s_far')).header.buttons[0]?.label).toBe('Update');
});

it("a failing service's page starts with the cause and the log, or says why there is no log", async () => {
  const { read, client } = await deploy({
    crash: { image: 'alpine', command: ['sh', '-c', 'echo no database; exit 3'] },
    stuck: { image: 'nginx', deploy: { replicas: 2, placement: { constraints: ['node.labels.disk==ssd'] } } },
  });
  await expect.poll(async () => (await read('s_crash')).cause?.message).toContain('3');

  const crash = await read('s_crash');
  expect(crash.header.tone).toBe('bad');
  expect(crash.sections[0]?.log?.at(-1)).toContain('crash.1 | no database');
  expect(crash.section('tasks').rows?.filter(({ detail }) => detail === 'non-zero exit (3)')).toHaveLength(3);
  expect(crash.section('connections').note).toContain('No connections');

  const stuck = await read('s_stuck');
  expect(stuck.section('log').note).toContain('no container has started');
  expect(stuck.section('tasks').rows?.map(({ detail }) => Boolean(detail))).toEqual([true, false]);

  vi.spyOn(client.tasks, 'logs').mockImplementation(() => {
    throw new Error('refused');
  });
  expect((await read('s_crash')).section('log').note).toBe('The log can’t be read: refused');
});

it("a crashed database's page names the variable that its image needs, and no other crash does", async () => {
  const { read } = await deploy({
    db: { image: 'postgres:17' },
    tool: { image: 'postgres:17', command: ['sh', '-c', 'exit 1'] },
  });
  const detailsOf = async (name: string) => (await read(name)).cause?.details.join(' ');

  await expect.poll(() => detailsOf('s_db')).toContain('needs the variable POSTGRES_PASSWORD');
  await expect.poll(() => detailsOf('s_tool')).toContain('non-zero exit (1)');
  expect(await detailsOf('s_tool')).not.toContain('POSTGRES_PASSWORD');
});

it("a service's page explains tasks, and the routing mesh only for a port that uses it", async () => {
  const { read } = await deploy({
    mesh: { image: 'nginx', ports: ['8080:80'] },
    host: { image: 'nginx', ports: [{ target: 80, published: 8081, mode: 'host' }] },
  });
  const hoversOf = async (name: string) =>
    (await read(name)).section('facts').rows?.flatMap(({ hover }) => hover ?? []);

  expect((await read('s_mesh')).section('tasks').hover).toMatch(/^A task is/);
  expect(await hoversOf('s_mesh')).toEqual([expect.stringContaining('routing mesh')]);
  expect(await hoversOf('s_host')).toEqual([]);
});
