import { afterEach, expect, it, vi } from 'vitest';
import type { Files } from '../../../simulation/unix/files';
import { FileSystem } from '../../../simulation/unix/files/file-system';
import { withVirtualTimes } from './file-times';

const day = 86_400_000;

afterEach(() => void vi.useRealTimers());

it('file times follow the virtual clock: new files get its current time, and old files keep their age', () => {
  vi.useFakeTimers({ now: Date.UTC(2026, 6, 1) });
  const disk = new FileSystem({ now: () => Date.now() * 1_000 });
  disk.write('/old', '');
  vi.advanceTimersByTime(8 * day);
  let now = Date.UTC(2026, 0, 1);
  const plain: Partial<Files> = {
    write: (path, text) => disk.write(path, text),
    makeFolder: (path) => disk.makeFolder(path),
    stat: (path) => disk.stat(path),
    change: (path, facts) => disk.change(path, facts),
  };
  const files = withVirtualTimes(plain as Files, () => now);
  const age = (name: string): number => Math.round((now - files.stat(name)!.modified / 1_000) / 1_000) / 86_400;
  files.write('/new', '');
  expect([age('/old'), age('/new')]).toEqual([8, 0]);
  now += 3 * day;
  files.write('/newer', '');
  expect([age('/new'), age('/newer')]).toEqual([3, 0]);
  files.change('/newer', { modified: (now - 5 * day) * 1_000 });
  expect(age('/newer')).toBe(5);
});
