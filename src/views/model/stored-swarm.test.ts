import { afterEach, expect, it } from 'vitest';
import { openSimulation } from '../../../test/testing/simulation';
import { buildMissingPage } from '../service/page';
import { Session } from '../session';
import { adviceFor } from './advice';
import { ClusterModel } from './cluster-model';
import { DataRows } from './rows/data-rows';
import { NetworkRows } from './rows/network-rows';
import { NodeRows } from './rows/node-rows';
import { OutageRows } from './rows/outage-rows';
import type { Row, RowSource } from './rows/rows';
import { colors } from './rows/rows';
import { ServiceRows } from './rows/service-rows';

let session: Session;
let model: ClusterModel;

async function open(managers: number) {
  const simulation = await openSimulation({ config: { nodes: 3, managers }, paused: true });
  session = new Session(async () => ({
    nodeNames: () => ['swarm-1', 'swarm-2', 'swarm-3'],
    transportFor: (node = 'swarm-1') => simulation.transportFor(node),
    simulated: true,
    close: () => simulation.close(),
  }));
  const client = session.client();
  await client.networks.create({ Name: 'shop', Driver: 'overlay' });
  await client.secrets.create({ Name: 'key', Data: 'eA==' });
  await client.services.create({
    Name: 'web',
    Mode: { Replicated: { Replicas: 3 } },
    TaskTemplate: { ContainerSpec: { Image: 'nginx' }, Networks: [{ Target: 'shop' }] },
  });
  await client.lab.step({ milliseconds: 30_000 });
  await reloadWindow();
  return client;
}

async function reloadWindow(): Promise<void> {
  model?.stop();
  model = new ClusterModel(session.client());
  await model.start();
}

async function listRows(source: RowSource): Promise<Row[]> {
  const tree = new OutageRows(model, source, source instanceof NodeRows);
  await tree.prepare();
  const withChildren = (row: Row): Row[] => [
    row,
    ...(row.folding === 'none' ? [] : tree.children(row).flatMap(withChildren)),
  ];
  return tree.roots().flatMap(withChildren);
}

const listTexts = async (source: RowSource, kinds: readonly string[]) =>
  (await listRows(source)).filter(({ kind }) => kinds.includes(kind)).map((row) => `${row.label} ${row.description}`);

afterEach(async () => {
  model.stop();
  await session.close();
});

it('the tasks that have run on count at once when the only manager is back, and those of a dead node don’t', async () => {
  const client = await open(1);
  const readRow = async () => {
    await model.refresh();
    return (await listTexts(new ServiceRows(model), ['service']))[0];
  };
  await client.lab.power('swarm-1', 'off');
  await client.lab.step({ milliseconds: 60_000 });
  await client.lab.power('swarm-1', 'on');

  const rows = [];
  for (let second = 0; second < 40; second++) {
    await client.lab.step({ milliseconds: 1_000 });
    rows.push(await readRow());
  }
  expect(rows.filter((row) => !/^web [23]\/3/.test(row ?? ''))).toEqual([]);

  for (const node of ['swarm-2', 'swarm-3']) await client.lab.power(node, 'off');
  const { ID, Version, Spec } = await client.nodes.inspect('swarm-1');
  await client.nodes.update(ID, Version.Index, { ...Spec, Availability: 'drain' });
  await client.lab.step({ milliseconds: 60_000 });
  expect(await readRow()).toContain('0/3');
});

it.each([
  ['a refresh', () => model.refresh()],
  ['an Undo', () => model.reload()],
  ['a reload of the window', reloadWindow],
])('with the only manager off, the trees keep their rows in grey after %s', async (_, look) => {
  const client = await open(1);
  await client.lab.power('swarm-1', 'off');
  await look();

  expect(await listTexts(new NodeRows(model), ['fact', 'node'])).toEqual([
    'No manager is on 2 tasks still run',
    'swarm-1 Off · 0 tasks · manager',
    'swarm-2 1 task · worker',
    'swarm-3 1 task · worker',
  ]);
  const [service, ...tasks] = await listTexts(new ServiceRows(model), ['service', 'task']);
  expect(service).toBe('web 2/3 still running');
  expect(tasks.map((text) => text.slice('Task 1 '.length)).sort()).toEqual([
    'swarm-1 · Stopped',
    'swarm-2 · Still running',
    'swarm-3 · Still running',
  ]);
  for (const [source, label] of [
    [new NodeRows(model), 'swarm-1'],
    [new ServiceRows(model), 'web'],
    [new NetworkRows(model), 'shop'],
    [new DataRows(model), 'key'],
  ] as const) {
    const rows = await listRows(source);
    expect(rows.map((row) => row.label)).toContain(label);
    expect(rows.filter(({ icon }) => icon.color === colors.good)).toEqual([]);
  }
  expect(model.data.failures).toEqual({});

  await client.lab.power('swarm-1', 'on');
  await client.lab.step({ milliseconds: 60_000 });
  await model.refresh();
  expect([model.connection.kind, model.survivors]).toEqual(['current', undefined]);
  expect((await listTexts(new ServiceRows(model), ['service']))[0]).toMatch(/^web 3\/3 ·/);
});

it('the rows stay when the workers go off too, and count no task as running', async () => {
  const client = await open(1);
  for (const node of ['swarm-1', 'swarm-2', 'swarm-3']) await client.lab.power(node, 'off');
  await reloadWindow();

  expect(await listTexts(new ServiceRows(model), ['service'])).toEqual(['web 0/3 still running']);
  expect((await listRows(new NodeRows(model))).filter(({ context }) => context.includes(' off '))).toHaveLength(3);
});

it('a service that was failing keeps its cause in its row', async () => {
  const client = await open(1);
  await client.services.create({ Name: 'db', TaskTemplate: { ContainerSpec: { Image: 'postgres' } } });
  await client.lab.step({ milliseconds: 60_000 });
  await model.refresh();
  await expect.poll(() => model.health.sick).toBe(1);
  await client.lab.power('swarm-1', 'off');
  await model.refresh();

  expect((await listTexts(new ServiceRows(model), ['service']))[0]).toMatch(/^db exits with 1/);
});

it('a window that opens on a swarm without a quorum has its nodes', async () => {
  const client = await open(3);
  for (const node of ['swarm-2', 'swarm-3']) await client.lab.power(node, 'off');
  await client.lab.step({ milliseconds: 60_000 });
  await reloadWindow();
  await model.refresh().catch(() => {});

  expect(model.connection).toMatchObject({ kind: 'old', outage: { cause: 'no-quorum' } });
  expect(model.objects.nodes.size).toBe(3);
});

it('only a swarm that was read denies that a service exists', async () => {
  const client = await open(1);
  const denies = () => buildMissingPage(model, 'gone').header.state.includes('no service');
  expect(denies()).toBe(true);

  const reloaded = model.reload();
  expect(denies()).toBe(false);
  await reloaded;
  expect(denies()).toBe(true);

  await client.lab.power('swarm-1', 'off');
  await model.refresh();
  expect(denies()).toBe(false);

  for (const { services } of [client, session.client('swarm-2')]) {
    const refusal = await services.list().then(String, ({ message }: Error) => message);
    expect(adviceFor(refusal)?.command?.id).toBe('swarmscope.startNodes');
  }
});
