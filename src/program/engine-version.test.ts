import path from 'node:path';
import { expect, it } from 'vitest';
import { folderWith } from '../../test/testing/folder';
import { check } from './check';
import { connections } from './connections/command';
import { run } from './testing/run';

it('--engine names the simulated version if it is another, and still judges old clients by the given one', async () => {
  const folder = folderWith({ 'stack.yml': 'services: {ui: {image: "portainer/portainer-ce:2.33.3"}}' });
  const on = (engine: string) => run(check, '--engine', engine, path.join(folder, 'stack.yml'));

  expect(await on('v29.1')).toMatchObject({
    err: expect.stringContaining('--engine 29.1 simulates Docker 29.7.2'),
    out: expect.stringMatching(/Docker 29\.1 refuses .* 1\.41 .* 1\.44/),
  });
  for (const engine of ['29', '29.7', '20.10.24'])
    expect(await on(engine)).toMatchObject({ err: '', out: expect.not.stringContaining('old-client') });
});

it.each([
  [[], true],
  [['--engine', '28'], false],
])('connections with %j doubts the routes of an old Traefik: %s', async (options, isDoubted) => {
  const traefik = {
    image: 'traefik:v2.10',
    command: ['--providers.docker.swarmMode=true', '--entrypoints.web.address=:80'],
    ports: ['80:80'],
    volumes: ['/var/run/docker.sock:/var/run/docker.sock'],
    deploy: { placement: { constraints: ['node.role==manager'] } },
  };
  const folder = folderWith({ 'stack.yml': JSON.stringify({ services: { traefik } }) });
  const { status, out } = await run(connections, ...options, path.join(folder, 'stack.yml'));

  expect(/Not checked:\s+Docker 29 refuses/.test(out)).toBe(isDoubted);
  expect(status).toBe(0);
});
