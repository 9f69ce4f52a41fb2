import { afterEach, beforeEach, expect, it } from 'vitest';
import type { TestSimulation } from '../../../test/testing/simulation';
import { openSimulation } from '../../../test/testing/simulation';
import { withForceUpdate } from '../../api/spec-edits';
import type { EngineClient } from '../../client/engine-client';
import { second } from '../../simulation/runtime';
import { ClusterModel } from './cluster-model';
import { listMissingRecords, readNetworkDbs } from './network-db';
import { NodeRows } from './rows/node-rows';
import { colors } from './rows/rows';
import { listUnevenServices } from './uneven-services';

let simulation: TestSimulation;
let client: EngineClient;
let model: ClusterModel;

async function run(seconds: number): Promise<void> {
  await simulation.live.pacer.advanceTo(simulation.cluster.sim.now + seconds * second);
  await model.refresh();
}

const create = (Name: string, Constraints: string[] = []) =>
  client.services.create({
    Name,
    Mode: { Replicated: { Replicas: 3 } },
    TaskTemplate: { ContainerSpec: { Image: 'nginx' }, Networks: [{ Target: 'shop' }], Placement: { Constraints } },
  });
const rows = () => new NodeRows(model).roots().map(({ description, icon }) => [description, icon.color]);

beforeEach(async () => {
  simulation = await openSimulation({ paused: true });
  client = simulation.client;
  model = new ClusterModel(client);
  await model.start();
  await client.networks.create({ Name: 'shop', Driver: 'overlay' });
  await create('api');
  await run(30);
});
afterEach(async () => {
  model.stop();
});

it('a node that is off or cut off says so before the managers notice, and no longer once it is healed', async () => {
  const before = rows();
  await client.lab.power('swarm-2', 'off');
  const cut = await client.lab.addFault({ kind: 'cut', node: 'swarm-3', plane: 'gossip' });
  await run(0);
  await expect
    .poll(rows)
    .toEqual([before[0], ['Off · 1 task · worker', colors.bad], ['Gossip cut off · 1 task · worker', colors.bad]]);

  await client.lab.removeFault(cut.id);
  await run(0);
  await expect.poll(() => rows()[2]).toEqual(before[2]);
});

it('each side of a cut lacks the records of the other, until gossip has healed', async () => {
  const counts = async () =>
    [...listMissingRecords(await readNetworkDbs(client))].map(([node, { length }]) => [node, length]);
  expect(await counts()).toEqual([]);

  const cut = await client.lab.addFault({ kind: 'cut', node: 'swarm-3', plane: 'gossip' });
  await run(60);
  expect(Object.fromEntries(await counts())).toEqual({ 'swarm-1': 1, 'swarm-2': 1, 'swarm-3': 2 });

  await client.lab.removeFault(cut.id);
  await run(300);
  expect(await counts()).toEqual([]);
});

it('a service is uneven after a node comes back, unless its constraints keep it away, and a restart evens it', async () => {
  const uneven = () => listUnevenServices(model.objects).map(({ Spec }) => Spec.Name);
  await create('pinned', ['node.role == manager']);
  await client.lab.power('swarm-2', 'off');
  await run(120);
  expect(uneven()).toEqual([]);

  await client.lab.power('swarm-2', 'on');
  await run(120);
  expect(uneven()).toEqual(['api']);

  const { ID, Version, Spec } = await client.services.inspect('api');
  await client.services.update(ID, Version.Index, withForceUpdate(Spec));
  await run(120);
  expect(uneven()).toEqual([]);
});
