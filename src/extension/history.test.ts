// The cases of Undo, Redo and lessons that the random steps of `laws.long.test.ts` don't reach, or can't judge.
import { expect, it, vi } from 'vitest';
import { historyText } from '../views/timeline/model/texts';
import type { EditorWindow } from './testing/editor-window';
import { finish, openWindow, wait, waitForNotices } from './testing/editor-window';
import { editor } from './testing/fake-editor';
import { readWork } from './testing/learner';

vi.mock('vscode', () => import('./testing/fake-editor'));
vi.mock('../client/background/open', () => import('./testing/in-thread'));
vi.mock('./wizard/quick-input', () => import('./testing/typed-answers'));
vi.mock('./thread/trials', () => import('./testing/no-trials'));
vi.mock('./doctor/after-change', () => ({ harmAfterChange: async () => '' }));
vi.mock('./ui/webview-page', () => ({ showPage() {} }));

let day = 0;
const createWeb = 'docker service create -q --name web --replicas 3 nginx';
const inWeb = 'docker exec $(docker ps -q | head -1)';

const servicesIn = async (window: EditorWindow) => Object.keys(readWork(await window.cluster()).services).sort();
const startLesson = (window: EditorWindow) => window.run('startLesson', { picks: ['first service'] });

async function answerTo(window: EditorWindow, command: string): Promise<string | undefined> {
  await window.run(command);
  await waitForNotices();
  return editor.notices.at(-1)?.text;
}

it('each change has a name without IDs, and other commands are no steps, also after a reload', async () => {
  const window = await openWindow(++day);
  const steps = [
    [createWeb, 'Create service web'],
    ['docker service scale -d web=4', 'Scale web to 4'],
    [`${inWeb} touch /made`, /^Change files in web\.\d$/],
    ['docker service update -d --env-add A=secret web', 'Change service web (Env)'],
    ['docker service rollback -d web', 'Roll back web'],
    ['docker service update -d --image nginx:1.28 web', 'Update web to nginx:1.28'],
    ['docker volume create data', 'Create data'],
    ['docker run --rm -v data:/d alpine touch /d/x', /^Create container [a-z]+_[a-z]+, Start/],
    ['docker network create own', 'Create network own'],
    ['docker network rm $(docker network ls -qf name=own)', 'Remove network own'],
    ['docker tag alpine my/alpine:1', 'Tag alpine'],
    ['docker node update --availability pause swarm-2', 'Pause swarm-2'],
    ['docker-machine kill swarm-3', 'Power swarm-3 off'],
    ['docker service rm $(docker service ls -q)', 'Remove service web'],
  ] as const;
  const withoutEffect = [
    'docker service update -d web',
    `${inWeb} cat /etc/hostname`,
    'docker node update --availability active swarm-1',
    'docker run --rm alpine true',
    'docker container prune -f --filter label=none',
    'docker service rm nobody',
  ];
  for (const [index, [line]] of steps.entries()) await window.type(`${line}; ${withoutEffect[index] ?? ''}`);

  await window.run('undo');
  await window.run('redo');
  await window.reload();
  for (const [line, name] of steps.toReversed()) {
    const step = (await answerTo(window, 'undo'))?.replace(/^Undone: (.*)\.$/, '$1');
    expect(step, line).toEqual(typeof name === 'string' ? name : expect.stringMatching(name));
  }
  expect(await answerTo(window, 'undo')).toBe('There is no change to undo.');
});

it('deploying the same stack again is no step', async () => {
  const window = await openWindow(++day);
  const deploy = `echo 'services: {a: {image: nginx, ports: ["80:80"]}}' | docker stack deploy -d -c - shop`;
  await window.type(`${deploy}; sleep 20; ${deploy}`);

  expect(await answerTo(window, 'undo')).toBe('Undone: Create network shop_default, Create service shop_a.');
});

it('Undo goes back across a reload while the clock stands', async () => {
  const window = await openWindow(++day);
  await window.run('pauseTime');
  for (const name of ['a', 'b']) await window.run('createService', { text: `${name} nginx` });
  await window.reload();

  await window.run('undo');
  expect(await servicesIn(window)).toEqual(['a']);
});

it('Undo takes back the first change after a reload, if the clock was set and the state was saved before it', async () => {
  const window = await openWindow(++day);
  for (const command of ['pauseTime', 'resumeTime']) {
    await window.run(command);
    vi.advanceTimersByTime(40_000);
    await finish(window.app.session.checkpoint());
  }
  await window.run('createService', { text: 'a nginx' });
  await window.reload();

  await window.run('undo');
  expect(await servicesIn(window)).toEqual([]);
});

it('old histories say why they were left, and Undo takes back Start Over after a reload', async () => {
  const window = await openWindow(++day);
  await window.type(`${createWeb}; docker service scale -d web=5`);
  await window.run('undo');
  await window.run('startOver');
  await window.run('startOver');
  await window.reload();

  expect((await finish(window.app.client.lab.branches())).map(historyText)).toEqual([
    expect.stringMatching(/^1\. With “Scale web to 5” · web · \d\d:/),
    expect.stringMatching(/^2\. Before “Start Over” · web · \d\d:/),
  ]);
  expect(await answerTo(window, 'undo')).toBe('Undone: Start Over.');
  expect(await answerTo(window, 'undo')).toBe('Undone: Create service web.');
});

it('the button of a Start Over that was undone with an earlier one does nothing', async () => {
  const window = await openWindow(++day);
  for (const name of ['first', 'second']) {
    await window.run('createService', { text: `${name} nginx` });
    await window.run('startOver');
  }
  const last = editor.notices.at(-1);
  for (let count = 0; count < 3; count++) await window.run('undo');

  last?.press('Undo');
  await wait(1_000);
  expect(await servicesIn(window)).toEqual(['first']);
});

it("a lesson has none of the user's histories, and a running cell ends with it", async () => {
  const window = await openWindow(++day);
  await window.type(createWeb);
  await window.run('undo');
  await startLesson(window);
  expect(await finish(window.app.client.lab.branches())).toEqual([]);

  await window.runCell('(sleep 5; docker service create -d --name late nginx) &');
  await window.run('leaveLesson');
  await wait(10_000);
  expect(await servicesIn(window)).toEqual([]);
  expect(await answerTo(window, 'redo')).toBe('Redone: Create service web.');
});

it('a cell of a lesson that was left offers to continue it', async () => {
  const window = await openWindow(++day);
  await startLesson(window);
  await window.runCell(createWeb);
  await window.run('leaveLesson');

  await window.runCell('docker service ls');
  await waitForNotices();
  expect(editor.cell.success).toBe(false);
  editor.notices.at(-1)?.press('Continue the Lesson');
  await wait(1_000);
  expect(await servicesIn(window)).toEqual(['web']);
});

it("a lesson leaves the user's swarm alone also if swarms aren't saved", async () => {
  editor.settings = { saveCluster: false };
  const window = await openWindow(++day);
  await window.type(createWeb);
  await startLesson(window);
  await window.run('startOver');
  await window.run('leaveLesson');

  editor.settings = {};
  expect(await servicesIn(window)).toEqual(['web']);
});

it("the user's swarm comes back if an earlier release has left a lesson in its place", async () => {
  const window = await openWindow(++day);
  const { lab } = window.app.client;
  const empty = await finish(lab.journal());
  await window.type(createWeb);
  const { branch } = await finish(lab.loadJournal(empty, { keep: true }));
  window.remembered.set('swarmscope.lesson', { uri: 'file:///lesson', done: 1, branch });

  await window.reload();
  await wait(1_000);
  expect(await servicesIn(window)).toEqual(['web']);
  expect(window.remembered.get('swarmscope.lesson')).toBeUndefined();
});
