import { afterEach, expect, it, vi } from 'vitest';
import { folderWith } from '../../../test/testing/folder';
import { exposing, imageWith } from '../../client/node/registry/testing/images';
import { registryWith, serve } from '../../client/node/registry/testing/servers';
import { connections, plan } from '../simulations';
import { run } from '../testing/run';
import { images } from '.';

afterEach(() => void vi.unstubAllEnvs());

it('the reports offer the command, and its records decide a connection without the registry', async () => {
  vi.stubEnv('DOCKER_CONFIG', folderWith({}));
  const { host, seen } = await serve(registryWith({ 'api:1': imageWith(exposing(4000)), 'web:1': imageWith({}) }));
  const folder = folderWith({
    'stack.yml': `services:
      api: {image: "${host}/api:1"}
      web: {image: "${host}/web:1", environment: {RIGHT_URL: "http://api:4000", WRONG_URL: "http://api:3000"}}`,
  });

  for (const command of [plan, connections]) expect((await run(command, folder)).out).toContain('swarmscope images');
  expect(seen).toEqual([]);

  await run(images, folder);
  seen.length = 0;

  const { out } = await run(connections, folder);
  expect(out).toMatch(/exposes 4000/);
  expect(out).toMatch(/\b1 (?:connection )?works/);
  expect(out).not.toContain('swarmscope images');
  expect(seen).toEqual([]);
});
