import { afterAll, beforeAll, describe, expect, it, vi } from 'vitest';
import type * as Disk from '../../client/user-files/node/disk';
import { baseName, inFolder, resolvePath } from './paths';

describe('paths that are typed', () => {
  it.each([
    ['/home/me', 'a/../b/./c', '/home/me/b/c'],
    ['/home/me', '/etc//hosts', '/etc/hosts'],
    ['/', '../..', '/'],
    ['C:\\Users\\me', 'stack.yml', 'C:\\Users\\me\\stack.yml'],
    ['C:\\Users\\me', '..\\you/x', 'C:\\Users\\you\\x'],
    ['C:\\Users\\me', 'D:\\data\\', 'D:\\data'],
    ['C:\\Users', '..\\..\\..', 'C:'],
  ])('in %s, %s is %s', (folder, typed, whole) => {
    expect(resolvePath(folder, typed)).toBe(whole);
  });

  it('have the slashes of their folder, and a last part', () => {
    expect(inFolder('C:\\a', 'b', 'c')).toBe('C:\\a\\b\\c');
    expect(inFolder('/a', 'b', 'c')).toBe('/a/b/c');
    expect([baseName('C:\\a\\b\\'), baseName('/a/b/'), baseName('b')]).toEqual(['b', 'b', 'b']);
  });
});

describe('paths of Windows in the shell', () => {
  const { platform } = process;
  let disk: typeof Disk;
  beforeAll(async () => {
    Object.defineProperty(process, 'platform', { value: 'win32' });
    vi.resetModules();
    disk = await import('../../client/user-files/node/disk');
  });
  afterAll(() => {
    Object.defineProperty(process, 'platform', { value: platform });
    // Later files of this worker would get the module for Windows.
    vi.resetModules();
  });

  it.each([
    ['C:\\Users\\me', '/c/Users/me'],
    ['D:\\', '/d'],
    ['C:\\Program Files\\x', '/c/Program Files/x'],
  ])('%s is shown as %s, and found again', (native, shown) => {
    expect(disk.shownPath(native)).toBe(shown);
    expect(disk.nativePath(shown)).toBe(native);
  });

  it('a path without a drive is the present drive’s', () => {
    expect(disk.nativePath('/tmp/x')).toBe('\\tmp\\x');
  });
});
