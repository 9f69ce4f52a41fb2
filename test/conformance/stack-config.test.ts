import { execFile, spawnSync } from 'node:child_process';
import fs from 'node:fs';
import os from 'node:os';
import path from 'node:path';
import { describe, expect, it } from 'vitest';
import { loadStack, printConfig } from '../../src/stack';
import type { Recorded, StackCase } from './stacks';
import { envFile, environment, readRecordings, settled, stackCases, withoutFolders, writeRecordings } from './stacks';

/**
 * `docker stack config` of version 28.2.2 and ours, byte by byte. What the docker command said is kept as data; where there is
 * one of that version it is asked again. `RECORD=1` writes anew what it says.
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
  const above = fs.mkdtempSync(path.join(os.tmpdir(), 'stack-'));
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

/** Two at a time: most of it is the start of a program. */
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
    it(`${one.name}: what was recorded`, () => expect(ours(one)).toEqual(recorded[one.name]));
  }

  it.skipIf(!docker)('is still what was recorded (needs docker 28.2.2)', async () => {
    if (process.env.RECORD === '1') {
      writeRecordings(await askAll(cases));
      return;
    }
    // Every fourth, to be quick.
    const some = cases.filter((_, index) => index % 4 === 0);
    const before = Object.fromEntries(some.map(({ name }) => [name, recorded[name]]));
    expect(await askAll(some)).toEqual(before);
  });
});
