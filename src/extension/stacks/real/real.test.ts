// Deploys to a simulation that the editor takes for a real swarm. Each pause of a wait moves its clock.
import fs from 'node:fs';
import http from 'node:http';
import type { AddressInfo } from 'node:net';
import path from 'node:path';
import { afterAll, beforeEach, expect, it, onTestFinished, vi } from 'vitest';
import { folderWith } from '../../../../test/testing/folder';
import { openSimulation } from '../../../../test/testing/simulation';
import { EngineClient } from '../../../client/engine-client';
import type { TransportRequest } from '../../../client/transport';
import { summarizeFacts } from '../../../stack/releases/facts';
import { readRecords } from '../../../stack/releases/record';
import { routedSite, traefik } from '../../../trials/connections/testing/stacks';
import { noConnections } from '../../../views/connections/testing/no-connections';
import { ClusterModel } from '../../../views/model/cluster-model';
import type { App } from '../../app';
import { withoutLab } from '../../cluster/real';
import { applyOffer } from '../../commands/change-page';
import type { StackDocuments } from '../../stack-files/documents';
import type { Notice } from '../../testing/fake-editor';
import { EventEmitter, editor, Uri } from '../../testing/fake-editor';
import { trials } from '../../thread/trials';
import { deploy } from '../deploy';
import { StackPlans } from '../plan';
import { ReleasePages } from './release-pages';

const user = vi.hoisted(() => ({
  /** The last dialog's text and buttons. */
  dialog: '',
  confirms: true,
  trustsWorkspace: true,
  page: { html: '' },
  progress: [] as string[],
  cancel: () => {},
  onPause: async (): Promise<unknown> => undefined,
}));

vi.mock('vscode', async () => {
  const fake = await import('../../testing/fake-editor');
  const { readFile, readdir, stat } = await import('node:fs/promises');
  const typeOf = (entry: { isDirectory(): boolean }) => (entry.isDirectory() ? 2 : 1);
  const lacking = () => Promise.reject(Object.assign(new Error('none'), { code: 'FileNotFound' }));

  const window = {
    ...fake.window,
    createWebviewPanel: () => ({ ...fake.window.createWebviewPanel(), webview: user.page }),
    withProgress: (_: unknown, work: (progress: unknown, token: unknown) => unknown) =>
      work(
        { report: ({ message }: { message: string }) => user.progress.push(message) },
        { onCancellationRequested: (cancel: () => void) => (user.cancel = cancel) },
      ),
    async showWarningMessage(text: string, ...buttons: (string | { detail?: string })[]) {
      const [options, ...labels] = buttons;
      if (typeof options !== 'object') return fake.window.showWarningMessage(text, ...buttons);

      user.dialog = [text, options.detail, labels.join(' | ')].join('\n');
      return user.confirms ? labels.find((label) => label !== 'Show Details') : undefined;
    },
  };
  const workspace = {
    ...fake.workspace,
    get isTrusted() {
      return user.trustsWorkspace;
    },
    asRelativePath: String,
    getWorkspaceFolder() {},
    findFiles: async () => [],
    fs: {
      readFile: (uri: Uri) => readFile(uri.fsPath).catch(lacking),
      stat: (uri: Uri) => stat(uri.fsPath).then((found) => ({ type: typeOf(found), size: found.size })),
      readDirectory: async (uri: Uri) =>
        (await readdir(uri.fsPath, { withFileTypes: true })).map((entry) => [entry.name, typeOf(entry)]),
    },
  };
  return { ...fake, window, workspace, l10n: {}, FileType: { File: 1, Directory: 2, SymbolicLink: 64 } };
});
vi.mock('../../thread/trials', () => import('../../thread/trials.web'));
vi.mock('../../../client/node/user-logins', () => ({ userLogins: () => async () => undefined }));
vi.mock('es-toolkit/promise', async (original) => ({
  ...(await original<object>()),
  async delay(_: number, options?: { signal?: AbortSignal }) {
    await user.onPause();
    await new Promise((done) => setImmediate(done));
    options?.signal?.throwIfAborted();
    await engine.lab.step({ milliseconds: 10_000 });
  },
}));

const simulation = await openSimulation({ paused: true });
const engine = simulation.client;
const real = withoutLab(engine.transport);
let onRequest: (request: TransportRequest) => unknown = () => {};
const client = new EngineClient({
  ...real,
  async request(request) {
    await onRequest(request);
    return real.request(request);
  },
});
const model = new ClusterModel(client);
await model.start();

const switching = new EventEmitter<void>();
const app = {
  real: 'prod',
  realLabel: 'prod',
  readOnly: false,
  client,
  model,
  connections: noConnections,
  session: { clientForCommand: () => client },
  travel: { onDidChange: () => () => {} },
  context: { globalState: { get: () => ({}) }, workspaceState: { get() {} } },
  onWillSwitch: switching.event,
  log: { info() {}, warn() {}, error() {} },
};
const editorApp = app as unknown as App;
const variables = { env: {}, title: '' };
const documents = {
  names: { remember: async () => {}, fileOf() {}, known: () => 'unnamed' },
  variables: { of: async () => variables, usable: async () => variables },
} as unknown as StackDocuments;

let folder = '';
beforeEach(async () => {
  folder = folderWith({});
  Object.assign(app, { realLabel: 'prod', readOnly: false });
  Object.assign(user, { dialog: '', confirms: true, trustsWorkspace: true, progress: [], onPause: async () => {} });
  onRequest = () => {};
  // The model may have met the outage of an earlier test.
  await model.refresh();
});
afterAll(async () => {
  model.stop();
  await simulation.close();
});

function write(name: string, text: string) {
  fs.writeFileSync(path.join(folder, name), text);
  return Uri.file(path.join(folder, name)) as never;
}

/** Returns the notification that ends an action. */
async function endingOf(act: () => unknown): Promise<Notice> {
  const { promise, resolve } = Promise.withResolvers<Notice>();
  editor.onNotice = resolve;
  await act();
  return promise;
}

const start = (stack: string | undefined, text: string, call = {}) =>
  deploy(editorApp, documents, { file: write('stack.yml', text), stack, isProgram: false, ...call });
const release = (stack: string | undefined, text: string) => endingOf(() => start(stack, text));
const ask = (stack: string | undefined, text: string) => {
  user.confirms = false;
  return start(stack, text).finally(() => (user.confirms = true));
};

const web = (more = '', image = 'nginx:1.27') => `services: {web: {image: "${image}"${more && `, ${more}`}}}`;
const lateCrash = 'command: [sh, -c, "sleep 20; echo FATAL: no licence; exit 3"]';
const resultsOf = async (stack: string) =>
  readRecords(await engine.configs.list(), stack).map((record) => summarizeFacts(record));
const containerOf = async (name: string) => (await engine.services.inspect(name)).Spec.TaskTemplate.ContainerSpec;
const servicesOf = async (stack: string) =>
  (await engine.services.list()).map(({ Spec }) => Spec.Name).filter((name) => name.startsWith(`${stack}_`));

const pages = new ReleasePages(editorApp);
const textOfPage = () =>
  user.page.html
    .replace(/<style.*<\/style>/s, '')
    .replace(/<[^>]*>/g, ' ')
    .replace(/ +/g, ' ');

/** Returns the function that presses a release's button on the present page. */
function buttonOf(number: number) {
  const part = user.page.html.split('<section').find((section) => section.includes(`<h2>Release ${number} `));
  const [, argument] = /applyChange\?([^"]*)/.exec(part ?? '') ?? [];
  if (!argument) return undefined;

  const [{ id }] = JSON.parse(decodeURIComponent(argument));
  return () => applyOffer.run(editorApp, { text: () => id } as never);
}

it('a late crash fails the release with its log, and the button leads to the release before, however often', async () => {
  expect((await release('slow', web())).text).toBe('The stack slow is deployed: its service is ready.');
  const { Spec } = await engine.services.inspect('slow_web');

  const failure = await release('slow', web(lateCrash));
  expect(failure.severity).toBe('error');
  expect(failure.text).toMatch(/^The deployment of slow has failed\. slow_web .*FATAL: no licence/);
  expect(user.progress).toContainEqual(expect.stringMatching(/^0 of 1 services are ready · slow_web: /));

  expect((await endingOf(() => failure.press('Roll Back to Release 1…'))).text).toBe(
    'The stack slow is back at release 1.',
  );
  expect(await resultsOf('slow')).toEqual(['succeeded', 'failed', 'succeeded']);
  expect((await engine.services.inspect('slow_web')).Spec).toEqual(Spec);

  expect((await release('slow', web())).text).toBe('The swarm already runs slow as the files say.');
  expect(await resultsOf('slow')).toHaveLength(3);
});

it('a failure names its cause, and not the paused update', async () => {
  await release('bind', web());
  const { text } = await release('bind', web('volumes: ["/srv/missing:/data"]'));
  expect(text).toContain('/srv/missing');
  expect(text).not.toContain('update paused');
});

it('the wait outlasts a manager that gives no answer for a while', async () => {
  let pauses = 0;
  user.onPause = async () => pauses++;
  onRequest = () => pauses >= 1 && pauses <= 3 && Promise.reject(new Error('the request timed out'));

  expect((await release('hang', web())).text).toContain('The stack hang is deployed');
  expect(user.progress).toContainEqual(expect.stringContaining('keeps waiting: the request timed out'));
  expect(await resultsOf('hang')).toEqual(['succeeded']);
});

it('Cancel ends the wait without a result, and so does a switch to another swarm', async () => {
  user.onPause = async () => user.cancel();
  const { text, buttons } = await release('left', web());
  expect([text, buttons]).toEqual([expect.stringContaining('Its result wasn’t awaited'), ['Roll Back…']]);

  const switched = Promise.withResolvers<void>();
  user.onPause = async () => switched.resolve(switching.fire());
  editor.notices = [];
  await start('left', web('', 'nginx:1.28'));
  await switched.promise;
  await expect.poll(() => resultsOf('left')).toEqual(['sent', 'sent']);
  expect(editor.notices).toEqual([]);
});

it('a release that another client overwrites is replaced, and offers no rollback', async () => {
  user.onPause = async () => {
    user.onPause = async () => {};
    const { ID, Version, Spec } = await engine.services.inspect('rival_web');
    const TaskTemplate = { ...Spec.TaskTemplate, ContainerSpec: { Image: 'redis:7' } };
    await engine.services.update(ID, Version.Index, { ...Spec, TaskTemplate });
  };
  const { text, buttons } = await release('rival', web());
  expect([text, buttons]).toEqual([expect.stringContaining('replaced by another client'), ['Show Releases']]);
});

it('the dialog warns before the files undo a hotfix, unless they have taken it over', async () => {
  await release('hot', web('environment: {MODE: old}'));
  const { ID, Version, Spec } = await engine.services.inspect('hot_web');
  const ContainerSpec = { ...Spec.TaskTemplate.ContainerSpec, Env: ['MODE=hotfix'] };
  await engine.services.update(ID, Version.Index, { ...Spec, TaskTemplate: { ...Spec.TaskTemplate, ContainerSpec } });

  await ask('hot', web('environment: {MODE: old}'));
  expect(user.dialog).toMatch(/✗ .*reverts.*Show Details \| Deploy$/s);
  await ask('hot', web('environment: {MODE: hotfix}'));
  expect(user.dialog).toMatch(/^[^✗]*Deploy \| Show Details$/s);
});

it('a registry without an answer is harm in the dialog, and the service keeps its digest', async () => {
  await release('build', web());
  const before = await containerOf('build_web');

  onRequest = ({ path }) => path.startsWith('/distribution') && Promise.reject(new Error('i/o timeout'));
  await release('build', web('deploy: {replicas: 2}'));
  expect(user.dialog).toMatch(/✗ .*nginx:1\.27.*i\/o timeout/);
  expect(await containerOf('build_web')).toEqual(before);
});

const withVolume = (name: string, comment = '') => `services:
  db:
    image: redis:7
    volumes:
      ${comment}
      - ${name}:/data
volumes: {${name}: {}}
`;

it('the dialog names both sides of a renamed volume, and it and the wait know an accepted harm', async () => {
  await release('moved', withVolume('data'));
  await ask('moved', withVolume('store'));
  expect(user.dialog).toMatch(/moved_db volumes: data:\/data → store:\/data.*✗ Data stays.*Show Details \| Deploy$/s);

  const accepted = withVolume('store', '# swarmscope-accept data-left-behind:db data');
  await ask('moved', accepted);
  expect(user.dialog).toMatch(/^[^✗]*Accepted: Data stays behind[^✗]*Deploy \| Show Details$/s);
  expect(user.dialog).not.toContain('No data stays behind');

  const runs = vi.spyOn(trials, 'run');
  await release('moved', accepted);
  const planned = expect.arrayContaining([expect.objectContaining({ code: 'data-left-behind', outcome: 'accepted' })]);
  expect(runs.mock.calls.find(([name]) => name === 'awaitRelease')?.[1]).toMatchObject({ planned });
  runs.mockRestore();
});

it('the page lists the releases without credentials, and its buttons hold their releases', async () => {
  await release('list', web('environment: {DB_PASSWORD: Zq7xKv9w}'));
  await release('list', web('environment: {DB_PASSWORD: Hn4pLm2c, NOTE: "<b>"}', 'nginx:1.28'));
  await pages.show({ stack: 'list', isProgram: false });
  expect(textOfPage()).toMatch(/Release 2 succeeded running now .*nginx:1\.27 → nginx:1\.28.*Release 1 succeeded/s);
  expect(user.page.html).not.toMatch(/Zq7xKv9w|Hn4pLm2c|<b>/);
  expect(buttonOf(2)).toBeUndefined();

  const toFirst = buttonOf(1);
  const allowChanges = vi.fn();
  editor.handlers.set('swarmscope.allowChanges', allowChanges);
  app.readOnly = true;
  await toFirst?.();
  expect([allowChanges.mock.calls.length, await resultsOf('list')]).toEqual([1, ['succeeded', 'succeeded']]);

  allowChanges.mockImplementation(() => (app.readOnly = false));
  expect((await endingOf(() => toFirst?.())).text).toBe('The stack list is back at release 1.');
  expect(user.dialog).toMatch(/^Roll back the stack list to release 1\?.*nginx:1\.28 → nginx:1\.27/s);
  expect(user.dialog).not.toMatch(/Zq7xKv9w|Hn4pLm2c/);
  expect((await containerOf('list_web'))?.Env).toEqual(['DB_PASSWORD=Zq7xKv9w']);
  expect((await endingOf(() => toFirst?.())).text).toContain('Nothing was sent');

  // A stack that is removed and deployed again has another release 1.
  await engine.services.remove('list_web');
  for (const number of [1, 2, 3]) await engine.configs.remove(`list.release.${number}`);
  await release('list', web());
  expect((await endingOf(() => toFirst?.())).text).toContain('the swarm no longer keeps release 1 of list.');
});

it('after a rollback, only a release with something of the failed one has a doubt about that', async () => {
  const doubts = async (text: string) => {
    const call = { file: write('stack.yml', text), stack: 'again', isProgram: true };
    return JSON.stringify(await new StackPlans(editorApp, documents).run(call)).includes('fail in the same way');
  };
  await release('again', web());
  const failure = await release('again', web('command: [sh, -c, "exit 3"]', 'nginx:1.28'));
  await endingOf(() => failure.press('Roll Back to Release 1…'));

  expect(await doubts(web('', 'nginx:1.26'))).toBe(false);
  expect(await doubts(web('', 'nginx:1.28'))).toBe(true);
  expect(await doubts(web('command: [nginx, -g, "daemon off;"]', 'nginx:1.26'))).toBe(true);
});

it('the plan of a rollback names the jobs that have run since', async () => {
  const job = (tag: string) =>
    `services: {web: {image: "nginx:${tag}"}, migrate: {image: alpine, command: "echo ${tag}", deploy: {mode: replicated-job}}}`;
  await release('job', job('1.27'));
  const second = await release('job', job('1.28'));

  user.confirms = false;
  user.dialog = '';
  second.press('Roll Back to Release 1…');
  await expect.poll(() => user.dialog).not.toBe('');
  expect(user.dialog).toContain('job_migrate');
  expect(user.dialog).not.toContain('job_migrate command');
});

it('a context chooses among the stacks of a file, and a stack of another swarm is refused', async () => {
  const override = write('staging.yml', 'services: {web: {environment: {STAGE: "yes"}}}');
  const stacks = 'live: {files: stack.yml}, test: {files: [stack.yml, staging.yml], swarm: staging}';
  write('swarmscope.yml', `stacks: {${stacks}}\nswarms: {main: {context: prod}, staging: {}}`);

  await ask(undefined, web());
  expect(user.dialog).toContain('Deploy the stack live?');
  await expect(deploy(editorApp, documents, { file: override, isProgram: false })).rejects.toThrow(
    'the project has the stack test only in the swarm staging',
  );

  app.realLabel = 'staging';
  await ask(undefined, web());
  expect(user.dialog).toMatch(/Deploy the stack test\?.*staging\.yml/s);

  app.realLabel = 'elsewhere';
  await expect(ask('live', web())).rejects.toThrow('the project has no swarm with the context elsewhere');
});

it('Deploy and Plan follow the project’s prune and resolve-image, and a program’s argument overrides them', async () => {
  write(
    'swarmscope.yml',
    'stacks: {own: stack.yml}\nswarms: {main: {context: prod, prune: true, resolve-image: never}}',
  );
  await release(undefined, 'services: {web: {image: "nginx:1.27"}, old: {image: "redis:7"}}');
  expect((await containerOf('own_web'))?.Image).toBe('nginx:1.27');

  await start(undefined, web(), { isProgram: true, prune: false });
  expect(await servicesOf('own')).toHaveLength(2);

  const plan = await new StackPlans(editorApp, documents).run({ file: write('stack.yml', web()), isProgram: true });
  expect(plan?.services).toContainEqual(expect.objectContaining({ service: 'own_old', change: 'remove' }));
  await release(undefined, web());
  expect(await servicesOf('own')).toEqual(['own_web']);
});

it('a damaged record stops Deploy, but not Plan', async () => {
  const Labels = { 'com.docker.stack.namespace': 'torn', 'swarmscope.release': '1' };
  await engine.configs.create({ Name: 'torn.release.1', Data: btoa('junk'), Labels });
  await expect(start('torn', web())).rejects.toThrow('torn.release.1');

  const call = { file: write('stack.yml', web()), stack: 'torn', isProgram: true };
  expect((await new StackPlans(editorApp, documents).run(call))?.services).toHaveLength(1);
});

it('with failure-action, a failed release is rolled back without a question, also for a program', async () => {
  write('swarmscope.yml', 'stacks: {auto: stack.yml}\nswarms: {main: {context: prod, failure-action: rollback}}');
  await release(undefined, web());
  expect(user.dialog).toContain('Rolls back after a failure');

  const both = /^The deployment of auto has failed\..*no licence.*The stack auto is back at release \d\.$/;
  expect((await release(undefined, web(lateCrash))).text).toMatch(both);
  expect(user.dialog).toContain('Deploy the stack auto?');
  await expect(start(undefined, web(lateCrash), { isProgram: true, wait: true })).rejects.toThrow(both);
  expect(await resultsOf('auto')).toEqual(['succeeded', 'failed', 'succeeded', 'failed', 'succeeded']);
});

it('only a connection through the context asks the project’s url, and only in a trusted workspace', async () => {
  let visits = 0;
  const site = http.createServer((_, response) => response.end(String(++visits)));
  await new Promise<void>((listening) => site.listen(0, '127.0.0.1', listening));
  onTestFinished(() => void site.close());
  const url = `http://127.0.0.1:${(site.address() as AddressInfo).port}/`;
  write('swarmscope.yml', `stacks: {site: stack.yml}\nswarms: {main: {context: prod, url: "${url}"}}`);

  app.realLabel = 'unix:///run/prod.sock';
  await release(undefined, web());
  app.realLabel = 'prod';
  user.trustsWorkspace = false;
  await release(undefined, web('', 'nginx:1.28'));
  expect(visits).toBe(0);

  user.trustsWorkspace = true;
  user.onPause = async () => visits > 0 && user.cancel();
  await release(undefined, web());
  expect([visits > 0, user.dialog]).toEqual([true, expect.stringContaining('Checks 127.0.0.1')]);
});

it('the dialog has harm if the stack loses the host name of the project’s url, and not another one', async () => {
  const stackWith = (host: string) =>
    JSON.stringify({ services: { proxy: traefik(), page: { ...routedSite(host), files: undefined } } });
  await release('named', stackWith('shop'));

  const harmWith = async (url: string) => {
    write('swarmscope.yml', `stacks: {named: stack.yml}\nswarms: {main: {context: prod, url: "${url}"}}`);
    await ask(undefined, stackWith('typo'));
    return /✗ .*shop\.test/.test(user.dialog);
  };
  expect([await harmWith('http://shop.test/'), await harmWith('http://other.test/')]).toEqual([true, false]);
});

it('a secret that another tool has made with other contents gets its next version', async () => {
  await engine.secrets.create({
    Name: 'key_token',
    Data: btoa('old'),
    Labels: { 'com.docker.stack.namespace': 'key' },
  });
  write('token.txt', 'new');
  await release('key', `${web('secrets: [token]')}\nsecrets: {token: {file: token.txt}}`);
  expect((await containerOf('key_web'))?.Secrets?.[0]?.SecretName).toBe('key_token_v2');
});

it('what a program’s deployment leaves half way is named, and can be rolled back', async () => {
  const networks = async () => (await engine.networks.list()).map(({ Name }) => Name);
  const EndpointSpec = { Ports: [{ PublishedPort: 8123, TargetPort: 80 }] };
  await engine.services.create({ Name: 'taken', TaskTemplate: { ContainerSpec: { Image: 'nginx' } }, EndpointSpec });

  const text = web('ports: ["8123:80"]');
  await expect(start('half', text, { isProgram: true })).rejects.toThrow(
    'failed to create service half_web: Error response from daemon',
  );
  await ask('half', text);
  expect(user.dialog).toMatch(/Release 1 of half has stopped half way/);

  const other = await release('part', text);
  expect(other.text).toContain('The deployment of part was stopped.');
  expect(await networks()).toContain('part_default');
  await endingOf(() => other.press('Roll Back…'));
  expect(await networks()).not.toContain('part_default');
});
