/**
 * Compares this checkout with an earlier one in alternating runs: `EARLIER=FOLDER npm run bench -- earlier`. Run `npm
 * run package` in both first. Nothing is written into that folder.
 */

import { execFileSync, spawnSync } from 'node:child_process';
import fs from 'node:fs';
import { createRequire } from 'node:module';
import os from 'node:os';
import path from 'node:path';
import { nodeTimers } from '../src/simulation/engine/listeners/host-timers';
import { loadStack } from '../src/stack/compose/load';
import { deployStack } from '../src/stack/deploy/deploy';
import { readSnapshot } from '../src/stack/snapshot/read-swarm';
import { TrialCluster } from '../src/trials/copy/trial-cluster';
import { connectedStack, largeStack } from './large-stack';
import type { Result } from './result';

const { EARLIER } = process.env;
const checkouts = [process.cwd(), path.resolve(EARLIER ?? '.')];
const folder = fs.mkdtempSync(path.join(os.tmpdir(), 'earlier-'));
const scratch = (name: string): string => path.join(folder, name);
process.once('exit', () => fs.rmSync(folder, { recursive: true }));

function row(name: string, unit: string, [value = 0, anchorValue = 0]: readonly number[]): Result {
  return { name, unit, value, anchor: 'earlier', anchorValue };
}

/**
 * Returns a command's median time in each checkout, as a multiple of the time of the command `peer`. The first round
 * fills the caches and doesn't count.
 */
function timesOf(peer: readonly string[], args: readonly string[], rounds: number): number[] {
  const commands = [peer, ...checkouts.map((one) => [process.execPath, path.join(one, 'dist/swarmscope.js'), ...args])];
  const times = commands.map((): number[] => []);
  for (let round = 0; round <= rounds; round++) {
    for (const [index, [program, ...words]] of commands.entries()) {
      const env = {
        ...process.env,
        XDG_CACHE_HOME: scratch(`cache-${index}`),
        DOCKER_HOST: `unix://${scratch('none')}`,
      };
      const began = performance.now();
      const { error, stdout, stderr } = spawnSync(program!, words, { env, maxBuffer: 2 ** 26 });
      if (error || (stdout.length === 0 && stderr.length > 0)) throw error ?? new Error(String(stderr));
      if (round > 0) times[index]!.push(performance.now() - began);
    }
  }
  const [unit = 1, ...medians] = times.map((all) => all.sort((a, b) => a - b)[rounds >> 1]!);
  return medians.map((median) => median / unit);
}

const size = (): Result =>
  row(
    'the .vsix',
    'MB',
    checkouts.map((one) => fs.statSync(path.join(one, 'out/swarmscope.vsix')).size / 1e6),
  );

/** In a repository, a plan also reads the other stacks, and deploys those that touch its own. */
function plan(): Result[] {
  const example = 'examples/scenarios/edge-stack.yml';
  const alone = scratch('edge-stack.yml');
  fs.copyFileSync(example, alone);

  return Object.entries({ 'plan of a small stack': alone, 'the same in this repository': example }).map(
    ([name, file]) => row(name, 'times node -e 0', timesOf([process.execPath, '-e', '0'], ['plan', file], 11)),
  );
}

/** Times `plan` for 500 services. Goal: at most 1.3 times as long as a release that doesn't check connections. */
function largePlan(): Result {
  const file = scratch('connected.yml');
  fs.writeFileSync(file, connectedStack(500));
  const times = timesOf([process.execPath, '-e', '0'], ['plan', '--stack', 'shop', file], 5);
  return row('plan of 500 services with 1,000 connections', 'times node -e 0', times);
}

/**
 * Times `doctor` on a snapshot file of 40 stacks, which excludes a server's response time. The goal is the same as for
 * `largePlan`.
 */
async function largeDoctor(): Promise<Result> {
  const file = scratch('swarm.json');
  const trial = await TrialCluster.open({ host: nodeTimers, nodes: 20 });
  const silent = { read: () => Promise.reject(new Error('no file')), out() {}, err() {} };
  for (let index = 0; index < 40; index++) {
    // Only ten stacks publish ports, because the ingress network has no addresses for more.
    const files = [{ name: 'stack.yml', text: connectedStack(50, index < 10 ? 10_000 + index * 50 : 0) }];
    await deployStack(trial.client, loadStack({ files, folder: '/', env: {} }).config, { stack: `s${index}` }, silent);
  }
  await trial.pass(10 * 60_000);
  fs.writeFileSync(file, JSON.stringify(await readSnapshot(trial.client, true)));
  await trial.close();
  const times = timesOf([process.execPath, '-e', '0'], ['doctor', '--cluster', file], 5);
  return row('doctor of 2,000 services', 'times node -e 0', times);
}

function check(): Result {
  const file = scratch('large.yml');
  fs.writeFileSync(file, largeStack(1_000));
  const times = timesOf(['docker', 'stack', 'config', '-c', file], ['check', file], 7);
  return row('check of 1,000 services', 'times docker stack config', times);
}

/** Runs each checkout's own `life` benchmark, only for the largest swarm. */
function life(): Result[] {
  const esbuild = createRequire(__filename)('esbuild') as typeof import('esbuild');
  const shape = JSON.stringify({ kind: 'usual', nodes: 1_000, tasks: 100_000 });
  const measures = checkouts.map((resolveDir, index) => {
    const files = ['./src/imitations/guests/install.ts', './src/guests/install.ts', './bench/life.bench.ts'].filter(
      (file) => fs.existsSync(path.join(resolveDir, file)),
    );
    const stdin = { resolveDir, contents: files.map((file) => `import '${file}';`).join('') };
    const outfile = path.join(__dirname, `life-${index}.cjs`);
    esbuild.buildSync({
      stdin,
      outfile,
      bundle: true,
      platform: 'node',
      external: ['*/just-bash.js', '*/just-bash.cjs'],
    });
    const text = execFileSync(process.execPath, ['--max-old-space-size=4096', outfile, '--life', shape]);
    return JSON.parse(String(text)) as Readonly<Record<string, number>>;
  });
  return Object.entries({ wall: 's', cpu: 's', memory: 'MB' }).map(([key, unit]) =>
    row(
      `100,000 tasks on 1,000 nodes, ${key}`,
      unit,
      measures.map((measure) => measure[key]!),
    ),
  );
}

export const benchmarks = EARLIER ? [size, plan, largePlan, largeDoctor, check, life] : [];
