/**
 * Measures each command's processor time for 10 stacks and for 100. The stacks already run, so `deploy` waits for no
 * task. Each ratio should stay below 10, the ratio of the sizes.
 */
import { spawn } from 'node:child_process';
import { once } from 'node:events';
import fs from 'node:fs';
import os from 'node:os';
import path from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import { measure } from './measure-program';
import type { Result } from './result';
import { compareSizes } from './result';
import { front, shop } from './shops';

const scratch = fs.mkdtempSync(path.join(os.tmpdir(), 'commands-'));
process.once('exit', () => fs.rmSync(scratch, { recursive: true }));
process.env.XDG_STATE_HOME = scratch;

const start = (cwd: string, ...args: string[]) =>
  spawn(process.execPath, [path.resolve('dist/swarmscope.js'), ...args], { cwd, stdio: 'ignore' });

/** Returns the commands' arguments by their names. */
function listCommands(host: readonly string[], folder: string): Record<string, string[]> {
  const one = `${folder}/s0/stack.yml`;
  return {
    check: ['check', folder],
    plan: ['plan', folder],
    'plan against the swarm': ['plan', ...host, folder],
    'plan of one stack against the swarm': ['plan', ...host, one],
    connections: ['connections', ...host],
    doctor: ['doctor', ...host],
    explain: ['explain', ...host, 'lookup db on 127.0.0.11:53: no such host'],
    diff: ['diff', ...host, '--stack', 's0', one],
    export: ['export', ...host, 's0'],
    snapshot: ['snapshot', ...host, '-o', path.join(scratch, 'snapshot.json')],
    'deploy of one stack': ['deploy', '--yes', ...host, one],
    'deploy of all stacks': ['deploy', '--yes', ...host, folder],
  };
}

/** Serves a swarm that runs a proxy and its shops, and returns each command's seconds. */
async function measureCommands(shops: number): Promise<Map<string, number>> {
  const folder = path.join(scratch, `shops-${shops}`);
  const names = Array.from({ length: shops }, (_, index) => `s${index}`);
  const script = ['docker network create -d overlay --subnet 10.200.0.0/16 edge'];
  for (const name of ['front', ...names]) {
    fs.mkdirSync(path.join(folder, name), { recursive: true });
    fs.writeFileSync(path.join(folder, name, 'stack.yml'), name === 'front' ? front : shop(name));
    script.push(`docker stack deploy -d -c ${name}/stack.yml ${name}`);
  }

  const stacks = ['front', ...names].map((name) => `  ${name}: ${name}/stack.yml\n`);
  fs.writeFileSync(path.join(folder, 'swarmscope.yml'), `stacks:\n${stacks.join('')}`);

  const socket = path.join(scratch, `${shops}.sock`);
  const host = ['--host', `unix://${socket}`];
  const server = start(folder, 'serve', ...host, '--speed', '20');
  try {
    while (!fs.existsSync(socket) && server.exitCode === null) await sleep(100);
    await once(start(folder, 'sh', ...host, '-c', [...script, 'sleep 120'].join('\n')), 'exit');
    return new Map(Object.entries(listCommands(host, folder)).map(([name, args]) => [name, measure('.', args).s]));
  } finally {
    server.kill();
  }
}

export default async function bench(): Promise<Result[]> {
  const small = await measureCommands(9);
  const large = await measureCommands(99);

  return compareSizes(small, large);
}
