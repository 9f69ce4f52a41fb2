/**
 * Benchmarks the start of the program as a whole process, against bare Node. Goals on a machine where Node takes 109
 * ms: --version 150 ms, `check` 200 ms and `plan` 350 ms for a small stack; `check` of 1,000 services as fast as
 * `docker stack config`.
 */
import { execFileSync, spawnSync } from 'node:child_process';
import fs from 'node:fs';
import os from 'node:os';
import path from 'node:path';
import { largeStack } from './large-stack';
import type { Result } from './result';

const root = process.cwd();
const program = path.join(root, 'dist/swarmscope.js');

/** DOCKER_HOST names a missing socket, because none of the measured commands needs an engine. */
const env = { ...process.env, DOCKER_HOST: `unix://${os.tmpdir()}/swarmscope-no-engine.sock` };

/** Returns a command's median time in milliseconds. An extra first run fills the cache and doesn't count. */
function time(command: string, args: readonly string[], runs: number): number {
  const times = Array.from({ length: runs + 1 }, () => {
    const began = performance.now();
    const { error } = spawnSync(command, args, { stdio: 'ignore', env });
    if (error) throw error;
    return performance.now() - began;
  });
  return times.slice(1).sort((a, b) => a - b)[Math.floor(runs / 2)]!;
}

export default function bench(): Result[] {
  execFileSync(process.execPath, ['build.mjs', '--production', '--program', '--quiet'], {
    cwd: root,
    stdio: 'inherit',
  });
  const small = path.join(root, 'examples/scenarios/edge-stack.yml');
  const node = time(process.execPath, ['-e', '0'], 11);
  const starts = (name: string, args: readonly string[]): Result => {
    const value = time(process.execPath, [program, ...args], 11);
    return { name, value, unit: 'ms', anchor: 'node -e 0', anchorValue: node };
  };
  const folder = fs.mkdtempSync(path.join(os.tmpdir(), 'start-'));
  const large = (count: number): string => {
    const file = path.join(folder, `${count}.yml`);
    fs.writeFileSync(file, largeStack(count));
    return file;
  };
  const checks = (count: number): Result => {
    const file = large(count);
    const value = time(process.execPath, [program, 'check', file], 3);
    const name = `swarmscope check, ${count} services`;
    const hasDocker = spawnSync('docker', ['--version'], { env }).status === 0;
    const peer = hasDocker && {
      anchor: 'docker stack config',
      anchorValue: time('docker', ['stack', 'config', '-c', file], 3),
    };
    return { name, value, unit: 'ms', ...peer };
  };
  try {
    return [
      starts('swarmscope --version', ['--version']),
      starts('swarmscope check, a small stack', ['check', small]),
      starts('swarmscope plan, a small stack', ['plan', small]),
      ...[500, 1_000, 2_000].map(checks),
    ];
  } finally {
    fs.rmSync(folder, { recursive: true });
  }
}
