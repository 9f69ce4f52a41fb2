/**
 * Measures `doctor` and `plan` on 600 services behind Traefik, which have 900 connections. `EARLIER=FOLDER` names a
 * built checkout to compare with. Goals, against a release that copies 100 services and sends no requests: `doctor`
 * tries every connection in at most twice the time, `plan` takes at most half the time, and both stay below 500 MB.
 */
import { spawnSync } from 'node:child_process';
import fs from 'node:fs';
import path from 'node:path';
import { nodeTimers } from '../src/simulation/engine/listeners/host-timers';
import { readSnapshot } from '../src/stack/snapshot/read-swarm';
import { tryOnCopy } from '../src/trials/connections/try-on-copy';
import { TrialCluster } from '../src/trials/copy/trial-cluster';
import type { Result } from './result';
import { deployShops, shop } from './shops';

const { EARLIER } = process.env;
const rounds = 3;

async function snapshotOfShops() {
  const trial = await TrialCluster.open({ host: nodeTimers, nodes: 10 });
  await deployShops(trial.client);
  await trial.pass(10 * 60_000);

  const snapshot = await readSnapshot(trial.client, true);
  await trial.close();
  return snapshot;
}

function write(name: string, text: string): string {
  const file = path.join(__dirname, name);
  fs.writeFileSync(file, text);
  return file;
}

/** Returns the least processor time of several runs of a checkout's program, and their most memory. */
function measure(checkout: string, args: readonly string[]) {
  const reporter = write(
    'usage.cjs',
    "process.on('exit', () => require('fs').writeSync(3, JSON.stringify(process.resourceUsage())));",
  );
  const program = path.resolve(checkout, 'dist/swarmscope.js');

  const usages = Array.from({ length: rounds }, (): NodeJS.ResourceUsage => {
    const { status, output } = spawnSync(process.execPath, ['-r', reporter, program, ...args], {
      // Each checkout has its own cache of compiled code, which its first run fills.
      env: { ...process.env, XDG_CACHE_HOME: path.join(__dirname, checkout === '.' ? 'cache' : 'cache-earlier') },
      stdio: ['ignore', 'ignore', 'inherit', 'pipe'],
    });
    if (status !== 0) throw new Error(`${program} ${args.join(' ')} ends with ${status}`);
    return JSON.parse(String(output[3]));
  });

  return {
    s: Math.min(...usages.map(({ userCPUTime, systemCPUTime }) => userCPUTime + systemCPUTime)) / 1e6,
    MB: Math.max(...usages.map(({ maxRSS }) => maxRSS)) / 1_024,
  };
}

function rows(name: string, args: readonly string[]): Result[] {
  const own = measure('.', args);
  const earlier = EARLIER ? measure(EARLIER, args) : undefined;

  return (['s', 'MB'] as const).map((unit) => ({
    name: `${name}, ${unit === 's' ? 'processor time' : 'memory'}`,
    unit,
    value: own[unit],
    ...(earlier && { anchor: 'earlier', anchorValue: earlier[unit] }),
  }));
}

export default async function bench(): Promise<Result[]> {
  const cluster = await snapshotOfShops();
  const snapshot = write('shops.json', JSON.stringify(cluster));
  const changed = write('shop.yml', shop('s7', 'nginx:1.28'));

  const tried = await tryOnCopy({ cluster, host: nodeTimers });
  const working = tried.filter(({ result, isPartial }) => result === 'works' && !isPartial);

  return [
    { name: `connections that work, of ${tried.length}`, unit: 'connections', value: working.length },
    ...rows('doctor of 600 services behind Traefik', ['doctor', '--cluster', snapshot]),
    ...rows('plan of one changed image there', ['plan', '--cluster', snapshot, '--stack', 's7', changed]),
  ];
}
