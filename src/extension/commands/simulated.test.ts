// Runs commands on the simulated swarm, in the fake editor.
import { expect, it, onTestFinished, vi } from 'vitest';
import { fingerprintOf } from '../../views/model/rollback';
import { contentKeys } from '../manifest/content-keys';
import { listServices, missingImage } from '../testing/claims';
import type { EditorWindow } from '../testing/editor-window';
import { finish, openWindow, wait, waitForNotices } from '../testing/editor-window';
import { commands, window as dialogs, editor } from '../testing/fake-editor';
import { readWork } from '../testing/learner';
import { forms } from '../testing/typed-answers';

vi.mock('vscode', () => import('../testing/fake-editor'));
vi.mock('../../client/background/open', () => import('../testing/in-thread'));
vi.mock('../wizard/quick-input', () => import('../testing/typed-answers'));
vi.mock('../thread/trials', () => import('../testing/no-trials'));
vi.mock('../doctor/after-change', () => ({ harmAfterChange: async () => '' }));
vi.mock('../ui/webview-page', () => ({ showPage() {} }));

it('Start Over says which swarm it deletes, if that swarm isn’t saved', async () => {
  const warnings = vi.spyOn(dialogs, 'showWarningMessage');
  editor.settings.saveCluster = false;
  onTestFinished(() => {
    warnings.mockRestore();
    editor.settings = {};
  });
  const window = await openWindow();

  async function readQuestion() {
    warnings.mockClear();
    await window.run('startOver');
    return warnings.mock.calls[0]?.[1];
  }

  expect(await readQuestion()).toMatchObject({ detail: expect.stringContaining('You can’t undo it.') });
  await window.run('startLesson', { picks: ['first service'] });
  expect(await readQuestion()).toMatchObject({ detail: 'This deletes the lesson’s swarm. Your own swarm is kept.' });
});

it('a program has to name the node that it powers off, and a user picks it', async () => {
  const window = await openWindow();
  const powerOff = (form: object) => finish(commands.executeCommand('swarmscope.powerOffNode', form));

  async function listOff(): Promise<string[]> {
    const machines = await finish(window.app.client.lab.nodes());
    return machines.filter(({ power }) => power === 'off').map(({ Hostname }) => Hostname);
  }

  await expect(powerOff({})).rejects.toThrow('"node" is missing');
  expect(await listOff()).toEqual([]);

  await powerOff({ node: 'swarm-2' });
  expect(await listOff()).toEqual(['swarm-2']);

  await window.run('powerOffNode', { picks: ['swarm-3'] });
  expect(await listOff()).toEqual(['swarm-2', 'swarm-3']);
});

async function openWith(...lines: string[]): Promise<EditorWindow> {
  const window = await openWindow();
  for (const line of lines) await window.type(line);
  await wait(1_000);
  return window;
}

const createWeb = 'docker service create --name web nginx:1.27';

async function lastNotice(): Promise<string | undefined> {
  await waitForNotices();
  return editor.notices.at(-1)?.text;
}

async function waitForButton(label: string) {
  const find = () => editor.notices.findLast(({ buttons }) => buttons.includes(label));
  for (let seconds = 0; seconds < 60 && !find(); seconds++) await wait(1_000);
  return find() ?? expect.unreachable(label);
}

/** Returns the entries of a command's picker. */
async function listOffered(window: EditorWindow, command: string): Promise<string[]> {
  await window.run(command);
  return editor.offered.map(({ label }) => label);
}

const imageOfWeb = async (window: EditorWindow) => readWork(await window.cluster()).services.web?.image?.split('@')[0];

it('a scaling is reported when it is complete, but not after Undo or a later scaling', async () => {
  const window = await openWith(createWeb);
  const listReports = async (interrupt: () => Promise<unknown>, count: string) => {
    editor.notices = [];
    await window.run('scaleService', { picks: ['web'], text: count });
    await interrupt();
    await wait(15_000);
    return editor.notices.map(({ text }) => text).filter((text) => text.includes('scaled'));
  };

  expect(await listReports(() => window.run('undo'), '8')).toEqual([]);
  expect(await listReports(() => window.type('docker service scale -d web=2'), '8')).toEqual([]);
  expect(await listReports(() => window.type('docker service update -d --label-add a=b web'), '4')).toEqual([
    'web scaled to 4',
  ]);
});

it('a button for a rollback leads to its target or nowhere, and a second rollback asks', async () => {
  const window = await openWith(createWeb);
  await window.run('updateImage', { picks: ['web'], text: missingImage });
  const old = await waitForButton('Roll Back to nginx:1.27');
  const web = await finish(window.app.client.services.inspect('web'));
  const row = { type: 'service', id: web.ID, name: 'web' };
  const argument = { webview: 'rollout', row, target: fingerprintOf(web.PreviousSpec) };

  await window.run('rollbackService', { argument });
  old.press('Roll Back to nginx:1.27');
  await wait(1_000);
  expect(await lastNotice()).toBe('web already has that version, so nothing was sent.');
  expect(await imageOfWeb(window)).toBe('nginx:1.27');

  editor.acceptsDialogs = false;
  await window.run('rollbackService', { picks: ['web'] });
  expect(editor.offered).toMatchObject([{ description: `Roll Back to ${missingImage}` }]);
  expect(editor.dialogs).toEqual([expect.stringContaining('web is rolled back already')]);

  await window.type('docker service update -d --image nginx:1.28 web; docker service scale -d web=2');
  await window.run('rollbackService', { argument });
  expect(await lastNotice()).toMatch(/^web has changed since/);
  expect(await imageOfWeb(window)).toBe('nginx:1.28');
});

it('an old button doesn’t reach the service that has got the ID of an undone one', async () => {
  const window = await openWith();
  await window.run('createService', { text: `typo ${missingImage}` });
  const old = await waitForButton('Update Service…');
  await window.run('undo');
  await window.run('createService', { text: 'cache redis' });

  forms.titles = [];
  old.press('Update Service…');
  await wait(1_000);
  expect([await lastNotice(), forms.titles]).toEqual(['The service typo no longer exists.', []]);
});

it('a picker lists only what can work', async () => {
  const window = await openWith(
    'docker network create -d overlay used; docker network create -d overlay spare',
    'docker service create -d --name all --mode global --network used nginx:1.27',
    `${createWeb}; docker service update -d --force web`,
    'docker service create -d --name api nginx:1.27; docker service update -d --image nginx:1.28 api',
    'docker node update --availability drain swarm-3',
  );

  expect(await listOffered(window, 'removeNetwork')).toEqual(['spare']);
  expect(await listOffered(window, 'scaleService')).toEqual(['api', 'web']);
  expect(await listOffered(window, 'rollbackService')).toEqual(['api']);
  expect(await listOffered(window, 'activateNode')).toEqual(['swarm-3']);
  expect(await listOffered(window, 'removeNode')).toEqual(['swarm-2', 'swarm-3']);
  expect(await listOffered(window, 'demoteNode')).toEqual([]);
});

it('a secret isn’t offered to a service that has another version at its path', async () => {
  const window = await openWith(
    'for name in key key_v2; do echo one | docker secret create $name -; done',
    'docker service create -d --name web --secret source=key_v2,target=key nginx:1.27',
    'docker service create -d --name api --secret key_v2 nginx:1.27',
  );
  await window.run('addSecretToService', { picks: ['key'] });
  expect(editor.offered.map(({ label }) => label)).toEqual(['api']);
});

it('a config goes to a service too', async () => {
  const window = await openWith(createWeb, 'echo one | docker config create site -');
  await window.run('addSecretToService', { picks: ['site', 'web'] });
  expect((await waitForButton('Undo')).text).toBe('web has the config site at /site.');

  const { Spec } = await finish(window.app.client.services.inspect('web'));
  expect(Spec.TaskTemplate.ContainerSpec?.Configs).toMatchObject([{ ConfigName: 'site' }]);
});

it('the palette learns of a secret that a terminal makes in an empty swarm', async () => {
  const window = await openWith();
  const readKeys = () => contentKeys(window.app.model);
  expect(readKeys()).toMatchObject({ 'swarmscope.isInUse': false, 'swarmscope.hasSecrets': false });

  await window.type('echo one | docker secret create key -');
  await wait(1_000);
  expect(readKeys()).toMatchObject({ 'swarmscope.hasSecrets': true, 'swarmscope.hasConfigs': false });
});

it('a secret goes to a service and rotates twice, and its old version is missed before and after its removal', async () => {
  const window = await openWith(createWeb, 'echo one | docker secret create key -');
  await window.run('addSecretToService', { picks: ['key', 'web'] });
  expect((await waitForButton('Undo')).text).toBe('web has the secret key at /run/secrets/key.');

  for (const text of ['two', 'three']) {
    await window.run('rotateSecret', { picks: ['key'], text: [forms.unchanged, text] });
    await wait(15_000);
  }
  expect(await lastNotice()).toMatch(/^The new version key_v3 replaces key_v2\./);

  await window.run('removeSecret', { picks: ['key'] });
  expect(editor.offered).toMatchObject([
    { label: 'key', description: 'no service uses it' },
    { label: 'key_v2', description: 'kept for a rollback of web' },
  ]);
  expect(editor.dialogs).toEqual([]);

  await window.run('removeSecret', { picks: ['key_v2'] });
  editor.acceptsDialogs = false;
  await window.run('rollbackService', { picks: ['web'] });
  expect(editor.dialogs).toEqual([
    'Remove key_v2? Without key_v2, you can no longer roll back web.',
    expect.stringContaining('it needs the removed key_v2'),
  ]);
});

it('with the only manager off, a command says so and changes nothing', async () => {
  const window = await openWith(createWeb);
  await window.run('powerOffNode', { picks: ['swarm-1'] });

  for (const command of ['addNode', 'scaleService', 'createService']) {
    editor.notices = [];
    await window.run(command, { picks: ['web'], text: '2' });
    expect(await lastNotice()).toBe('No manager is on, so nothing can be changed.');
  }
  expect((await window.cluster()).engines).toHaveLength(3);
});

it('Rebalance Tasks spreads services with one replica, but leaves one with a volume on its node', async () => {
  const creations = ['a', 'b', 'c', 'd', 'e'].map((name) => `docker service create -d --name ${name} nginx:1.27`);
  const setOthers = (state: string) => `for n in 2 3; do docker node update --availability ${state} swarm-$n; done`;
  const withVolume = 'docker service create --name data --mount source=data,target=/data nginx:1.27';
  const window = await openWith(setOthers('pause'), withVolume, ...creations, 'sleep 5', setOthers('active'));

  await window.run('rebalanceTasks');
  await wait(15_000);
  const counts = window.rows('nodes').map(({ description }) => /\d+ tasks?/.exec(description)?.[0]);
  expect(counts).toEqual(['2 tasks', '2 tasks', '2 tasks']);
  expect(listServices(await window.cluster()).find(({ Spec }) => Spec.Name === 'data')?.PreviousSpec).toBeUndefined();

  await window.run('rebalanceTasks');
  expect(await lastNotice()).toMatch(/^A restart would spread the tasks no better/);
});

it('a row shortens a long name, and a rollback calls its tasks the old version', async () => {
  const name = 'monitoring-prometheus-exporter';
  const window = await openWith(
    `docker service create --name ${name} --replicas 2 --rollback-delay 60s nginx:1.27`,
    `docker service update --image nginx:1.28 ${name}; docker service rollback -d ${name}; sleep 10`,
  );

  const [row] = window.rows('services');
  expect([row?.label, row?.tooltip]).toEqual(['monitoring-…us-exporter', expect.stringContaining('prometheus')]);
  const tasks = row?.children.filter(({ id }) => id.includes('task:')) ?? [];
  const restored = tasks.find(({ tooltip }) => tooltip.includes('1.27') || tooltip.includes('1\\.27'));
  expect(restored?.description).toContain('old version');
});

it('a new secret is news for those who follow the secrets, such as the checks of a stack file', async () => {
  const window = await openWith();
  const { model } = window.app;
  model.data.follow();
  await wait(1_000);
  const known = model.data.revision;
  const heard: number[] = [];
  onTestFinished(model.onDidChange(() => heard.push(model.data.revision)));

  await window.type('echo one | docker secret create key -');
  await wait(1_000);
  expect(heard.at(-1)).toBe(known + 1);
});
