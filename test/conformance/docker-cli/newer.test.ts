import { afterAll, beforeAll, expect, it } from 'vitest';
import { docker } from '../../../src/terminal/docker';
import type { TestSimulation } from '../../testing/simulation';
import { openSimulation } from '../../testing/simulation';
import { recordedProcess } from './node-process';

let simulation: TestSimulation;
beforeAll(async () => {
  const config = { profile: '29', registry: 'offline', nodes: 1 } as const;
  simulation = await openSimulation({ config, speed: 100 });
  await run('run', '-d', '--name', 'plain', 'alpine');
  await run('network', 'create', '-d', 'overlay', 'back');
  await run('service', 'create', '--detach', '--name', 'web', '--network', 'back', 'nginx');
});
afterAll(() => simulation.close());

async function run(...args: string[]) {
  const own = recordedProcess({ args, env: {}, cwd: '/', connect: () => simulation.transportFor('swarm-1') });
  const exit = await docker(own.process);
  return { exit, out: own.out(), err: own.err() };
}

// Each message was compared with docker CLI 29.5.2 on the same engine.
it.each([
  [['inspect', '-f', '{{.NetworkSettings.IPAddress}}', 'plain'], 'map has no entry for key "IPAddress"'],
  [['inspect', '-f', '{{.GraphDriver.Name}}', 'plain'], 'map has no entry for key "GraphDriver"'],
  [['inspect', 'nosuch'], 'error: no such object: nosuch\n'],
  [['service', 'inspect', 'nosuch'], 'no such service: nosuch\n'],
  [['service', 'create', '--mode', 'bogus', 'nginx'], 'unknown mode: bogus, only'],
  [['network', 'create', '--subnet', '10.0.3.0', 'x'], `netip.ParsePrefix("10.0.3.0"): no '/'\n`],
  [
    ['network', 'create', '--subnet', '10.0.3.0/24', '--gateway', 'x', 'y'],
    'invalid argument "x" for "--gateway" flag',
  ],
])('with Engine 29, docker %j fails with the same message as docker CLI 29', async (args, message) => {
  const { exit, err } = await run(...args);
  expect(exit).toBeGreaterThan(0);
  expect(err).toContain(message);
});

it('with Engine 29, docker images lists images by name, with their disk usage and an in-use mark', async () => {
  const [head, first, second] = (await run('images')).out.split('\n');
  expect(head).toBe('IMAGE                              ID             DISK USAGE   CONTENT SIZE   EXTRA');
  expect(first).toMatch(/^alpine:latest {22}[0-9a-f]{12} {7}82\.2MB {9}24\.3MB {3}U {4}$/);
  expect(second).toMatch(/^busybox:latest .* 24\.3MB {8}$/);
  expect((await run('images', '--digests')).out).toMatch(/^REPOSITORY +TAG +DIGEST +IMAGE ID/);
});

it('with Engine 29, service update pins no digest, and service inspect --pretty shows network IDs', async () => {
  expect(await run('service', 'update', '--detach', '--image', 'alpine:3', 'web')).toMatchObject({
    out: 'web\n',
    err: '',
  });
  expect((await run('service', 'inspect', '--pretty', 'web')).out).toMatch(/^Networks: [0-9a-z]{25} $/m);
});
