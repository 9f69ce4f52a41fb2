/**
 * Runs `swarmscope deploy` and `docker stack deploy --detach=false` against equal swarms, at normal speed and with 80 ms
 * for each request. The goals: 20 changed stacks take at most half of Docker's time, and 20 unchanged ones at most twice
 * its requests. It needs `docker`, or another client in DOCKER, and takes about ten minutes.
 */
import fs from 'node:fs';
import os from 'node:os';
import path from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import { program, runIn, startDistantSwarm } from './distant-swarm';
import type { Result } from './result';
import { front, shop } from './shops';

const scratch = fs.mkdtempSync(path.join(os.tmpdir(), 'deploy-'));
process.once('exit', () => fs.rmSync(scratch, { recursive: true }));

const stacks = Array.from({ length: 20 }, (_, index) => `s${index}`);
const docker = (folder: string, host: string, ...args: string[]) =>
  runIn(folder, process.env.DOCKER ?? 'docker', '--host', host, ...args);

type Deployer = (folder: string, host: string) => Promise<void>;

const deployers = {
  ours: (folder, host) => runIn(folder, process.execPath, program, 'deploy', '--host', host, '--yes'),
  async dockers(folder, host) {
    for (const name of stacks)
      await docker(folder, host, 'stack', 'deploy', '--detach=false', '-c', `${name}.yml`, name);
  },
} satisfies Record<string, Deployer>;

async function measureDeployer(name: keyof typeof deployers) {
  const folder = path.join(scratch, name);
  const write = (file: string, text: string) => fs.writeFileSync(path.join(folder, file), text);
  fs.mkdirSync(folder);
  write('swarmscope.yml', JSON.stringify({ stacks: Object.fromEntries(stacks.map((one) => [one, `${one}.yml`])) }));
  write('front.yml', front);
  for (const one of stacks) write(`${one}.yml`, shop(one));

  using swarm = await startDistantSwarm(folder, { delay: 80, speed: 1 });
  await docker(folder, swarm.nearHost, 'network', 'create', '-d', 'overlay', '--subnet', '10.200.0.0/16', 'edge');
  for (const one of ['front', ...stacks])
    await docker(folder, swarm.nearHost, 'stack', 'deploy', '--detach', '-c', `${one}.yml`, one);
  await sleep(60_000);

  const deploy = () => swarm.measure(() => deployers[name](folder, swarm.host));
  for (const one of stacks) write(`${one}.yml`, shop(one, 'nginx:1.28'));
  return { changed: await deploy(), unchanged: await deploy() };
}

export default async function bench(): Promise<Result[]> {
  const [ours, dockers] = await Promise.all([measureDeployer('ours'), measureDeployer('dockers')]);

  return (['changed', 'unchanged'] as const).flatMap((kind) =>
    (['seconds', 'requests'] as const).map((unit) => ({
      name: `deploy of 20 ${kind} stacks`,
      value: ours[kind][unit],
      unit,
      anchor: 'docker stack deploy',
      anchorValue: dockers[kind][unit],
    })),
  );
}
