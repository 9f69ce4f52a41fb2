import { afterAll, beforeAll, expect, it, onTestFinished, vi } from 'vitest';
import * as vscode from 'vscode';
import type { TestSimulation } from '../../../test/testing/simulation';
import { openSimulation } from '../../../test/testing/simulation';
import type { EngineClient } from '../../client/engine-client';
import { readCluster } from '../../stack/snapshot/read-swarm';
import { ClusterModel } from '../../views/model/cluster-model';
import type { App } from '../app';
import { StackVariables, simulationIdentity as swarm } from '../stack-files/variables';
import { editor, fileChanges, Uri } from '../testing/fake-editor';
import { PlanInputs } from './plan-inputs';

vi.mock('../ui/each-second', () => ({ eachSecond: (run: () => void) => run }));
vi.mock('vscode', () => import('../testing/fake-editor'));

let simulation: TestSimulation;
let client: EngineClient;
let model: ClusterModel;
beforeAll(async () => {
  simulation = await openSimulation({ paused: true });
  client = simulation.client;
  model = new ClusterModel(client);
  await model.start();
});
afterAll(() => {
  model.stop();
  return simulation.close();
});

function write(name: string, text: string): void {
  editor.files.set(name, text);
  fileChanges.fire(Uri.file(name));
}

const context = { secrets: { get: async () => undefined }, workspaceState: { get() {} } };

/** Reads a plan's inputs, and returns a function that waits until exactly these changes are reported. */
async function planned(app = { model, context } as unknown as App) {
  const file = vscode.Uri.file('/here/shop.yml');
  const store = new StackVariables(app);
  const inputs = new PlanInputs(app, store, file, await store.of(file), { swarm, cluster: await readCluster(client) });
  await Promise.allSettled(['/here/shop.yml', '/here/site.conf'].map(inputs.read));
  let last: readonly string[] | undefined;
  inputs.follow((changes) => {
    last = changes;
  });
  onTestFinished(() => inputs.dispose());
  const says = (...changes: string[]) => vi.waitFor(() => expect(last).toEqual(changes));
  await says();
  return { says, app };
}

it('a plan is outdated while its files or variables differ from the ones it was made from', async () => {
  write('/here/shop.yml', 'services: {}');
  const { says } = await planned();
  write('/here/shop.yml', 'services: {a: {}}');
  await says('shop.yml has changed.');
  write('/here/shop.yml', 'services: {}');
  await says();
  write('/here/site.conf', 'new');
  write('/here/.env', 'PLANNED_TAG=2');
  await says('site.conf has changed.', 'The variables have changed.');
});

it.each<[string, () => Promise<unknown>]>([
  ['a service', () => client.services.create({ Name: 'a', TaskTemplate: { ContainerSpec: { Image: 'nginx' } } })],
  ['a secret', () => client.secrets.create({ Name: 'key', Data: 'eA==' })],
  ['a network', () => client.networks.create({ Name: 'edge', Driver: 'overlay' })],
  [
    'a node’s label',
    async () => {
      const { ID, Version, Spec } = await client.nodes.inspect('swarm-2');
      return client.nodes.update(ID, Version.Index, { ...Spec, Labels: { disk: 'ssd' } });
    },
  ],
])('a plan is outdated when the swarm gets %s', async (_, change) => {
  const { says } = await planned();
  await change();
  await client.lab.step({ milliseconds: 10_000 });
  await says('The swarm has changed.');
});

it('a plan is outdated when the editor connects to another swarm', async () => {
  const { says, app } = await planned();
  Object.assign(app, { real: 'prod' });
  model.redraw();
  await says('The editor has switched to another swarm.');
});
