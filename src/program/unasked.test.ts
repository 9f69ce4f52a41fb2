// A command overwrites, passes and sends nothing behind the user's back.
import fs from 'node:fs';
import { expect, it, onTestFinished, vi } from 'vitest';
import { folderWith } from '../../test/testing/folder';
import { exportCommand } from './export';
import { plan } from './plan';
import { test } from './test';
import { run } from './testing/run';
import { servedSwarm } from './testing/served-swarm';

it('export -o leaves a file of other variables alone, and can be repeated', async () => {
  const { client, host } = await servedSwarm();
  await client.services.create({
    Name: 'web',
    TaskTemplate: { ContainerSpec: { Image: 'a', Env: ['TOKEN=Zq7xKv9w'] } },
  });
  const folder = folderWith({ 'prod.env': 'MINE=1\n' });
  const exportTo = async (name: string) => (await run(exportCommand, '--host', host, '-o', `${folder}/${name}`)).status;

  expect([await exportTo('prod'), await exportTo('new'), await exportTo('new')]).toEqual([2, 0, 0]);
  expect(fs.readFileSync(`${folder}/prod.env`, 'utf8')).toBe('MINE=1\n');
  expect(fs.readdirSync(folder).sort()).toEqual(['new', 'new.env', 'prod.env']);
});

it.each([
  ['/etc/nginx/nginx.conf', 2],
  ['/notes', 0],
])('a scenario with an invented config at %s has the status %d', async (target, status) => {
  const folder = folderWith({
    'a.yml': `services: {web: {image: nginx, configs: [{source: c, target: ${target}}]}}\nconfigs: {c: {external: true}}`,
    'a.swarmtest.yml': 'tests: {one: {steps: [{deploy: a.yml}, {expect: {running: {web: 1}}}]}}',
  });
  expect((await run(test, `${folder}/a.swarmtest.yml`)).status).toBe(status);
});

it('a plan says that a login goes to the manager, but only if it does', async () => {
  const { host } = await servedSwarm();
  const folder = folderWith({
    'config.json': JSON.stringify({ auths: { 'registry.test': { auth: btoa('ann:Zq7xKv9w') } } }),
    'shop.yml': 'services: {web: {image: "registry.test/web:1"}}',
  });
  vi.stubEnv('DOCKER_CONFIG', folder);
  onTestFinished(() => void vi.unstubAllEnvs());
  const planWith = async (...args: string[]) => (await run(plan, '--host', host, ...args, `${folder}/shop.yml`)).out;

  expect(await planWith('--with-registry-auth')).toMatch(/login\s+for\s+registry.test\s+goes\s+to\s+the\s+manager/);
  expect(await planWith()).not.toMatch(/goes\s+to\s+the\s+manager/);
});
