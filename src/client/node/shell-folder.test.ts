import fs from 'node:fs';
import path from 'node:path';
import { expect, it, onTestFinished, vi } from 'vitest';
import { folderWith } from '../../../test/testing/folder';
import { shellFolder } from './shell-folder';

it("the shell's PWD counts only if it is an absolute path of the current folder", () => {
  const folder = folderWith({});
  const link = path.join(folder, 'current');
  fs.symlinkSync(process.cwd(), link);
  onTestFinished(() => {
    vi.unstubAllEnvs();
    fs.unlinkSync(link);
    fs.rmdirSync(folder);
  });

  vi.stubEnv('PWD', link);
  expect(shellFolder()).toBe(link);
  for (const other of [folder, path.join(folder, 'gone'), '.', undefined]) {
    vi.stubEnv('PWD', other);
    expect(shellFolder()).toBe(process.cwd());
  }
});
