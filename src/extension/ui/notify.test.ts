import { expect, it, vi } from 'vitest';
import { notify, notifyProgress } from './notify';

const screen = vi.hoisted(() => ({ toasts: [] as string[], cancel: () => {} }));
vi.mock('vscode', () => {
  const show = (text: string) => new Promise(() => screen.toasts.push(text));
  const withProgress = async ({ title }: { title: string }, work: (progress: object, token: object) => unknown) => {
    screen.toasts.push(title);
    await work({ report() {} }, { onCancellationRequested: (cancel: () => void) => (screen.cancel = cancel) });
    screen.toasts = screen.toasts.filter((text) => text !== title);
  };
  return {
    ProgressLocation: {},
    window: { showInformationMessage: show, showWarningMessage: show, withProgress },
    commands: { executeCommand: async () => (screen.toasts = []) },
  };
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
