/**
 * Measures a release of one new tag among 400 services: without records, and with ten. The second should take at most
 * 1.5 times the processor time of the first.
 */
import fs from 'node:fs';
import os from 'node:os';
import path from 'node:path';
import { program, runIn, startDistantSwarm } from './distant-swarm';
import type { Result } from './result';

const scratch = fs.mkdtempSync(path.join(os.tmpdir(), 'records-'));
process.once('exit', () => fs.rmSync(scratch, { recursive: true }));

function writeStack(tag: number): void {
  const services = Array.from({ length: 400 }, (_, index) => {
    const environment = { NAME: `service ${index}`, LOG_LEVEL: 'info', QUEUE: `jobs-${index}` };
    return [`s${index}`, { image: `acme/s${index}:${index === 0 ? tag : 1}`, environment }];
  });
  const networks = { default: { ipam: { config: [{ subnet: '10.200.0.0/16' }] } } };
  fs.writeFileSync(path.join(scratch, 'big.yml'), JSON.stringify({ services: Object.fromEntries(services), networks }));
}

export default async function bench(): Promise<Result[]> {
  using swarm = await startDistantSwarm(path.join(scratch, 'swarm'), { delay: 0, speed: 20 });
  const swarmscope = (...args: string[]) => runIn(scratch, process.execPath, ...args);
  const shell = (line: string) => swarmscope(program, 'sh', '--host', swarm.nearHost, '-c', line);

  const usage = path.join(scratch, 'usage.json');
  const reporter = `process.on('exit', () => require('fs').writeFileSync(${JSON.stringify(usage)}, JSON.stringify(process.cpuUsage())));`;
  fs.writeFileSync(path.join(scratch, 'usage.cjs'), reporter);

  /** Returns the processor seconds of the command. */
  async function release(tag: number, ...options: string[]): Promise<number> {
    writeStack(tag);
    await swarmscope(
      '-r',
      './usage.cjs',
      program,
      'deploy',
      '--host',
      swarm.host,
      '--yes',
      ...options,
      '-c',
      'big.yml',
      'big',
    );
    const { user, system } = JSON.parse(fs.readFileSync(usage, 'utf8'));
    return (user + system) / 1e6;
  }

  // The plan fills the cache of compiled code.
  writeStack(1);
  await shell('docker stack deploy -d -c big.yml big; sleep 120');
  await swarmscope(program, 'plan', '--host', swarm.host, '-c', 'big.yml', 'big');

  const first = await release(2);
  for (let tag = 3; tag <= 10; tag++) await release(tag, '--detach');
  await shell('sleep 120');

  const name = 'a release of 400 services with ten records';
  return [{ name, value: await release(11), unit: 's', anchor: 'the first', anchorValue: first }];
}
