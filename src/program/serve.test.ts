import { expect, it, onTestFinished, vi } from 'vitest';
import { folderWith } from '../../test/testing/folder';
import { serve } from './serve';
import { readServeOptions } from './serve-options';
import { runScript } from './sh/testing/run';
import { catchOutput } from './testing/testbed';

it.each([
  [[], ''],
  [['--files', '.'], 'private'],
])('over TCP, serve with %j shows a container "%s"', async (options, expected) => {
  const folder = folderWith({ notes: 'private' });
  const cwd = process.cwd();
  process.chdir(folder);
  onTestFinished(() => {
    process.chdir(cwd);
    vi.restoreAllMocks();
  });
  const printed = { out: '', err: '' };
  catchOutput(
    (text) => {
      printed.out += text;
    },
    (text) => {
      printed.err += text;
    },
  );

  const ended = serve(['--nodes', '1', '--speed', 'max', '--host', 'tcp://127.0.0.1:0', ...options]);
  await expect.poll(() => printed.out).toContain('"ready"');
  const [host] = JSON.parse(printed.out).hosts;
  const { out } = await runScript(folderWith({}), `docker run -v ${folder}:/d alpine cat /d/notes`, '--host', host);
  process.listeners('SIGTERM').at(-1)?.('SIGTERM');

  expect([await ended, out, printed.err.includes('--files DIR')]).toEqual([0, expected, expected === '']);
});

it('serve shares the current folder through a local socket, and lets nobody write over TCP without --files', () => {
  expect(readServeOptions([])).toMatchObject({ files: process.cwd(), hidesFiles: false });
  expect(() => readServeOptions(['--host', 'tcp://127.0.0.1:0', '--write-files'])).toThrow('needs --files');
});
