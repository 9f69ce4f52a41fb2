// Benchmarks `swarmscope plan` from the command's start to its report. Goals: 1.5 s for an ordinary stack, and 3 s for
// a stack of 500 services that runs on 50 nodes, including reading that swarm. On that swarm `doctor` should take no
// longer than the plan, and `--what-if` at most ten times as long.
import { spawn, spawnSync } from 'node:child_process';
import { once } from 'node:events';
import fs from 'node:fs';
import os from 'node:os';
import path from 'node:path';
import type { Result } from './result';

const rounds = 5;
const stack = `
services:
  proxy: {image: "traefik:v3.3", ports: ["80:80"], networks: [edge]}
  app:
    image: example/shop:1.4
    networks: [edge, back]
    healthcheck: {test: ["CMD", "curl", "-f", "http://localhost:3000/health"]}
    deploy: {replicas: 3}
  db: {image: "postgres:16", environment: {POSTGRES_PASSWORD: x}, networks: [back]}
  cache: {image: "redis:7-alpine", networks: [back]}
networks: {edge: {external: true}, back: {}}
`;

/** Returns the fastest time of several runs of the program, in seconds. */
function fastest(args: readonly string[], length = rounds): number {
  const times = Array.from({ length }, () => {
    const began = performance.now();
    run(args);
    return performance.now() - began;
  });
  return Math.min(...times) / 1_000;
}

function run(args: readonly string[]): void {
  const { status, stderr } = spawnSync(process.execPath, ['dist/swarmscope.js', ...args], { encoding: 'utf8' });
  if (status !== 0) throw new Error(`${args.join(' ')} ends with ${status}: ${stderr}`);
}

/** Generates a stack file with 500 services on 20 networks, each with one to three tasks. */
function largeStack(image: string): string {
  const services = Array.from({ length: 500 }, (_, index) => {
    const deploy = `{replicas: ${1 + (index % 3)}}`;
    return `  s${index}: {image: "${index === 7 ? image : 'nginx:1.27'}", networks: [n${index % 20}], deploy: ${deploy}}\n`;
  });
  const networks = Array.from({ length: 20 }, (_, index) => `n${index}: {}`);
  return `services:\n${services.join('')}networks: {${networks.join(', ')}}\n`;
}

export default async function bench(): Promise<Result[]> {
  const folder = fs.mkdtempSync(path.join(os.tmpdir(), 'trial-'));
  const write = (name: string, text: string): string => {
    fs.writeFileSync(path.join(folder, name), text);
    return path.join(folder, name);
  };
  const host = `unix://${folder}/swarm.sock`;
  const server = spawn(process.execPath, ['dist/swarmscope.js', 'serve', '--nodes', '50', '--host', host]);
  try {
    const small = fastest(['plan', write('shop.yml', stack)]);
    await once(server.stdout, 'data');
    run(['sh', '--host', host, '-c', `docker stack deploy -c ${write('old.yml', largeStack('nginx:1.27'))} shop`]);
    const large = fastest(['plan', '--host', host, '--stack', 'shop', write('new.yml', largeStack('nginx:1.28'))]);
    const doctor = (...options: string[]): Result => {
      const value = fastest(['doctor', '--host', host, ...options], options.length > 0 ? 2 : rounds);
      return {
        name: `${['doctor', ...options].join(' ')} on that swarm`,
        value,
        unit: 's',
        anchor: 'plan',
        anchorValue: large,
        ratio: large / value,
      };
    };
    return [
      { name: 'plan of an ordinary stack, with program start', value: small, unit: 's' },
      { name: 'plan of a stack of 500 services that runs on 50 nodes', value: large, unit: 's' },
      doctor(),
      doctor('--what-if'),
    ];
  } finally {
    server.kill();
    fs.rmSync(folder, { recursive: true });
  }
}
