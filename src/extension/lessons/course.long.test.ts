// Tests that the editor remembers a learner's work.
import { expect, it, vi } from 'vitest';
import type { SavedLesson } from '../cluster/saved-lesson';
import type { EditorWindow } from '../testing/editor-window';
import { finish, openWindow, wait } from '../testing/editor-window';
import { editor } from '../testing/fake-editor';
import { readWork } from '../testing/learner';
import { readCourse } from './catalogue';

vi.mock('vscode', () => import('../testing/fake-editor'));
vi.mock('../../client/background/open', () => import('../testing/in-thread'));
vi.mock('../wizard/quick-input', () => import('../testing/typed-answers'));
vi.mock('../thread/trials', () => import('../testing/no-trials'));
vi.mock('../doctor/after-change', () => ({ harmAfterChange: async () => '' }));
vi.mock('../ui/webview-page', () => ({ showPage() {} }));

const key = 'swarmscope.lastLesson';
const servicesIn = async (window: EditorWindow) => Object.keys(readWork(await window.cluster()).services).sort();
const start = (window: EditorWindow, argument: string) => window.run('startLesson', { argument });

it('an unfinished lesson continues with its swarm and its files, and another replaces it only after a question', async () => {
  const window = await openWindow();
  await start(window, '01-first-service');
  await window.runCell('docker service create -d --name mine nginx; echo kept > notes');
  await window.run('leaveLesson');
  await window.reload();

  await start(window, '01-first-service');
  await window.runCell('cat notes');
  expect([await servicesIn(window), editor.cell.output.trim(), editor.dialogs]).toEqual([['mine'], 'kept', []]);

  editor.acceptsDialogs = false;
  await start(window, '02-names');
  expect(editor.dialogs).toEqual([expect.stringContaining('Give up the unfinished lesson “Your first service”?')]);
  expect(await servicesIn(window)).toEqual(['mine']);

  editor.acceptsDialogs = true;
  await start(window, '02-names');
  await window.runCell('cat notes');
  expect([await servicesIn(window), editor.cell.success]).toEqual([[], false]);
});

it('a lesson that release 0.9 has saved continues too', async () => {
  const window = await openWindow();
  await start(window, '01-first-service');
  await window.runCell('docker service create -d --name mine nginx');
  const { uri, cluster, isShown, done } = window.remembered.get(key) as SavedLesson;
  window.remembered.set(key, { uri, cluster, isShown, done });
  await window.reload();

  await start(window, '01-first-service');
  expect(await servicesIn(window)).toEqual(['mine']);
});

it('a finished lesson is marked, leads to the next, and gives way without a question', async () => {
  const window = await openWindow();
  await start(window, '17-fault-worker');
  for (const line of [
    'docker service create --name web --replicas 3 nginx',
    'docker-machine kill swarm-3',
    'docker-machine start swarm-3',
  ]) {
    expect((await readCourse(window.app.context)).next).toBe('17-fault-worker');
    await window.runCell(line);
    await wait(45_000);
  }
  await window.reload();

  const { chapters, next } = await readCourse(window.app.context);
  const finished = chapters.flatMap(({ lessons }) => lessons).filter(({ state }) => state === 'finished');
  expect([finished.map(({ name }) => name), next]).toEqual([['17-fault-worker'], '18-fault-leader']);

  await start(window, '17-fault-worker');
  expect([await servicesIn(window), editor.dialogs]).toEqual([[], []]);
});

it('a mystery is set up on each new swarm, and its closed port shows only once the views may explain', async () => {
  const window = await openWindow();
  const describeNodes = async () => {
    await wait(2_000);
    return JSON.stringify(window.rows('nodes'));
  };
  await start(window, 'mystery-4');
  const services = await servicesIn(window);
  expect(services).toHaveLength(3);
  expect(await describeNodes()).not.toContain('cut off');

  await window.run('startOver');
  await window.runCell('true');
  expect(await servicesIn(window)).toEqual(services);

  await window.reload();
  expect(await finish(window.app.client.lab.faults())).toHaveLength(1);
  expect(await describeNodes()).not.toContain('cut off');
  window.app.model.faults.holdsBack = false;
  expect(await describeNodes()).toContain('Data cut off');

  await start(window, 'mystery-4');
  expect(window.app.model.faults.holdsBack).toBe(true);
  await window.run('leaveLesson');
  expect(window.app.model.faults.holdsBack).toBe(false);
});
