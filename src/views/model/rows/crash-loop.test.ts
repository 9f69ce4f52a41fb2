// VS Code closes a row's hover when it redraws the row, and drops the clicks on that row and on those below it.
import { expect, it, onTestFinished } from 'vitest';
import { openSimulation } from '../../../../test/testing/simulation';
import { ClusterModel } from '../cluster-model';
import { applyForm } from '../forms/service-settings';
import { emptyService, withMode } from '../forms/spec';
import { remediesOf } from '../remedies';
import { findMissingVariable } from '../required-variables';
import type { TreeElement } from './row-tree';
import { RowTree } from './row-tree';
import { replicasOf } from './service-rows';
import { ServiceTree } from './service-tree';

async function open(form: Record<string, unknown>) {
  const simulation = await openSimulation({ config: { nodes: 3 }, paused: true });
  const { client } = simulation;
  const model = new ClusterModel(client);
  await model.start();
  onTestFinished(() => {
    model.stop();
  });

  const { ID } = await client.services.create(
    applyForm(withMode(emptyService('app'), form.global ? 'global' : 'replicated'), form),
  );
  const pass = async (milliseconds: number) => {
    await client.lab.step({ milliseconds });
    await model.refresh();
  };
  await pass(120_000);
  const tree = new RowTree(new ServiceTree(model, () => undefined));
  const update = async (change: Record<string, unknown>) => {
    const { Version, Spec } = await client.services.inspect(ID);
    await client.services.update(ID, Version.Index, applyForm(Spec, change));
    await pass(120_000);
  };
  return { model, tree, pass, update, ID };
}

const exits = (script: string) => ({ image: 'alpine', args: ['sh', '-c', script] });

it.each([
  ['exits at once', exits('exit 1')],
  ['exits after three seconds', { ...exits('sleep 3; exit 2'), replicas: 2 }],
  ['exits on each node', { ...exits('sleep 1; exit 1'), global: true }],
  ['lacks a password', { image: 'postgres:17' }],
  ['is unhealthy', { image: 'nginx', healthCmd: 'false', healthInterval: '1s' }],
])('the rows and hovers of a service that %s stay the same from one restart to the next', async (_, form) => {
  const { model, tree, pass, ID } = await open(form);
  const [service] = tree.children();
  const rows = [service!, ...tree.children(service)].filter(({ row }) => row.kind !== 'history');
  const hovers = rows.map((element) => tree.tooltip(element));
  expect(rows.slice(1).map(({ row }) => row.description)).toContain('keeps failing');

  const redrawn: TreeElement[] = [];
  const tasks = new Set<string | undefined>();
  for (let step = 0; step < 60; step++) {
    await pass(430);
    const changed = tree.refresh();
    redrawn.push(...(changed === 'all' ? rows : changed.filter((element) => rows.includes(element))));
    expect(rows.map((element) => tree.tooltip(element))).toEqual(hovers);
    // The lenses, the pickers and the service's page show this count.
    expect(replicasOf(model, model.objects.services.get(ID)!)).toMatch(/^0\//);

    const task = model.objects.tasks.get(rows[1]!.row.object!.id);
    expect(task?.ServiceID).toBe(ID);
    tasks.add(task?.ID);
  }
  expect(redrawn.map(({ row }) => row.label)).toEqual([]);
  expect(tasks.size).toBeGreaterThan(1);
});

it('PostgreSQL without a password offers to add it, and its rows show the recovery', async () => {
  const { model, tree, update, ID } = await open({ image: 'postgres:17' });
  const [service] = tree.children();
  const problem = model.health.of(ID)!;
  expect(service?.row.context).toContain(' lacks-variable ');
  expect(remediesOf(problem, model.objects.services.get(ID), findMissingVariable(model, problem))[0]).toEqual({
    command: 'addMissingVariable',
    label: 'Add POSTGRES_PASSWORD…',
  });

  await update({ env: 'POSTGRES_PASSWORD=x' });
  expect(tree.refresh()).toEqual([service]);
  expect(service?.row.context).not.toContain('lacks-variable');
  expect(tree.children(service)[0]?.row.description).toMatch(/Running$/);
});

it('a collapsed row is redrawn only once for the rows below it', async () => {
  const { tree, update } = await open({ image: 'nginx' });
  const [service] = tree.children();
  tree.children(service);

  await update({ env: 'A=1' });
  expect(tree.refresh()).toEqual([service]);
  await update({ env: 'A=2' });
  expect(tree.refresh()).toEqual([]);

  tree.children(service);
  await update({ env: 'A=3' });
  expect(tree.refresh()).toEqual([service]);
});
