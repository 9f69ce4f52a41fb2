import { afterAll, beforeAll, expect, it, vi } from 'vitest';
import type { TestSimulation } from '../../../../test/testing/simulation';
import { openSimulation } from '../../../../test/testing/simulation';
import { deployStack, loadStack } from '../../../stack';
import { ClusterModel } from '../cluster-model';
import { serviceTooltip } from './service-rows';
import { StackRows, stackNameOfRow } from './stack-rows';
import { taskRow, taskTooltip } from './task-rows';

let trial: TestSimulation;
let model: ClusterModel;
beforeAll(async () => {
  trial = await openSimulation({ paused: true });
  const text = 'services: {web: {image: nginx, deploy: {replicas: 2}}, db: {image: mongo}}';
  for (const stack of ['shop', 'blog']) {
    const { config } = loadStack({ files: [{ name: 's.yml', text }], folder: '/', env: {} });
    const host = { read: () => Promise.reject(new Error('none')), out: () => {}, err: () => {} };
    await deployStack(trial.client, config, { stack }, host);
  }
  const own = { Image: 'acme/shop', Labels: { 'swarmscope.image': '{}' } };
  await trial.client.services.create({ Name: 'own', TaskTemplate: { ContainerSpec: own } });
  await trial.client.services.create({ Name: 'acme', TaskTemplate: { ContainerSpec: { Image: 'acme/shop' } } });
  await trial.client.services.create({ Name: 'lone', TaskTemplate: { ContainerSpec: { Image: 'nginx' } } });
  await trial.pass(30_000);
  model = new ClusterModel(trial.client);
  await model.start();
});
afterAll(async () => {
  model.stop();
  await trial.close();
});

it("the stack rows list each stack's services by short name, and omit services without a stack", () => {
  const rows = new StackRows(model, (stack) => (stack === 'shop' ? 'shop.yml' : undefined));
  const roots = rows.roots();
  expect(roots.map(({ label, description, context }) => [label, description, context])).toEqual([
    ['blog', '3/3', ' stack '],
    ['shop', '3/3', ' stack file '],
  ]);
  expect(rows.tooltip(roots[1]!)).toContain('shop.yml');
  const services = rows.children(roots[1]!);
  expect(services.map(({ label, object }) => [label, object?.name])).toEqual([
    ['db', 'shop_db'],
    ['web', 'shop_web'],
  ]);
  expect(services.map(stackNameOfRow)).toEqual([undefined, undefined]);
  expect(rows.children(services[1]!)).toHaveLength(2);
});

it('hovers say which images are only assumed to work, unless the service describes them', async () => {
  const told = (name: string) => {
    const { ID } = model.objects.services.values().find(({ Spec }) => Spec.Name === name)!;
    const tasks = model.objects
      .tasksOfService(ID)
      .map((task) => taskTooltip(model, taskRow(model, task, { under: '' })));
    return [serviceTooltip(model, ID), ...tasks].map((text) => text.includes('x\\-swarmscope'));
  };
  await vi.waitFor(() => expect(told('acme')).toEqual([true, true]));
  expect([told('own'), told('lone')]).toEqual([
    [false, false],
    [false, false],
  ]);
});
