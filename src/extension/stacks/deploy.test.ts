// Tests deploying, changing, undoing and removing a stack, with a mock editor that answers for the user.

import { posix } from 'node:path';
import { afterAll, beforeAll, beforeEach, expect, it, onTestFinished, vi } from 'vitest';
import type { TestSimulation } from '../../../test/testing/simulation';
import { openSimulation } from '../../../test/testing/simulation';
import type { Service } from '../../api';
import { EngineClient } from '../../client/engine-client';
import { ReadOnlyTransport } from '../../client/read-only-transport';
import { noConnections } from '../../views/connections/testing/no-connections';
import { ClusterState } from '../../views/model/cluster-state';
import { Session } from '../../views/session';
import { TimeTravel } from '../../views/timeline/time-travel';
import type { App } from '../app';
import type { StackDocuments } from '../stack-files/documents';
import type { Form } from './run-form/protocol';

const editor = vi.hoisted(() => ({
  files: new Map<string, string>(),
  /** The messages shown so far. `press` is the button that the mock user presses in them. */
  told: [] as string[],
  press: undefined as string | undefined,
  /** The user presses it only in messages with this text. An earlier test's progress may still end with one. */
  pressIn: '',
  cancel: undefined as (() => void) | undefined,
  /** The last form shown. `type` is the user's input in it. */
  form: undefined as Form | undefined,
  type: {} as Record<string, string>,
  /** The text of each modal dialog so far, with its details and buttons. */
  asked: [] as string[],
  /** The queued answers for the next dialogs and lists, which take precedence over `press`. */
  answers: [] as string[],
}));

vi.mock('vscode', () => {
  const tell = async (text: string, ...buttons: unknown[]) => {
    editor.told.push(text);
    const { modal, detail } = (buttons[0] ?? {}) as { modal?: boolean; detail?: string };
    if (modal) editor.asked.push([text, detail, ...buttons.slice(1)].join('\n'));
    const wanted = (modal && editor.answers.shift()) || (text.includes(editor.pressIn) && editor.press);
    return buttons.find((button) => button === wanted);
  };
  const uri = (path: string) => ({ scheme: 'file', path, fsPath: path, toString: () => `file://${path}` });
  const joinPath = (base: { path: string } | undefined, ...parts: string[]) =>
    uri(base ? posix.join(base.path, ...parts) : '');
  /** Imitates a user who fills in the form and presses Run. */
  const createWebviewPanel = () => {
    let hear = (_: unknown) => {};
    return {
      webview: {
        asWebviewUri: () => '',
        onDidReceiveMessage: (listener: typeof hear) => {
          hear = listener;
        },
        postMessage: async (form: NonNullable<typeof editor.form>) => {
          editor.form = form;
          const values = form.fields.map(({ name, value }) => [name, editor.type[name] ?? value]);
          hear({ kind: 'run', stack: editor.type.stack ?? form.stack, values: Object.fromEntries(values) });
        },
        set html(_: string) {
          setImmediate(() => hear({ kind: 'ready' }));
        },
      },
      onDidDispose: () => {},
      dispose: () => {},
    };
  };
  return {
    l10n: {},
    ViewColumn: { One: 1, Active: -1 },
    ThemeIcon: class {},
    extensions: { getExtension: () => undefined },
    ProgressLocation: { Notification: 15, Window: 10 },
    Uri: { file: uri, parse: (text: string) => uri(text.replace('file://', '')), joinPath },
    FileType: { Directory: 2 },
    RelativePattern: class {},
    EventEmitter: class {
      fire() {}
    },
    commands: { executeCommand: async () => undefined },
    window: {
      createWebviewPanel,
      showTextDocument: async () => undefined,
      showInformationMessage: tell,
      showWarningMessage: tell,
      showErrorMessage: tell,
      showQuickPick: async (items: { label: string }[]) => {
        const wanted = editor.answers.shift() ?? editor.press;
        return items.find(({ label }) => label.replace(/^\$\S+ /, '') === wanted);
      },
      showInputBox: async ({ prompt }: { prompt: string }) => editor.type[prompt.replace('Value of ', '')],
      withProgress: (_: unknown, task: (progress: unknown, token: unknown) => unknown) =>
        task(
          { report: () => {} },
          {
            onCancellationRequested: (cancel: () => void) => {
              editor.cancel = cancel;
            },
          },
        ),
    },
    workspace: {
      textDocuments: [],
      getConfiguration: () => ({ get() {}, inspect() {} }),
      onDidChangeTextDocument: () => {},
      onDidCloseTextDocument: () => {},
      asRelativePath: (file: unknown) => String(file).replace(/.*\/here\//, ''),
      createFileSystemWatcher: () => ({ onDidCreate() {}, onDidChange() {}, onDidDelete() {} }),
      fs: {
        readDirectory: async () => [...editor.files.keys()].map((path) => [posix.basename(path), 1]),
        readFile: async ({ path }: { path: string }) => {
          // In this mock, the form's script and style have an empty path.
          const text = path === '' ? '' : editor.files.get(path);
          if (text === undefined) throw Object.assign(new Error('none'), { code: 'FileNotFound' });
          return new TextEncoder().encode(text);
        },
      },
    },
  };
});

vi.mock('../thread/trials', () => import('../thread/trials.web'));
vi.mock('./real/model/await-release', () => ({ awaitRelease: async () => ({ status: 0, findings: [] }) }));
vi.mock('../../client/node/user-logins', () => ({ userLogins: () => async () => undefined }));

const { deploy } = await import('./deploy');
const { remove } = await import('./remove');
const { deployOrUpdate, runHere } = await import('./run-here');
const { offerSteps } = await import('../examples/next-steps');
const { StackVariables } = await import('../stack-files/variables');
const vscode = await import('vscode');

let simulation: TestSimulation;
let app: App;
let running: Service[] = [];
const file = vscode.Uri.file('/here/shop.yml');
const names = new Map([[file.toString(), 'shop']]);
const documents = {
  names: {
    known: (uri: { toString(): string }) => names.get(uri.toString()),
    of: (uri: { toString(): string }) => names.get(uri.toString()),
    fileOf: () => file,
    remember: async () => {},
  },
} as unknown as StackDocuments;

beforeAll(async () => {
  simulation = await openSimulation({ speed: 60 });
  const log = { info() {}, warn() {}, error() {}, show() {} };
  const session = new Session(async () => ({
    simulated: true,
    nodeNames: () => simulation.cluster.engines.map(({ name }) => name),
    transportFor: (node) => simulation.transportFor(node ?? 'swarm-1'),
    close: () => simulation.close(),
  }));
  const client = session.client();
  const travel = new TimeTravel({
    session,
    client,
    services: () => [],
    refresh: async () => {},
    restart: async () => {},
  });
  const kept = new Map<string, string>();
  const secrets = {
    get: async (key: string) => kept.get(key),
    store: async (key: string, text: string) => kept.set(key, text),
  };
  const objects = new ClusterState();
  objects.services.values = () => running;
  const nodes = await client.nodes.list();
  objects.nodes.values = () => nodes;
  const model = {
    simulated: true,
    connection: {},
    health: { of() {} },
    objects,
    now: () => new Date().toISOString(),
    touch() {},
    touchAll() {},
    onDidChange: () => () => {},
  };
  app = {
    client,
    session,
    travel,
    log,
    model,
    connections: noConnections,
    onWillSwitch: () => ({ dispose() {} }),
    context: { secrets, globalState: { get: () => ({}) }, workspaceState: { get() {}, async update() {} } },
  } as unknown as App;
  Object.assign(documents, { variables: new StackVariables(app) });
});
afterAll(() => simulation.close());
beforeEach(() => {
  editor.told.length = 0;
  editor.asked.length = 0;
  editor.press = undefined;
  editor.pressIn = '';
});

const services = async () =>
  (await app.client.services.list())
    .map(({ Spec }) => `${Spec.Name} ${Spec.TaskTemplate.ContainerSpec?.Image?.replace(/@.*/, '')}`)
    .sort();
const told = (text: string) => vi.waitFor(() => expect(editor.told.join('\n')).toContain(text));
const byHand = { file, isProgram: false };

it('Deploy deploys a stack file, and reports when its services are ready', async () => {
  editor.files.set('/here/shop.yml', 'services: {web: {image: "nginx:1.27"}, old: {image: "redis:7"}}');
  expect(await deploy(app, documents, byHand)).toEqual({ stack: 'shop', services: ['shop_web', 'shop_old'] });
  await told('The stack shop is deployed: 2 services are ready.');
});

it('Deploy offers to remove services that are no longer in the file, and Undo restores the stack', async () => {
  const before = await services();
  editor.files.set('/here/shop.yml', 'services: {web: {image: "nginx:1.28"}}');
  editor.press = 'Remove them';
  // Undo must write to the cluster of the deployment, even if the editor shows another one by then.
  const onShow = { ...app, client: new EngineClient(new ReadOnlyTransport(app.client.transport)) };
  await deploy(onShow as unknown as App, documents, byHand);
  expect(await services()).toEqual(['shop_web nginx:1.28']);
  editor.press = 'Undo';
  await told('The stack shop is deployed: its service is ready.');
  await vi.waitFor(async () => expect(await services()).toEqual(before));
});

it('Deploy changes nothing if the user cancels or the file is invalid', async () => {
  const before = await services();
  expect(await deploy(app, documents, byHand)).toBeUndefined();
  editor.files.set('/here/shop.yml', 'services: {web: {image: "nginx:1.29", nonsense: 1}}');
  await expect(deploy(app, documents, byHand)).rejects.toThrow('Additional property nonsense is not allowed');
  expect(await services()).toEqual(before);
});

it('Deploy saves each edited file that it sends, and no other one', async () => {
  const saved: string[] = [];
  const edited = ['web.env', '.env', 'site.txt', 'notes.txt'].map((name) => ({
    uri: vscode.Uri.file(`/here/${name}`),
    isDirty: true,
    getText: () => 'A=unsaved',
    async save() {
      editor.files.set(`/here/${name}`, this.getText());
      this.isDirty = false;
      return saved.push(name) > 0;
    },
  }));
  Object.assign(vscode.workspace, { textDocuments: edited });
  onTestFinished(() => {
    Object.assign(vscode.workspace, { textDocuments: [] });
    for (const name of saved) editor.files.delete(`/here/${name}`);
  });

  const stack = { services: { web: { image: 'nginx', env_file: 'web.env' } }, configs: { site: { file: 'site.txt' } } };
  editor.files.set('/here/shop.yml', JSON.stringify(stack));
  await deploy(app, documents, byHand);
  expect(saved.sort()).toEqual(['.env', 'site.txt', 'web.env']);
});

it('removing a stack needs no confirmation, and removes its services and networks', async () => {
  await remove(app, documents, { stack: 'shop', isProgram: false });
  expect(editor.asked).toEqual([]);
  await app.travel.undo();
  expect(await services()).toHaveLength(2);

  await remove(app, documents, { stack: 'shop', isProgram: false });
  expect(await services()).toEqual([]);
  // A node keeps its copy of a network until the last task there has stopped.
  const networks = async () => (await app.client.networks.list()).filter(({ Name }) => Name.startsWith('shop_'));
  await vi.waitFor(async () => expect(await networks()).toEqual([]));
  expect(editor.told).toContain('The stack shop is removed.');
});

it('Run It Here asks for variables in one form, creates missing networks, and remembers the answers', async () => {
  const text = `services:
  web:
    image: nginx:\${TAG:?}
    environment: ['KEY=\${KEY}']
    env_file: [web.env]
    networks: [edge]
networks: {edge: {external: true}}
`;
  editor.files.set('/here/shop.yml', text);
  editor.type = { TAG: '1.27' };
  editor.press = 'Undo';
  await runHere(app, documents, byHand);
  expect(editor.form).toMatchObject({
    fields: [
      { name: 'TAG', value: 'latest', isRequired: true },
      { name: 'KEY', isRequired: false },
    ],
    stack: 'shop',
    files: ['web.env'],
    commands: ['docker network create --driver overlay edge'],
  });
  expect(await services()).toEqual(['shop_web nginx:1.27']);
  await told('The stack shop is deployed');
  const networks = async () => (await app.client.networks.list()).map(({ Name }) => Name);
  await vi.waitFor(async () => expect(await networks()).not.toContain('edge'));

  editor.press = undefined;
  await runHere(app, documents, byHand);
  expect(editor.form?.fields[0]).toMatchObject({ name: 'TAG', value: '1.27' });
  running = await app.client.services.list();
  editor.form = undefined;
  editor.files.set('/here/shop.yml', text.replace('KEY=', 'NAME='));
  await deployOrUpdate(app, documents, byHand);
  expect(editor.form).toBeUndefined();
  expect(await services()).toEqual(['shop_web nginx:1.27']);
  await remove(app, documents, { stack: 'shop', isProgram: false });
});

it('an example is reported as ready as soon as its tasks run, without the verification delay', async () => {
  editor.files.set('/here/shop.yml', 'services: {web: {image: "nginx:1.27"}}');
  const { lab } = app.client;
  await lab.setClock({ paused: true });
  const ready = vi.fn();
  await deploy(app, documents, byHand, ready);
  for (let running = false; !running;) {
    expect(ready).not.toHaveBeenCalled();
    await lab.step({ milliseconds: 100 });
    running = (await app.client.tasks.list({ service: ['shop_web'] })).some(({ Status }) => Status.State === 'running');
  }
  await vi.waitFor(() => expect(ready).toHaveBeenCalled());
});

it('a form or example step opened for the simulation sends nothing to a real swarm connected later', async () => {
  editor.files.set(
    '/here/shop.yml',
    'services: {web: {image: nginx, secrets: [late]}}\nsecrets: {late: {external: true}}',
  );
  editor.form = undefined;
  const real = new EngineClient(new ReadOnlyTransport(app.client.transport));
  const request = vi.spyOn(real.transport, 'request');
  const connected = { real: 'prod', client: real };
  const switching = new Proxy(app, {
    get: (_, name) => ({ ...app, ...(editor.form && connected) })[name as keyof App],
  });
  await runHere(switching, documents, { ...byHand, stack: 'late' });
  editor.press = 'Scale';
  const step = { label: 'Scale', done: '', run: vi.fn() };
  await offerSteps(switching, '', [step]);
  expect([request.mock.calls, step.run.mock.calls]).toEqual([[], []]);
});

const vault = { ...byHand, file: vscode.Uri.file('/here/vault.yml'), stack: 'vault' };
const on = (real: string) => ({ ...app, real }) as App;
const passwordOf = async (stack: string) =>
  (await app.client.services.inspect(`${stack}_db`)).Spec.TaskTemplate.ContainerSpec?.Env?.join();

it('Run It Here asks for a name only if it is taken, and on the simulation both it and Deploy read .env', async () => {
  editor.files.set('/here/vault.yml', 'services: {db: {image: nginx, environment: {DB_PASSWORD: $VAULT_PW}}}');
  editor.files.set('/here/.env', 'VAULT_PW=development');
  editor.type = { stack: 'mine' };
  editor.form = undefined;
  await runHere(app, documents, { ...vault, stack: 'free' });
  expect(editor.form).toBeUndefined();

  await deploy(app, documents, vault);
  running = await app.client.services.list();
  await runHere(app, documents, vault);
  expect(editor.form).toMatchObject({ stack: 'vault', fields: [] });
  expect([await passwordOf('mine'), await passwordOf('vault')]).toEqual(Array(2).fill('DB_PASSWORD=development'));
});

it("a deployment to a real swarm stops at an unset variable, and doesn't read .env without asking", async () => {
  editor.files.set('/here/.env', 'VAULT_PW=changed');
  expect(await deploy(on('prod'), documents, vault)).toBeUndefined();
  expect(editor.asked).toEqual([expect.stringMatching(/^The variable VAULT_PW isn’t set for prod.*Leave Empty$/s)]);
  await expect(deploy(on('prod'), documents, { ...vault, isProgram: true })).rejects.toThrow("aren't set: VAULT_PW");
  editor.answers = ['Leave Empty'];
  await deploy(on('prod'), documents, vault);
  expect(editor.asked.at(-1)).toContain(
    'the deployment would clear these settings of the running stack: vault_db environment.DB_PASSWORD',
  );
  expect(editor.asked.join()).not.toContain('development');
  expect(await passwordOf('vault')).toBe('DB_PASSWORD=development');
});

it('each real swarm remembers its own variables file or typed values', async () => {
  editor.files.set('/here/prod.env', '\uFEFFVAULT_PW=production\r\n');
  editor.answers = ['Choose a File…', 'prod.env', 'Deploy'];
  await deploy(on('prod'), documents, vault);
  expect(await passwordOf('vault')).toBe('DB_PASSWORD=production');
  editor.type = { VAULT_PW: 'typed' };
  editor.answers = ['Enter Values…', 'Deploy'];
  await deploy(on('staging'), documents, vault);
  expect(await passwordOf('vault')).toBe('DB_PASSWORD=typed');
  editor.answers = ['Deploy'];
  await deploy(on('prod'), documents, vault);
  expect(editor.asked.at(-1)).toContain('Variables: prod.env');
  expect(await passwordOf('vault')).toBe('DB_PASSWORD=production');
});

it.each([undefined, 'VAULT_PW="open', 'VAULT_PW=$VAULT_OTHER'])(
  'a deployment to a real swarm fails if the content of the chosen variables file is %j',
  async (text) => {
    if (text === undefined) editor.files.delete('/here/prod.env');
    else editor.files.set('/here/prod.env', text);
    const call = { ...vault, isProgram: true, allowUnset: true };
    await expect(deploy(on('prod'), documents, call)).rejects.toThrow('can’t read the variables in prod.env');
  },
);

it("a deployment to a real swarm asks about a variable's default only if it replaces a running value", async () => {
  const call = { ...vault, file: vscode.Uri.file('/here/safe.yml'), stack: 'safe' };
  const text = (password: string) =>
    `services: {db: {image: nginx, user: "\${SAFE_USER:-root}", environment: {DB_PASSWORD: "${password}"}}}`;
  editor.files.set('/here/safe.yml', text('Zq7xKv9w'));
  await deploy(on('prod'), documents, { ...call, isProgram: true });
  editor.files.set('/here/safe.yml', text(`\${SAFE_PW:-changeme}`));
  expect(await deploy(on('prod'), documents, call)).toBeUndefined();
  expect(editor.asked).toEqual([
    expect.stringMatching(
      /^The variable SAFE_PW isn’t set for prod.*safe_db environment.DB_PASSWORD.*Use the Default$/s,
    ),
  ]);
  await expect(deploy(on('prod'), documents, { ...call, isProgram: true })).rejects.toThrow("aren't set: SAFE_PW.");
  expect(await passwordOf('safe')).toBe('DB_PASSWORD=Zq7xKv9w');
  editor.answers = ['Use the Default', 'Deploy'];
  await deploy(on('prod'), documents, call);
  expect(editor.asked.at(-1)).toContain('its default overwrites the current value');
  expect(editor.asked.join()).not.toMatch(/Zq7xKv9w|SAFE_USER/);
  expect(await passwordOf('safe')).toBe('DB_PASSWORD=changeme');

  editor.files.set('/here/safe.yml', text(`\${SAFE_PW:-other}`));
  editor.type = { SAFE_PW: 'typed' };
  editor.answers = ['Enter Values…', 'Deploy'];
  await deploy(on('prod'), documents, call);
  expect(await passwordOf('safe')).toBe('DB_PASSWORD=typed');
});

it('variables saved by an earlier release apply to the simulation, but not to a real swarm', async () => {
  const secrets = { get: async () => '{"variables":{"VAULT_PW":"old"},"files":[],"stacks":[]}' };
  const workspaceState = { get: () => [[file.toString(), 'safe', 'simulation']] };
  const store = new StackVariables({ ...app, context: { secrets, workspaceState } } as unknown as App);
  editor.files.delete('/here/.env');
  expect((await store.of(file)).env.VAULT_PW).toBe('old');
  expect((await store.of(file, { key: 'real prod', name: 'prod' })).env.VAULT_PW).toBeUndefined();
});

it.each([runHere, deploy])('Run and Deploy read a converted stack’s env file as Compose does (%#)', async (command) => {
  const text =
    'services: {db: {image: nginx, env_file: "$ENV_FILE_DB"}}\nx-variables: {ENV_FILE_DB: {env_file: db.env}}';
  editor.files.set('/here/moved.yml', text);
  editor.files.set('/here/db.env', `WORD="${command.name} it"`);
  editor.form = undefined;
  await command(app, documents, { ...byHand, file: vscode.Uri.file('/here/moved.yml'), stack: command.name });

  const { Spec } = await app.client.services.inspect(`${command.name}_db`);
  expect([editor.form, Spec.TaskTemplate.ContainerSpec?.Env]).toEqual([undefined, [`WORD=${command.name} it`]]);
});

it('a converted stack isn’t asked for the variables that it defines, and its removal names its releases', async () => {
  const { remove } = await import('./remove');
  const call = { ...byHand, file: vscode.Uri.file('/here/made.yml'), stack: 'made' };
  editor.files.set('/here/a.env', 'WORD=plum');
  editor.files.set(
    '/here/made.yml',
    'services: {a: {image: nginx, env_file: $ENV_A}}\nx-variables: {ENV_A: {env_file: a.env}}',
  );
  editor.asked.length = 0;
  editor.answers = ['Deploy'];
  await deploy(on('prod'), documents, call);

  expect(editor.asked.join()).not.toContain('ENV_A');
  expect((await app.client.services.inspect('made_a')).Spec.TaskTemplate.ContainerSpec?.Env).toEqual(['WORD=plum']);

  editor.answers = [];
  await remove(on('prod'), documents, call);
  expect(editor.asked.at(-1)).toContain('configs (0). Volumes stay. Its releases go too');
});
