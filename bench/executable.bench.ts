/** Starts the single executable and the package's script in turns. The goal is a ratio of at most 1. */
import { execFileSync } from 'node:child_process';
import fs from 'node:fs';
import os from 'node:os';
import path from 'node:path';
import { median } from 'es-toolkit/math';
import type { Result } from './result';

const rounds = 31;
const commands = [['--version'], ['check', 'stack.yml'], ['plan', 'stack.yml']];

const folder = fs.mkdtempSync(path.join(os.tmpdir(), 'executable-'));
process.once('exit', () => fs.rmSync(folder, { recursive: true }));

/** Each program has its own cache of compiled code, which its first run fills. */
function time(program: string, args: readonly string[]): number {
  const env = { ...process.env, XDG_CACHE_HOME: path.join(folder, `cache-${path.basename(program)}`) };
  const began = performance.now();
  execFileSync(program, args, { cwd: folder, env, stdio: 'ignore' });
  return performance.now() - began;
}

export default function bench(): Result[] {
  const executable = execFileSync(process.execPath, ['scripts/release/executable.mjs'], { encoding: 'utf8' }).trim();
  // npm installs a link to this file.
  const script = path.resolve('dist/swarmscope.js');
  fs.writeFileSync(path.join(folder, 'stack.yml'), 'services:\n  web: {image: "nginx:1.27", ports: ["80:80"]}\n');

  return commands.map((args) => {
    const pairs = Array.from({ length: rounds }, () => ({ ours: time(executable, args), its: time(script, args) }));
    return {
      name: `the executable's ${args[0]}`,
      value: median(pairs.map(({ ours }) => ours)),
      unit: 'ms',
      anchor: 'the package',
      anchorValue: median(pairs.map(({ its }) => its)),
    };
  });
}
