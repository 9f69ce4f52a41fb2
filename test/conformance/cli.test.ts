import fs from 'node:fs';
import path from 'node:path';
import { afterAll, beforeAll, describe, expect, it } from 'vitest';
import { Served } from './serve';

/**
 * A docker CLI command and its result, recorded in order on a real Engine 20.10. A command without a result only
 * prepares the next ones, or prints values that differ between engines: process IDs, folders and times.
 */
interface Typed {
  readonly line: string;
  readonly exit?: number;
  readonly out?: string;
  readonly err?: string;
}

const typed = JSON.parse(fs.readFileSync('test/conformance/cli-recorded.json', 'utf8')) as readonly Typed[];
const docker = (process.env.PATH ?? '')
  .split(path.delimiter)
  .some((folder) => fs.existsSync(path.join(folder, 'docker')));
if (!docker) console.log('no docker CLI on the PATH: the recorded commands are left out');

/** Masks IDs, times and addresses, which differ between engines. */
function mask(text: string): string {
  return text
    .replace(/\b[0-9a-f]{64}\b/g, '<id64>')
    .replace(/\b(?=[0-9a-f]*\d)[0-9a-f]{12}\b/g, '<id12>')
    .replace(/\b(?=[0-9a-z]*\d)[0-9a-z]{25}\b/g, '<id25>')
    .replace(/\d{4}-\d\d-\d\d[T ][0-9:.]+(Z| [+-]\d{4} [A-Z]+|[+-]\d\d:\d\d)?/g, '<time>')
    .replace(/([0-9a-f]{2}:){5}[0-9a-f]{2}/g, '<mac>')
    .replace(/\b172\.\d+\.\d+\.\d+/g, '<ip>')
    .replace(/(Less than a second|About a minute|About an hour|\d+ (seconds?|minutes?|hours?))/g, '<dur>')
    .replace(/"Pid":\d+/g, '"Pid":<pid>')
    .replace(/\blstat \/\S+\//g, 'lstat FOLDER/');
}

describe.skipIf(!docker)('the docker CLI (needs docker)', () => {
  let served: Served;
  beforeAll(async () => {
    served = await Served.start('--engine', '20.10', '--registry', 'offline', '--speed', '4');
  });
  afterAll(() => served.stop());

  const run = (line: string) => served.run('bash', ['--norc', '-c', line], 15_000);
  // A command without a recorded result only prepares the later ones.
  const preparing: string[] = [];

  for (const [index, { line, exit, out, err }] of typed.entries()) {
    if (exit === undefined) {
      preparing.push(line);
      continue;
    }

    const before = preparing.splice(0);
    it(`recorded command ${index + 1} behaves as on a real engine: ${line}`, async () => {
      for (const earlier of before) await run(earlier);
      const { exit: code, ...streams } = await run(line);
      expect({ exit: code, out: mask(streams.out), err: mask(streams.err) }).toEqual({ exit, out, err });
    });
  }
});
