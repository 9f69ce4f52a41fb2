import { expect, it, vi } from 'vitest';
import { editor, window } from '../testing/fake-editor';
import { notify, notifyProgress } from './notify';

vi.mock('vscode', () => import('../testing/fake-editor'));

const screen = { toasts: [] as string[], cancel: () => {} };
editor.onNotice = ({ text }) => screen.toasts.push(text);
editor.handlers.set('notifications.hideToasts', () => (screen.toasts = []));
vi.spyOn(window, 'withProgress').mockImplementation(async (options, work) => {
  const { title } = options as { title: string };
  screen.toasts.push(title);
  await work({ report() {} }, { onCancellationRequested: (cancel: () => void) => (screen.cancel = cancel) });
  screen.toasts = screen.toasts.filter((text) => text !== title);
});

it('a notification appears at once and replaces the last one, unless that is a warning which the user still reads', async () => {
  vi.useFakeTimers();
  const after = (time: number) => vi.advanceTimersByTimeAsync(time).then(() => screen.toasts);
  void notify('information', 'scaled');
  void notify('warning', 'sick');
  expect(await notifyProgress({ title: 'quick' }, async () => 1)).toBe(1);
  expect(await after(3_000)).toEqual(['sick']);
  void notify('information', 'drained');
  expect(await after(0)).toEqual(['sick', 'drained']);

  await after(1_000);
  const slow = notifyProgress(
    { title: 'slow', cancellable: true },
    (_, signal) => new Promise((done) => signal.addEventListener('abort', () => done('cancelled'))),
  );
  expect(await after(0)).toEqual(['slow']);
  screen.cancel();
  expect(await slow).toBe('cancelled');
  expect(await after(0)).toEqual([]);
});
