import { execFile, spawnSync } from 'node:child_process';
import fs from 'node:fs';
import path from 'node:path';
import { describe, expect, it } from 'vitest';
import { loadStack, printConfig } from '../../src/stack';
import { folderWith } from '../testing/folder';
import type { Recorded, StackCase } from './stacks';
import { envFile, environment, readRecordings, settled, stackCases, withoutFolders, writeRecordings } from './stacks';

/**
 * Compares our `docker stack config` with that of docker 28.2.2, byte by byte. The real output is recorded, and is
 * checked again if that version is installed. `RECORD=1` updates the recordings.
 */
const recorded = readRecordings();
const version = spawnSync('docker', ['--version'], { encoding: 'utf8' }).stdout ?? '';
const docker = version.includes('28.2.2');

function ours({ files }: StackCase): Recorded {
  const stack = loadStack({
    files: Object.entries(files).map(([name, text]) => ({ name, text })),
    folder: '/the/folder',
    env: environment,
    envFiles: new Map([['/the/folder/x.env', envFile]]),
  });
  const said = [...stack.warnings.map((warning) => `WARNING: ${warning}`), stack.refusal ?? ''].join('\n');
  const out = stack.refusal === undefined ? printConfig(stack.config) : '';
  return { out: withoutFolders(out, '/the/folder'), err: settled(said, '/the/folder') };
}

async function theirs({ files }: StackCase): Promise<Recorded> {
  const above = folderWith({});
  const cwd = path.join(above, 'folder');
  fs.mkdirSync(cwd);
  for (const [name, text] of Object.entries({ ...files, 'x.env': envFile }))
    fs.writeFileSync(path.join(cwd, name), text);
  const args = ['stack', 'config', ...Object.keys(files).flatMap((name) => ['-c', name])];
  const env = { ...environment, PATH: process.env.PATH };
  const said = await new Promise<Recorded>((resolve) => {
    execFile('docker', args, { cwd, env }, (_, out, err) => resolve({ out, err }));
  });
  fs.rmSync(above, { recursive: true });
  return { out: withoutFolders(said.out, cwd), err: settled(said.err, cwd) };
}

/** Runs the real CLI on all cases, two at a time, because most of the time goes into starting the process. */
async function askAll(cases: readonly StackCase[]): Promise<Record<string, Recorded>> {
  const found: Record<string, Recorded> = {};
  const waiting = [...cases];
  const ask = async () => {
    for (let one = waiting.shift(); one; one = waiting.shift()) found[one.name] = await theirs(one);
  };
  await Promise.all([ask(), ask()]);
  return Object.fromEntries(cases.map(({ name }) => [name, found[name]!]));
}

describe('docker stack config', () => {
  const cases = stackCases();

  for (const one of cases) {
    it(`stack config prints the real CLI's recorded output for ${one.name}`, () =>
      expect(ours(one)).toEqual(recorded[one.name]));
  }

  it.skipIf(!docker)(
    'the real docker stack config still prints the recorded output (needs docker 28.2.2)',
    async () => {
      if (process.env.RECORD === '1') {
        writeRecordings(await askAll(cases));
        return;
      }
      // Checks only every fourth case, to save time.
      const some = cases.filter((_, index) => index % 4 === 0);
      const before = Object.fromEntries(some.map(({ name }) => [name, recorded[name]]));
      expect(await askAll(some)).toEqual(before);
    },
  );
});
