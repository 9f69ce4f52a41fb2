// Runs every command that can write to a real swarm, with a mock editor that answers for the user.

import { afterAll, beforeAll, expect, it, vi } from 'vitest';
import { openSimulation } from '../../../test/testing/simulation';
import type { ServiceSpec } from '../../api';
import { withForceUpdate } from '../../api/spec-edits';
import { EngineClient } from '../../client/engine-client';
import type { TransportRequest } from '../../client/transport';
import { noConnections } from '../../views/connections/testing/no-connections';
import { ClusterModel } from '../../views/model/cluster-model';
import { applyForm } from '../../views/model/forms/service-settings';
import { emptyService } from '../../views/model/forms/spec';
import { TreeElement } from '../../views/model/rows/row-tree';
import type { Row } from '../../views/model/rows/rows';
import type { App } from '../app';
import { withoutLab } from '../cluster/real';
import type { Command } from '../manifest/commands';
import { commands } from '../manifest/commands';
import { whenSimulated } from '../manifest/conditions';
import { joinNetworks } from '../repair/apply-steps';
import type { StackDocuments } from '../stack-files/documents';
import { deploy } from '../stacks/deploy';
import { StackPlans } from '../stacks/plan';
import { PlanInputs } from '../stacks/plan-inputs';
import { remove } from '../stacks/remove';
import { trials } from '../thread/trials';
import { notifyWithButtons } from '../ui/buttons';
import type { Ending } from '../ui/ending';
import { registerCommands } from '.';
import { sendWrite } from './confirm-write';

const editor = vi.hoisted(() => ({
  handlers: new Map<string, (argument?: unknown) => Promise<unknown>>(),
  /** The log of dialogs, forecasts and writes, in order. */
  events: [] as string[],
  detail: '',
  buttons: [] as string[],
  /** The user's answers to the next dialogs. Each may first let a colleague act. */
  answers: [] as (() => Promise<'accept' | 'details'>)[],
  notices: [] as string[],
  progress: new AbortController(),
  progresses: [] as unknown[],
  page: { html: '' },
  file: 'services: {web: {image: nginx}}',
  /** The name of the object that the user picks. `fill` is the user's edit of a form. */
  name: '',
  fill: (state: never): unknown => state,
  revert: undefined as (() => Promise<unknown>) | undefined,
}));

vi.mock('vscode', () => ({
  ProgressLocation: {},
  ThemeIcon: class {},
  l10n: {},
  extensions: { getExtension() {} },
  env: {},
  ViewColumn: {},
  Uri: { file: (path: string) => ({ path }), joinPath: (_: unknown, path: string) => ({ path }) },
  commands: {
    registerCommand: (id: string, run: never) => editor.handlers.set(id.replace('swarmscope.', ''), run),
    executeCommand: async (id: string, argument: unknown) =>
      editor.handlers.get(id.replace('swarmscope.', ''))?.(argument),
  },
  workspace: {
    textDocuments: [],
    fs: {
      readFile: async ({ path }: { path: string }) => {
        if (path !== '/shop.yml') throw Object.assign(new Error('none'), { code: 'FileNotFound' });
        return new TextEncoder().encode(editor.file);
      },
    },
    getConfiguration: () => ({ get() {}, inspect() {} }),
    workspaceFolders: [],
    asRelativePath: ({ path }: { path: string }) => path.slice(1),
  },
  window: {
    showQuickPick: async (items: { label: string }[]) => items.find(({ label }) => label === editor.name),
    withProgress: (_: unknown, work: (progress: unknown) => unknown) => work({ report() {} }),
    createWebviewPanel: () => ({ webview: editor.page, onDidDispose() {}, dispose() {}, reveal() {} }),
    async showWarningMessage(question: string, { detail }: { detail: string }, ...buttons: string[]) {
      editor.events.push(question.startsWith('Nothing was sent') ? 'conflict' : 'dialog');
      Object.assign(editor, { detail, buttons });
      const answer = await editor.answers.shift()?.();
      return answer && buttons.find((button) => (button === 'Show Details') === (answer === 'details'));
    },
  },
}));
vi.mock('../thread/trials', () => import('../thread/trials.web'));
vi.mock('../wizard/wizard', () => ({
  runWizard: (_: unknown, { state, finish }: { state: never; finish: (state: unknown) => unknown }) =>
    finish(editor.fill(state)),
}));
vi.mock('../ui/notify', () => ({
  notify: async (_: string, text: string) => void editor.notices.push(text),
  notifyProgress: (_: unknown, work: (...args: unknown[]) => unknown) => {
    const working = work({ report() {} }, editor.progress.signal);
    editor.progresses.push(working);
    return working;
  },
}));
vi.mock('../ui/errors', () => ({ showError: (_: unknown, error: Error) => editor.events.push(error.message) }));
vi.mock('../ui/buttons', async (original) => ({
  ...(await original<object>()),
  notifyWithButtons: (
    _: unknown,
    __: unknown,
    text: string,
    buttons: ({ label?: string; run: never } | undefined)[],
  ) => {
    editor.notices.push(text);
    expect(buttons.map((button) => button?.label)).not.toContain('Undo');
    editor.revert = buttons.find((button) => button?.label?.startsWith('Roll Back'))?.run;
  },
}));
vi.mock('../ui/ending', () => ({
  showsSteps() {},
  endCommand: (_: unknown, { text, buttons = [] }: Ending) => notifyWithButtons(app.log, 'information', text, buttons),
}));
vi.mock('../ui/convergence', () => ({
  showProgress: (...args: { revert?: never }[]) => (editor.revert = args[3]?.revert),
  showConvergence() {},
}));
const wellStack = { outcome: 'well', findings: [] };
vi.mock('../stacks/real/model/await-release', () => ({ awaitRelease: async () => wellStack }));
vi.mock('../cluster/logins', () => ({ loginsFor: async () => () => undefined }));
vi.mock('../documents/events', () => ({ EventChannel: class {} }));
vi.mock('../documents/explanation', () => ({ ExplanationDocuments: class {} }));
vi.mock('../documents/inspect', () => ({ InspectDocuments: class {} }));
vi.mock('../documents/logs', () => ({ LogChannels: class {} }));

const simulation = await openSimulation({ paused: true });
const transport = simulation.transportFor('swarm-1');
const { lab, ...engine } = new EngineClient(transport);
const real = withoutLab(transport);
/** Runs before each of the editor's requests. */
let onRequest: (request: TransportRequest) => unknown = () => {};
const client = new EngineClient({
  ...real,
  async request(request) {
    await onRequest(request);
    if (request.method !== 'GET' && editor.events.at(-1) !== 'write') editor.events.push('write');
    return real.request(request);
  },
});
const model = new ClusterModel(client);
const app = {
  connections: noConnections,
  ...{ real: 'prod', client, model, start: async () => {}, session: { clientForCommand: () => client } },
  context: { subscriptions: [], workspaceState: { get() {} } },
  onWillSwitch: () => ({ dispose() {} }),
  log: { info() {}, warn() {} },
} as unknown as App;
const thread = trials as unknown as {
  run(name: string, options: { signal: AbortSignal }, ...more: unknown[]): Promise<unknown>;
};
const { run } = thread;
const runs = vi.spyOn(thread, 'run');

beforeAll(async () => {
  registerCommands(app);
  await model.start();
});
afterAll(async () => {
  model.stop();
  await simulation.close();
});

const command =
  (name = '', fill: (state: never) => unknown = (state) => state) =>
  (id: string, argument?: unknown) => {
    Object.assign(editor, { name, fill });
    return editor.handlers.get(id)!(argument);
  };
const onRow = (type: 'secret' | 'config', name: string, use: ReturnType<typeof command>) => async (id: string) => {
  const { ID } = await engine[`${type}s`].inspect(name);
  return use(id, new TreeElement({ id: `${type}:${name}`, object: { type, id: ID, name } } as Row, undefined));
};
const named = (name: string) => command('', (form: object) => ({ ...form, name, text: 'content' }));
const withImage = (Image: string) => (spec: ServiceSpec) => ({
  ...spec,
  TaskTemplate: { ...spec.TaskTemplate, ContainerSpec: { Image } },
});
let variableCount = 0;
const withVariable = (spec: ServiceSpec) => applyForm(spec, { env: `TURN=${++variableCount}` });
const variables = { env: {}, title: '' };
const documents = {
  names: { remember: async () => {}, fileOf() {}, known: () => 'shop' },
  variables: { of: async () => variables, usable: async () => variables },
} as unknown as StackDocuments;
const uri = ({ path }: { path: string }): object => ({ path, with: uri });
const shop = { stack: 'shop', isProgram: false, file: uri({ path: '/shop.yml' }) as never };

/** One example call for each command or panel action that writes. Each builds on the earlier ones. */
const uses: Record<string, (id: string) => Promise<unknown>> = {
  createNetwork: named('back'),
  createSecret: named('key'),
  createConfig: named('site'),
  createVolume: named('data'),
  createService: command('', () => withImage('nginx:1.27')(emptyService('web'))),
  scaleService: command('web', () => 2),
  updateImage: command('web', () => 'nginx:1.28 --update-delay 1s'),
  updateService: command('web', withForceUpdate),
  async addMissingVariable(id) {
    await edit('web', withImage('postgres:17'));
    await model.refresh();
    const withPassword = (spec: ServiceSpec) => applyForm(spec, { image: 'nginx:1.28', env: 'POSTGRES_PASSWORD=x' });
    return command('web', withPassword)(id);
  },
  restartService: command('web'),
  rollbackService: (id) =>
    edit('web', withVariable)
      .then(() => model.refresh())
      .then(() => command('web')(id)),
  rebalanceTasks: (id) => crowdOneNode('web').then(() => command()(id)),
  'a drag onto a network': () => joinNetworks(app, [{ kind: 'network', service: 'web', network: 'back' }]),
  'a new network in the DNS panel': () =>
    joinNetworks(app, [{ kind: 'network', service: 'web', network: 'front', isNew: true }]),
  addSecretToService: onRow('secret', 'key', command('web')),
  rotateSecret: command('key', (form: object) => ({ ...form, text: 'new' })),
  rotateConfig: onRow(
    'config',
    'site',
    command('', (form: object) => ({ ...form, text: 'new' })),
  ),
  editNodeLabels: command('swarm-2', () => ['disk=ssd']),
  pauseNode: command('swarm-2'),
  drainNode: command('swarm-2'),
  activateNode: command('swarm-2'),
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

type Answer = (typeof editor.answers)[number];
const accept: Answer = async () => 'accept';
const showDetails: Answer = async () => 'details';
const acceptAfter =
  (meanwhile: () => Promise<unknown>): Answer =>
  () =>
    meanwhile().then(accept);

/** Runs an action, and returns the dialogs, forecasts and writes that it caused. */
async function eventsOf(act: () => Promise<unknown>, ...answers: Answer[]): Promise<string[]> {
  await lab.step({ milliseconds: 60_000 });
  await model.refresh();
  Object.assign(editor, { answers, events: [], notices: [], progress: new AbortController() });
  runs.mockImplementation((name, ...args) => {
    if (!['unpackHistory', 'awaitRelease'].includes(name)) editor.events.push('forecast');
    return run(name, ...args);
  });
  await act().finally(() => (onRequest = () => {}));
  // A release ends after its command has returned.
  await Promise.allSettled(editor.progresses.splice(0));
  await new Promise((done) => setImmediate(done));
  return editor.events;
}

async function edit(name: string, change: (spec: ServiceSpec) => ServiceSpec, options = {}) {
  const { ID, Version, Spec } = await engine.services.inspect(name);
  await engine.services.update(ID, Version.Index, change(Spec), options);
}

/** Restarts a service while only the first node accepts tasks. */
async function crowdOneNode(service: string): Promise<void> {
  const setOthers = async (Availability: 'pause' | 'active') => {
    for (const name of ['swarm-2', 'swarm-3']) {
      const { ID, Version, Spec } = await engine.nodes.inspect(name);
      await engine.nodes.update(ID, Version.Index, { ...Spec, Availability });
    }
  };
  await setOthers('pause');
  await edit(service, withForceUpdate);
  await lab.step({ milliseconds: 120_000 });
  await setOthers('active');
}

/** A colleague's change. It may return a function that clears the way for the command again. */
type Rival = () => Promise<(() => Promise<unknown>) | undefined>;

let turn = 0;
const labels =
  (kind: 'services' | 'nodes' | 'secrets' | 'configs', name: string): Rival =>
  async () => {
    const { ID, Version, Spec } = await engine[kind].inspect(name);
    await engine[kind].update(ID, Version.Index, { ...Spec, Labels: { ...Spec.Labels, turn: `${++turn}` } } as never);
    return undefined;
  };
const creates =
  (kind: 'services' | 'networks' | 'secrets' | 'configs' | 'volumes', Name: string): Rival =>
  async () => {
    const data = { Name, Data: btoa('theirs') };
    const services = withImage('redis')(emptyService(Name));
    const bodies = { services, networks: { Name, Driver: 'overlay' }, secrets: data, configs: data, volumes: Name };
    await engine[kind].create(bodies[kind] as never);
    return () => engine[kind].remove(Name);
  };
const replaces =
  (kind: 'networks' | 'volumes', name: string): Rival =>
  async () => {
    await engine[kind].remove(name);
    await creates(kind, name)();
    return undefined;
  };

/** For each use, a conflicting change and the words that report it. */
const onWeb = [labels('services', 'web'), /^web .*labels.turn: /] as const;
const onNode = [labels('nodes', 'swarm-2'), /^swarm-2 .*labels.turn: /] as const;
const rivals: Record<string, readonly [Rival, RegExp]> = {
  createNetwork: [creates('networks', 'back'), /back was created/],
  createSecret: [creates('secrets', 'key'), /key was created/],
  createConfig: [creates('configs', 'site'), /site was created/],
  createVolume: [creates('volumes', 'data'), /data was created/],
  createService: [creates('services', 'web'), /web was created/],
  scaleService: onWeb,
  updateImage: onWeb,
  updateService: onWeb,
  addMissingVariable: onWeb,
  restartService: onWeb,
  addSecretToService: onWeb,
  rollbackService: onWeb,
  rebalanceTasks: onWeb,
  'a drag onto a network': onWeb,
  'a new network in the DNS panel': onWeb,
  removeService: onWeb,
  editNodeLabels: onNode,
  activateNode: onNode,
  pauseNode: onNode,
  drainNode: onNode,
  promoteNode: onNode,
  demoteNode: onNode,
  rotateSecret: [creates('secrets', 'key_v2'), /key_v2 was created/],
  rotateConfig: [creates('configs', 'site_v2'), /site_v2 was created/],
  deployStack: [creates('services', 'shop_web'), /shop_web was created/],
  removeStack: [labels('services', 'shop_web'), /shop_web .*labels.turn/],
  removeNetwork: [replaces('networks', 'back'), /back was removed/],
  removeSecret: [labels('secrets', 'key'), /key .*labels.turn/],
  removeConfig: [labels('configs', 'site'), /site .*labels.turn/],
  removeVolume: [replaces('volumes', 'data'), /data was changed/],
  removeNode: [labels('nodes', 'swarm-3'), /swarm-3 .*labels.turn/],
};

const declined = ['forecast', 'dialog'];
const written = [...declined, 'write'];
const stopped = [...declined, 'conflict'];

it.each(Object.entries(uses))(
  '%s and its Roll Back write only after the user accepts the forecast, and never after a conflicting change',
  async (id, use) => {
    expect(await eventsOf(() => use(id))).toEqual(declined);
    expect(editor.detail).toMatch(/goes down|is down for/);

    const [rival, words] = rivals[id]!;
    let clear: Awaited<ReturnType<Rival>>;
    expect(
      await eventsOf(
        () => use(id),
        acceptAfter(async () => (clear = await rival())),
      ),
    ).toEqual(stopped);
    expect(editor.detail).toMatch(words);
    await clear?.();

    editor.revert = undefined;
    expect(await eventsOf(() => use(id), accept)).toEqual(written);
    if (!editor.revert) return;
    const others: Record<string, Rival> = { deployStack: labels('services', 'shop_web'), rotateSecret: onWeb[0] };
    const later = others[id] ?? rival;
    expect(await eventsOf(editor.revert, acceptAfter(later))).toEqual(stopped);
  },
);

const specOf = async (name: string) => (await engine.services.inspect(name)).Spec;
const imageOf = async (name: string) => (await specOf(name)).TaskTemplate.ContainerSpec?.Image?.split('@')[0];
const createService = (name: string, more: Partial<ServiceSpec> = {}) =>
  engine.services.create({ ...withImage('nginx:1.27')(emptyService(name)), ...more });
const pressOnPage = () => {
  const [, argument = ''] = /command:swarmscope\.applyChange\?([^"]*)/.exec(editor.page.html) ?? [];
  return editor.handlers.get('applyChange')!(JSON.parse(decodeURIComponent(argument))[0]);
};
const deployFile =
  (stack: string, services: string, prune = false) =>
  () => {
    editor.file = `services: {${services}}`;
    return deploy(app, documents, { ...shop, stack, prune });
  };

it("after a conflict, the new forecast has only the user's own edit", async () => {
  await createService('own');
  const update = () => command('own', withImage('nginx:1.28'))('updateService');
  const events = await eventsOf(update, acceptAfter(labels('services', 'own')), accept, accept);
  expect(events).toEqual([...stopped, ...written]);
  expect(editor.detail).not.toContain('turn');
  expect([await imageOf('own'), (await specOf('own')).Labels]).toEqual(['nginx:1.28', { turn: `${turn}` }]);
});

it("a rollback that comes second doesn't bring the bad release back, not even with a new forecast", async () => {
  const theirs = () => edit('own', (spec) => spec, { rollback: 'previous' });
  expect(await eventsOf(() => command('own')('rollbackService'), acceptAfter(theirs), accept, accept)).toEqual(stopped);
  expect(editor.notices).toEqual(['Nothing was sent, because the swarm already has the requested state.']);
  expect(await imageOf('own')).toBe('nginx:1.27');
});

it("an update's progress is no conflict, even between the last check and the write", async () => {
  await createService('slow', {
    UpdateConfig: { Parallelism: 1, Delay: 100e9 },
    Mode: { Replicated: { Replicas: 2 } },
  });
  await lab.step({ milliseconds: 60_000 });
  await edit('slow', withImage('nginx:1.28'));
  let writes = 0;
  onRequest = ({ method }) => method === 'POST' && ++writes === 1 && lab.step({ milliseconds: 300_000 });
  expect(await eventsOf(() => command('slow')('rollbackService'), accept)).toEqual(written);
  expect([writes, await imageOf('slow')]).toEqual([2, 'nginx:1.27']);
});

const pair = (tag: string) => `a: {image: "nginx:${tag}"}, b: {image: "nginx:${tag}"}`;

it('a deployment checks all its services before the first write, and names what it sent if it stops later', async () => {
  await eventsOf(deployFile('two', pair('1.27')), accept);
  expect(editor.detail).toMatch(/^On the real swarm prod: .*\nFiles: shop\.yml\n/);
  const rival = labels('services', 'two_b');
  expect(await eventsOf(deployFile('two', pair('1.28')), acceptAfter(rival))).toEqual(stopped);

  onRequest = ({ method, path }) => method === 'POST' && path.startsWith('/services') && rival();
  await eventsOf(deployFile('two', pair('1.28')), accept);
  expect(editor.notices.join()).toMatch(
    /meantime: two_b .*labels.turn.* Changes sent: two_a\. Changes not sent: two_b\./,
  );
  expect([await imageOf('two_a'), await imageOf('two_b')]).toEqual(['nginx:1.28', 'nginx:1.27']);
});

it('Roll Back of a deployment restores the whole earlier release, and its dialog shows the later changes that go', async () => {
  await edit('two_b', withImage('nginx:1.29'));
  await labels('services', 'two_a')();
  expect(await eventsOf(editor.revert!, accept)).toEqual(written);
  expect([await imageOf('two_a'), await imageOf('two_b')]).toEqual(['nginx:1.27', 'nginx:1.27']);
  expect(editor.detail).toContain('two_a loses the setting labels.turn');
  expect((await specOf('two_a')).Labels?.turn).toBeUndefined();
});

it("pruning stops at a service that its dialog didn't name", async () => {
  const added = () => createService('two_c', { Labels: { 'com.docker.stack.namespace': 'two' } });
  expect(await eventsOf(deployFile('two', 'a: {image: nginx}', true), acceptAfter(added))).toEqual(stopped);
  expect(editor.detail).toContain('two_c was created');
});

it("Deploy on a plan's page sends the planned change, unless a spec or the file has changed since", async () => {
  vi.spyOn(PlanInputs.prototype, 'follow').mockImplementation(() => {});
  const plan = () => eventsOf(() => new StackPlans(app, documents).run({ ...shop, stack: 'two' }));
  editor.file = `services: {${pair('1.26')}}`;
  await plan();
  await labels('services', 'two_b')();
  expect(await eventsOf(pressOnPage)).toEqual(['conflict']);

  await plan();
  editor.file = `services: {${pair('1.25')}}`;
  expect(await eventsOf(pressOnPage)).toEqual(['conflict']);
  expect(editor.detail).toContain('shop.yml has changed.');

  await plan();
  onRequest = ({ path }) => path.startsWith('/distribution') && editor.events.push('registry');
  expect(await eventsOf(pressOnPage, accept)).toEqual(written);
  expect(await imageOf('two_b')).toBe('nginx:1.25');
});

it('Enter sends a harmless change, and opens the details of a harmful one, whose button applies it', async () => {
  const scale = (count: number) => () => command('own', () => count)('scaleService');
  await eventsOf(scale(2));
  expect(editor.buttons).toEqual(['Continue', 'Show Details']);
  expect(await eventsOf(scale(0), showDetails)).toEqual(declined);
  expect(editor.buttons).toEqual(['Show Details', 'Continue']);
  expect(editor.page.html).toMatch(/own would stay down.*Apply to prod.*replicas: 1 → 0/s);

  // The change of another service outdates the page's forecast.
  await labels('services', 'slow')();
  expect(await eventsOf(pressOnPage, showDetails)).toEqual(declined);
  editor.revert = undefined;
  expect(await eventsOf(pressOnPage)).toEqual(['write']);
  expect((await specOf('own')).Mode).toEqual({ Replicated: { Replicas: 0 } });
  expect(editor.revert).toBeDefined();
});

it('a command called by a program writes to a real swarm without a forecast', async () => {
  expect(await eventsOf(() => editor.handlers.get('createNetwork')!({ name: 'own' }))).toEqual(['write']);
});

/** The calls of programs that update the service `busy` or the node `swarm-2`. Each changes the spec. */
const programUpdates: readonly (readonly [string, object])[] = [
  ['pauseNode', { node: 'swarm-2' }],
  ['drainNode', { node: 'swarm-2' }],
  ['activateNode', { node: 'swarm-2' }],
  ['promoteNode', { node: 'swarm-2' }],
  ['demoteNode', { node: 'swarm-2' }],
  ['editNodeLabels', { node: 'swarm-2', labels: ['disk=ssd', 'rack=1'] }],
  ['scaleService', { service: 'busy', replicas: 2 }],
  ['updateImage', { service: 'busy', image: 'nginx:1.28' }],
  ['updateService', { service: 'busy', force: true }],
  ['restartService', { service: 'busy' }],
  ['rotateConfig', { config: 'page', data: 'new' }],
];

async function createBusyService() {
  const { ID } = await engine.configs.create({ Name: 'page', Data: btoa('old') });
  const Configs = [{ ConfigID: ID, ConfigName: 'page', File: { Name: 'page', UID: '0', GID: '0', Mode: 0o444 } }];
  await createService('busy', { TaskTemplate: { ContainerSpec: { Image: 'nginx:1.27', Configs } } });
}

it.each(programUpdates)(
  "a program's %s survives a newer version of the same spec, and never overwrites a colleague's change",
  async (id, form) => {
    await engine.services.inspect('busy').catch(createBusyService);
    const [kind, name] = 'node' in form ? (['nodes', 'swarm-2'] as const) : (['services', 'busy'] as const);
    const specNow = async () => (await engine[kind].inspect(name)).Spec;
    const raiseVersion = async () => {
      const { ID, Version, Spec } = await engine[kind].inspect(name);
      await engine[kind].update(ID, Version.Index, Spec as never);
    };
    /** Calls the command, and lets `meanwhile` happen just before each of its first two updates. */
    const callDuring = (meanwhile: () => Promise<unknown>) => {
      let updates = 0;
      onRequest = ({ path }) => path.includes('/update') && ++updates <= 2 && meanwhile();
      return eventsOf(() => editor.handlers.get(id)!(form));
    };

    const before = await specNow();
    await expect(callDuring(labels(kind, name))).rejects.toThrow('update out of sequence');
    const theirs = await specNow();
    expect(theirs).toEqual({ ...before, Labels: { ...before.Labels, turn: `${turn}` } });

    expect(await callDuring(raiseVersion)).toEqual(['write']);
    expect(await specNow()).not.toEqual(theirs);
  },
);

it("a program's rollback survives the progress of the update that it rolls back", async () => {
  await edit('slow', withImage('nginx:1.28'));
  let writes = 0;
  onRequest = ({ method }) => method === 'POST' && ++writes === 1 && lab.step({ milliseconds: 300_000 });
  await eventsOf(() => editor.handlers.get('rollbackService')!({ service: 'slow' }));
  expect([writes, await imageOf('slow')]).toEqual([2, 'nginx:1.27']);
});

it("a diagnosis's fix button opens the node label form with the suggested label added", async () => {
  const fill = vi.fn((labels: string[]) => labels);
  Object.assign(editor, { name: 'swarm-2', fill });
  await eventsOf(() => editor.handlers.get('applyRemedy')!({ remedy: 'editNodeLabels', entries: ['zone=a'] }));
  expect(fill).toHaveBeenCalledWith(expect.arrayContaining(['disk=ssd', 'zone=a']));
});

const createNetwork = (shown = app) =>
  sendWrite(shown, client, { question: '' }, ({ networks }) => networks.create({ Name: 'late' }));

it('if the forecast fails, the dialog lists the change and says "Not checked" with the error', async () => {
  runs.mockRejectedValue(new Error('out of memory'));
  await createNetwork();
  expect(editor.detail).toBe('On the real swarm prod: late is created\n\n⚠ Not checked: out of memory');
  expect(editor.buttons[0]).toBe('Show Details');
});

it('the confirmation dialog says "Not checked" at once if the swarm has no quorum', async () => {
  const connection = { kind: 'old', outage: { cause: 'no-quorum', error: '' }, since: Date.now() };
  await createNetwork({ ...app, model: { connection, objects: model.objects } } as App);
  expect(editor.detail).toContain('Not checked: The swarm has no leader');
});

it('the user can go on without a forecast that takes long', async () => {
  const signal = new Promise<AbortSignal>((started) => {
    runs.mockImplementation((_, options) => new Promise<never>(() => started(options.signal)));
  });
  editor.answers = [accept];
  const created = createNetwork();
  expect((await signal).aborted).toBe(false);

  editor.progress.abort();
  expect((await created)?.Id).toBe((await engine.networks.inspect('late')).Id);
  expect((await signal).aborted).toBe(true);
  expect(editor.detail).toMatch(/late is created\n\n⚠ Not checked: you cancelled the test of this change\.$/);
});
