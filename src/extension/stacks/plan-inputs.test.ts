import { posix } from 'node:path';
import { afterAll, beforeAll, expect, it, onTestFinished, vi } from 'vitest';
import { EngineClient } from '../../client/engine-client';
import type { OpenSimulation } from '../../client/simulation';
import { openSimulation } from '../../client/simulation';
import { nodeTimers } from '../../simulation/engine/listeners/host-timers';
import { readCluster } from '../../stack/snapshot/read-swarm';
import { ClusterModel } from '../../views/model/cluster-model';
import type { App } from '../app';

const disk = vi.hoisted(() => ({ files: new Map<string, string>(), watchers: new Set<(uri: unknown) => void>() }));

vi.mock('../ui/each-second', () => ({ eachSecond: (run: () => void) => run }));
vi.mock('vscode', () => {
  const uri = (path: string) => ({ scheme: 'file', path, fsPath: path, toString: () => `file://${path}` });
  const subscription = () => ({ dispose() {} });
  return {
    Uri: {
      file: uri,
      parse: (text: string) => uri(text.replace('file://', '')),
      joinPath: (base: { path: string }, ...parts: string[]) => uri(posix.join(base.path, ...parts)),
    },
    RelativePattern: class {},
    EventEmitter: class {
      readonly listeners = new Set<() => void>();
      event = (listener: () => void) => this.listeners.add(listener) && subscription();
      fire() {
        for (const listener of this.listeners) listener();
      }
    },
    workspace: {
      textDocuments: [],
      asRelativePath: String,
      onDidChangeTextDocument: subscription,
      onDidCloseTextDocument: subscription,
      createFileSystemWatcher: () => {
        const on = (listener: (uri: unknown) => void) => disk.watchers.add(listener);
        return { onDidCreate() {}, onDidChange: on, onDidDelete() {}, ...subscription() };
      },
      fs: {
        readFile: async ({ path }: { path: string }) =>
          disk.files.has(path) ? Buffer.from(disk.files.get(path)!) : Promise.reject(new Error('none')),
      },
    },
  };
});

const vscode = await import('vscode');
const { PlanInputs } = await import('./plan-inputs');
const { StackVariables, simulationIdentity: swarm } = await import('../stack-files/variables');

let simulation: OpenSimulation;
let client: EngineClient;
let model: ClusterModel;
beforeAll(async () => {
  simulation = await openSimulation({ host: nodeTimers, paused: true });
  client = new EngineClient(simulation.transportFor('swarm-1'));
  model = new ClusterModel(client);
  await model.start();
});
afterAll(() => {
  model.stop();
  return simulation.close();
});

function write(name: string, text: string): void {
  disk.files.set(name, text);
  for (const watcher of disk.watchers) watcher(vscode.Uri.file(name));
}

/** Reads a plan's inputs, and returns a function that waits until exactly these changes are reported. */
async function planned(app = { model, context: { secrets: { get: async () => undefined } } } as unknown as App) {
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
