/**
 * Runs `swarmscope status` for 100 stacks, and `docker stack services` for each of them, against one simulated swarm.
 * The goal is half of Docker's time. It needs `docker`, or another client in DOCKER.
 */
import fs from 'node:fs';
import os from 'node:os';
import path from 'node:path';
import { program, runIn, startDistantSwarm } from './distant-swarm';
import type { Result } from './result';
import { front, shop } from './shops';

const folder = fs.mkdtempSync(path.join(os.tmpdir(), 'status-'));
process.once('exit', () => fs.rmSync(folder, { recursive: true }));
process.env.XDG_STATE_HOME = folder;

const stacks = ['front', ...Array.from({ length: 99 }, (_, index) => `s${index}`)];
const swarmscope = (...args: string[]) => runIn(folder, process.execPath, program, ...args);

/** Our own `deploy` sends the stacks, so that each has the record of a release for `status` to read. */
async function deployStacks(host: string): Promise<void> {
  const write = (file: string, text: string) => fs.writeFileSync(path.join(folder, file), text);
  write('swarmscope.yml', JSON.stringify({ stacks: Object.fromEntries(stacks.map((one) => [one, `${one}.yml`])) }));
  for (const one of stacks) write(`${one}.yml`, one === 'front' ? front : shop(one));

  await swarmscope('sh', '--host', host, '-c', 'docker network create -d overlay --subnet 10.200.0.0/16 edge');
  await swarmscope('deploy', '--host', host, '--yes', '--detach');
  await swarmscope('sh', '--host', host, '-c', 'sleep 120');
}

export default async function bench(): Promise<Result> {
  // A delay would count against Docker, which sends more requests.
  using swarm = await startDistantSwarm(path.join(folder, 'swarm'), { delay: 0, speed: 20 });
  await deployStacks(swarm.nearHost);

  const status = () => swarmscope('status', '--host', swarm.host);
  await status(); // fills the cache of compiled code
  const ours = await swarm.measure(status);
  const dockers = await swarm.measure(async () => {
    for (const one of stacks)
      await runIn(folder, process.env.DOCKER ?? 'docker', '--host', swarm.host, 'stack', 'services', one);
  });

  return {
    name: 'swarmscope status, 100 stacks',
    value: ours.seconds,
    unit: 's',
    anchor: 'docker stack services for each',
    anchorValue: dockers.seconds,
  };
}
