// A limit on the size of files acts like a full disk: a write stores what fits, and returns a short count.
import { spawnSync } from 'node:child_process';
import fs from 'node:fs';
import path from 'node:path';
import { buildSync } from 'esbuild';
import { describe, expect, it, vi } from 'vitest';
import { folderWith } from '../../test/testing/folder';
import { writeWhole } from '../simulation/engine/listeners/write-whole';
import { check, init } from './check';
import { run } from './testing/run';

/** Runs code that may import files of this folder, in a process whose files can't grow beyond 2 blocks. */
function runOnFullDisk(cwd: string, contents: string, redirection = '') {
  const outfile = path.join(folderWith({}), 'program.cjs');
  buildSync({ stdin: { contents, resolveDir: import.meta.dirname }, bundle: true, platform: 'node', outfile });
  const line = `ulimit -f 2; exec "$0" "$1" ${redirection}`;
  return spawnSync('sh', ['-c', line, process.execPath, outfile], { cwd, encoding: 'utf8' });
}

const readAll = (folder: string) =>
  Object.fromEntries(fs.readdirSync(folder).map((name) => [name, fs.readFileSync(path.join(folder, name), 'utf8')]));

describe.skipIf(process.platform === 'win32')('on a full disk (needs sh)', () => {
  it('a file stays as it was, or stays absent', () => {
    const folder = folderWith({ old: 'old' });
    const { stdout } = runOnFullDisk(
      folder,
      `import { writeWhole, writeWholeSync } from '../simulation/engine/listeners/write-whole';
      process.on('SIGXFSZ', () => {});
      for (const write of [writeWhole, async (...all) => writeWholeSync(...all)])
        for (const file of ['old', 'new']) write(file, 'x'.repeat(9000)).catch(({ code }) => console.log(code));`,
    );

    expect([stdout, readAll(folder)]).toEqual(['EFBIG\n'.repeat(4), { old: 'old' }]);
  });

  it.each([
    [100, 0],
    [9_000, 1],
  ])('a redirected output of %i bytes gives the status %i', (size, expected) => {
    const code = `import { reportShortWrites } from './whole-output';
      reportShortWrites(process.stdout);
      process.stdout.write('é'.repeat(${size / 2}));`;
    const folder = folderWith({});

    expect(runOnFullDisk(folder, code, '>out').status).toBe(expected);
    expect(readAll(folder).out === 'é'.repeat(size / 2)).toBe(expected === 0);
  });
});

it.each([
  ['init', (folder: string) => run(init, folder)],
  ['check --fix', (folder: string) => run(check, '--fix', path.join(folder, 'stack.yml'))],
])('%s changes nothing if its write ends halfway', async (_, start) => {
  const files = { 'stack.yml': 'services:\n  web:\n    image: nginx:1.27\n    scale: 2\n    deploy: {}\n' };
  const folder = folderWith(files);
  const { writeFileSync } = fs;
  vi.spyOn(fs, 'writeFileSync').mockImplementation((file) => {
    writeFileSync(file, 'serv');
    throw new Error('no space left');
  });

  expect(await start(folder)).toMatchObject({ status: 2, err: expect.stringContaining('no space left') });
  expect(readAll(folder)).toEqual(files);
});

it.skipIf(process.platform === 'win32')('a write keeps links and modes (needs links)', async () => {
  const folder = folderWith({ old: '' });
  const at = (name: string) => path.join(folder, name);
  fs.chmodSync(at('old'), 0o660);
  for (const name of ['old', 'new']) {
    fs.symlinkSync(name, at(`to-${name}`));
    await writeWhole(at(`to-${name}`), ['a', 'b']);
  }

  expect(readAll(folder)).toEqual({ old: 'ab', new: 'ab', 'to-old': 'ab', 'to-new': 'ab' });
  expect(fs.statSync(at('old')).mode & 0o777).toBe(0o660);
});
