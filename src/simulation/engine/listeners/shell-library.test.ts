import fs from 'node:fs';
import path from 'node:path';
import { expect, it } from 'vitest';
import { folderWith } from '../../../../test/testing/folder';
import { parseShell } from '../../unix/shell/syntax';
import { loadShellLibrary } from './shell-library';
import { packedLibrary } from './testing/packed-library';

it('loading the shell library does not block the event loop, and the shell parser then works', async () => {
  const folder = folderWith({});
  const file = path.join(folder, 'just-bash.js.gz');
  fs.writeFileSync(file, packedLibrary());
  let turns = 0;
  const turn = (): void => {
    turns += 1;
    next = setImmediate(turn);
  };
  let next = setImmediate(turn);
  await loadShellLibrary(file);
  clearImmediate(next);
  fs.rmSync(folder, { recursive: true });
  // Loading must have yielded to the event loop.
  expect(turns).toBeGreaterThan(3);
  expect(parseShell('echo a | sort')).toBeDefined();
});
