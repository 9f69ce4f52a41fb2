import { afterEach, beforeEach, expect, it, vi } from 'vitest';
import { version } from '../../package.json';
// Loads the command's code before the test starts to wait for it.
import './check';
import { folderWith } from '../../test/testing/folder';
import { catchOutput } from './testing/testbed';

const given = process.argv;
let out = '';
let err = '';

beforeEach(() => {
  [out, err] = ['', ''];
  vi.resetModules();
  catchOutput(
    (text) => {
      out += text;
    },
    (text) => {
      err += text;
    },
  );
});
afterEach(() => {
  process.argv = given;
  process.exitCode = undefined;
  vi.restoreAllMocks();
});

async function swarmscope(...words: string[]) {
  process.exitCode = undefined;
  process.argv = ['node', 'swarmscope', ...words];
  await import('./main');
  await vi.waitFor(() => expect(process.exitCode).toBeDefined());
  return process.exitCode;
}

it.each(['--version', '-v', 'version'])('swarmscope %s prints the version', async (word) => {
  expect(await swarmscope(word)).toBe(0);
  expect([out, err]).toEqual([`swarmscope ${version}\n`, '']);
});

it('an unknown command exits with 125 and points to --help', async () => {
  expect(await swarmscope('serv')).toBe(125);
  expect([out, err]).toEqual([
    '',
    "swarmscope: unknown command: serv. Did you mean 'serve'?\nRun 'swarmscope --help' for a list of commands\n",
  ]);
});

function closePipe() {
  const exit = vi.spyOn(process, 'exit').mockImplementation(() => undefined as never);
  process.stdout.emit('error', Object.assign(new Error('write EPIPE'), { code: 'EPIPE' }));
  return exit;
}

it('a failing command keeps its status when its reader leaves', async () => {
  const folder = folderWith({ 'shop/stack.yml': 'services: {web: {image: nginx, deploy: {replica: 2}}}\n' });
  await swarmscope('check', folder);

  expect(closePipe()).not.toHaveBeenCalled();
  expect(process.exitCode).toBe(1);
});

it('a command that may print for ever ends with 141 when its reader leaves', async () => {
  await swarmscope('--version');
  process.argv = ['node', 'swarmscope', 'sh'];
  process.exitCode = undefined;

  expect(closePipe()).toHaveBeenCalledWith(141);
});
