// Runs every command that can write to a real swarm, with a mock editor that answers for the user.
import { afterAll, afterEach, beforeAll, expect, it, vi } from 'vitest';
import type { ServiceSpec } from '../../api';
import { EngineClient } from '../../client/engine-client';
import { openSimulation } from '../../client/simulation';
import { nodeTimers } from '../../simulation/engine/listeners/host-timers';
import { ClusterModel } from '../../views/model/cluster-model';
import { emptyService, withForceUpdate } from '../../views/model/forms/spec';
import type { App } from '../app';
import { withoutLab } from '../cluster/real';
import type { Command } from '../manifest/commands';
import { commands, whenSimulated } from '../manifest/commands';
import type { StackDocuments } from '../stack-files/documents';
import { deploy } from '../stacks/deploy';
import { remove } from '../stacks/remove';
import { trials } from '../thread/trials';
import { attachNetwork, attachNewNetwork } from '../topology/attach';
import { registerCommands } from '.';
import { confirmWrite } from './confirm-write';

const editor = vi.hoisted(() => ({
  handlers: new Map<string, (argument?: unknown) => Promise<unknown>>(),
  /** The log of dialogs, forecasts and writes, in order. */
  events: [] as string[],
  detail: '',
  accepts: false,
  /** The name of the object that the user picks. `fill` is the user's edit of a form. */
  name: '',
  fill: (state: never): unknown => state,
  undo: undefined as (() => Promise<unknown>) | undefined,
}));

vi.mock('vscode', () => ({
  ProgressLocation: {},
  ThemeIcon: class {},
  l10n: {},
  version: '1.108.0',
  Uri: { file: (path: string) => ({ path }), joinPath: (_: unknown, path: string) => ({ path }) },
  commands: {
    registerCommand: (id: string, run: never) => editor.handlers.set(id.replace('swarmscope.', ''), run),
    executeCommand: async (id: string, argument: unknown) =>
      editor.handlers.get(id.replace('swarmscope.', ''))?.(argument),
  },
  workspace: {
    textDocuments: [],
    fs: { readFile: async () => new TextEncoder().encode('services: {web: {image: nginx}}') },
  },
  window: {
    showQuickPick: async (items: { label: string }[]) => items.find(({ label }) => label === editor.name),
    withProgress: (_: unknown, work: (progress: unknown) => unknown) => work({ report() {} }),
    async showWarningMessage(_: string, { detail }: { detail: string }, button: string) {
      editor.events.push('dialog');
      editor.detail = detail;
      return editor.accepts ? button : undefined;
    },
  },
}));
vi.mock('../thread/trials', () => import('../thread/trials.web'));
vi.mock('../wizard/wizard', () => ({
  runWizard: (_: unknown, { state, finish }: { state: never; finish: (state: unknown) => unknown }) =>
    finish(editor.fill(state)),
}));
vi.mock('../ui/notify', () => ({
  notify: async () => {},
  notifyProgress: (_: unknown, work: (...args: unknown[]) => unknown) =>
    work({ report() {} }, new AbortController().signal),
}));
vi.mock('../ui/errors', () => ({ showError: (_: unknown, error: Error) => editor.events.push(error.message) }));
vi.mock('../ui/undo', async (original) => ({
  ...(await original<object>()),
  notifyWithUndo: (_: unknown, __: string, undo: never) => (editor.undo = undo),
}));
vi.mock('../ui/convergence', () => ({
  showProgress: (...args: { undo?: { run: never } }[]) => (editor.undo = args[3]?.undo?.run),
  showConvergence: (...args: { run?: never }[]) => (editor.undo = args[3]?.run),
}));
vi.mock('../cluster/logins', () => ({ loginsFor: async () => () => undefined }));
vi.mock('../documents/events', () => ({ EventChannel: class {} }));
vi.mock('../documents/explanation', () => ({ ExplanationDocuments: class {} }));
vi.mock('../documents/inspect', () => ({ InspectDocuments: class {} }));
vi.mock('../documents/logs', () => ({ LogChannels: class {} }));

const simulation = await openSimulation({ host: nodeTimers, paused: true });
const transport = simulation.transportFor('swarm-1');
const { lab, ...engine } = new EngineClient(transport);
const real = withoutLab(transport);
const client = new EngineClient({
  ...real,
  request(request) {
    if (request.method !== 'GET' && editor.events.at(-1) !== 'write') editor.events.push('write');
    return real.request(request);
  },
});
const model = new ClusterModel(client);
const app = {
  ...{ real: 'prod', client, model, start: async () => {}, session: { clientForCommand: () => client } },
  ...{ context: { subscriptions: [] }, log: { info() {}, warn() {} } },
} as unknown as App;
const thread = trials as unknown as { run(name: string, options: { signal: AbortSignal }): Promise<unknown> };
const { run } = thread;
const runs = vi.spyOn(thread, 'run');

beforeAll(async () => {
  registerCommands(app);
  await model.start();
});
afterEach(() => vi.useRealTimers());
afterAll(async () => {
  model.stop();
  await simulation.close();
});

const command =
  (name = '', fill: (state: never) => unknown = (state) => state) =>
  (id: string) => {
    Object.assign(editor, { name, fill });
    return editor.handlers.get(id)!();
  };
const named = (name: string) => command('', (form: object) => ({ ...form, name, text: 'content' }));
const row = async (type: 'service' | 'network', name: string) => {
  const id = type === 'service' ? (await engine.services.inspect(name)).ID : (await engine.networks.inspect(name)).Id;
  return { type, id, name };
};
const withImage = (Image: string) => (spec: ServiceSpec) => ({
  ...spec,
  TaskTemplate: { ...spec.TaskTemplate, ContainerSpec: { Image } },
});
const variables = { env: {}, title: '' };
const documents = {
  names: { remember: async () => {}, fileOf() {} },
  variables: { of: async () => variables, usable: async () => variables },
} as unknown as StackDocuments;
const shop = { stack: 'shop', isProgram: false, file: { path: '/shop.yml', with: (uri: object) => uri } as never };

/** One example call for each command or panel action that writes. Each builds on the earlier ones. */
const uses: Record<string, (id: string) => Promise<unknown>> = {
  createNetwork: named('back'),
  createSecret: named('key'),
  createConfig: named('site'),
  createVolume: named('data'),
  createService: command('', () => withImage('nginx:1.27')(emptyService('web'))),
  scaleService: command('web', () => 2),
  updateImage: command('web', withImage('nginx:1.28')),
  updateService: command('web', withForceUpdate),
  restartService: command('web'),
  rollbackService: command('web'),
  'a drag onto a network': async () => attachNetwork(app, await row('service', 'web'), await row('network', 'back')),
  'a new network in the DNS panel': async () => attachNewNetwork(app, 'front', [await row('service', 'web')]),
  rotateSecret: command('key', (form: object) => ({ ...form, text: 'new' })),
  rotateConfig: command('site', (form: object) => ({ ...form, text: 'new' })),
  editNodeLabels: command('swarm-2', () => ['disk=ssd']),
  activateNode: command('swarm-2'),
  pauseNode: command('swarm-2'),
  drainNode: command('swarm-2'),
  promoteNode: command('swarm-2'),
  demoteNode: command('swarm-2'),
  deployStack: () => deploy(app, documents, shop),
  removeStack: () => remove(app, documents, shop),
  removeService: command('web'),
  removeNetwork: command('back'),
  removeSecret: command('key'),
  removeConfig: command('site'),
  removeVolume: command('data'),
  removeNode: command('swarm-3'),
};

it('the confirmation tests cover every command that can write to a real swarm', () => {
  const writers = Object.entries<Command>(commands).filter(
    ([, { changes, enablement = '' }]) =>
      changes === 'swarm' && !enablement.includes(whenSimulated) && !enablement.includes('past'),
  );
  // These two need no forecast: opening a shell changes nothing, and before `init` there is no swarm to copy.
  expect(
    writers
      .map(([name]) => name)
      .filter((name) => !(name in uses))
      .sort(),
  ).toEqual(['initSwarm', 'openShell']);
});

/** Runs an action, and returns the dialogs, forecasts and writes that it caused. */
async function eventsOf(act: () => Promise<unknown>, accepts: boolean): Promise<string[]> {
  await lab.step({ milliseconds: 60_000 });
  await model.refresh();
  Object.assign(editor, { accepts, events: [] });
  runs.mockImplementation((name, options) => {
    editor.events.push(name.replace('Deployment', ''));
    return run(name, options);
  });
  // Extends the forecast's time limit of five seconds, so that a slow machine doesn't fail the test.
  const real = globalThis.setTimeout;
  const timers = vi
    .spyOn(globalThis, 'setTimeout')
    .mockImplementation((act, delay) => real(act, delay === 5_000 ? 600_000 : delay));
  await act().finally(() => timers.mockRestore());
  return editor.events;
}

it.each(Object.entries(uses))(
  '%s writes only after the user accepts its forecast, and so does its Undo',
  async (id, use) => {
    expect(await eventsOf(() => use(id), false)).toEqual(['forecast', 'dialog']);
    expect(editor.detail).toMatch(/goes down|is down until/);
    editor.undo = undefined;
    expect(await eventsOf(() => use(id), true)).toEqual(['forecast', 'dialog', 'write']);
    if (editor.undo) expect(await eventsOf(editor.undo, false)).toEqual(['forecast', 'dialog']);
  },
);

it('a command called by a program writes to a real swarm without a forecast', async () => {
  expect(await eventsOf(() => editor.handlers.get('createNetwork')!({ name: 'own' }), false)).toEqual(['write']);
});

it("a diagnosis's fix button opens the node label form with the suggested label added", async () => {
  const fill = vi.fn((labels: string[]) => labels);
  Object.assign(editor, { name: 'swarm-2', fill });
  await eventsOf(() => editor.handlers.get('applyRemedy')!({ remedy: 'editNodeLabels', entries: ['zone=a'] }), false);
  expect(fill).toHaveBeenCalledWith(['disk=ssd', 'zone=a']);
});

const createNetwork = () =>
  confirmWrite(app, client, { question: '' }, ({ networks }) => networks.create({ Name: 'late' }));

it('if the forecast fails, the dialog lists the change and says "Not checked" with the error', async () => {
  runs.mockRejectedValue(new Error('out of memory'));
  await createNetwork();
  expect(editor.detail).toBe('prod is a real swarm.\n\nlate is created\n\nNot checked: out of memory');
});

it('the confirmation dialog says "Not checked" at once if the swarm has no quorum', async () => {
  const connection = { kind: 'old', outage: { cause: 'no-quorum', error: '' }, since: Date.now() };
  await confirmWrite({ ...app, model: { connection } } as App, client, { question: '' }, async () => {});
  expect(editor.detail).toContain('Not checked: The swarm has no leader');
});

it('a forecast is aborted after five seconds, and the dialog says "Not checked"', async () => {
  vi.useFakeTimers({ toFake: ['setTimeout', 'clearTimeout'] });
  const signal = new Promise<AbortSignal>((started) => {
    runs.mockImplementation((_, options) => new Promise<never>(() => started(options.signal)));
  });
  const asked = createNetwork();
  await signal;
  await vi.advanceTimersByTimeAsync(4_999);
  expect((await signal).aborted).toBe(false);
  await vi.advanceTimersByTimeAsync(1);
  await asked;
  expect((await signal).aborted).toBe(true);
  expect(editor.detail).toMatch(/late is created\n\nNot checked: the copy of the swarm took more than five seconds\.$/);
});
