import { expect, it } from 'vitest';
import { english } from '../../formats/message';
import { summarize } from '../../from-compose/summary';
import { nodeTimers } from '../../simulation/engine/listeners/host-timers';
import { memoryDisk } from '../../stack/project/testing/memory-disk';
import { tryConversion } from './try-conversion';

async function tried(services: string, files = {}) {
  const disk = memoryDisk({ 'compose.yaml': `services: {${services}}`, ...files });
  const conversion = await tryConversion({ folder: '/repo', env: {}, disk, trial: { host: nodeTimers } });
  return { works: conversion.works, summary: summarize(conversion, english) };
}

it('says that a sound project runs', async () => {
  const { works, summary } = await tried('web: {image: "nginx:1.27", restart: always}');

  expect(works).toBe(true);
  expect(summary).not.toContain('What keeps the stack from working');
});

it('quotes the error of a container that can’t start', async () => {
  const { works, summary } = await tried('web: {image: "nginx:1.27", restart: always, entrypoint: [/etc/passwd]}');

  expect(works).toBe(false);
  expect(summary).toMatch(/repo_web can't start on .*permission denied.*\[start-failed\]/);
});

it('fails for two services without a common network, because the deployment in its last step would stop', async () => {
  const { works, summary } = await tried(
    'web: {image: acme/web, restart: always, networks: [front], environment: {CACHE_URL: "redis://cache"}}, ' +
      'cache: {image: "redis:7", restart: always}}\nnetworks: {front: {}',
  );

  expect(works).toBe(false);
  expect(summary).toMatch(/share no network.*\[no-shared-network\]/);
});

const client = 'web: {image: acme/web, restart: always, environment: {API: "http://back"}}';
const never = 'deploy: {restart_policy: {condition: none}}';

it.each([
  [`${client}, back: {image: acme/back}`, true, undefined],
  ['worker: {image: acme/worker}', true, undefined],
  ['seed: {image: busybox, command: "true", restart: "no"}', true, undefined],
  [`${client}, back: {image: acme/back, ${never}}`, false, /from working:\n {2}- back: After its node is drained/],
  ['back: {image: acme/back, restart: "no"}', true, /can’t do this:\n {2}- back: After its node is drained/],
])('drains each node under {%s}', async (services, expected, line) => {
  const { works, summary } = await tried(services);

  expect(works).toBe(expected);
  if (line) expect(summary).toMatch(line);
  else expect(summary).not.toContain('drained');
});

it('plans with an env file as Compose reads it', async () => {
  const services = 'db: {image: "postgres:17", restart: always, env_file: db.env}';

  expect((await tried(services, { 'db.env': 'export POSTGRES_PASSWORD="a b"' })).works).toBe(true);
  expect((await tried(services, { 'db.env': 'export POSTGRES_USER="a"' })).works).toBe(false);
});

it('fails for a difference that no line of the report explains', async () => {
  const { works, summary } = await tried('web: {image: acme/web, restart: always, environment: {HOME: ""}}');

  expect(works).toBe(false);
  expect(summary).toContain('web (environment.HOME): Docker reads this differently');
});

it.each([
  ['depends_on: [init]', '', true],
  ['depends_on: [init]', ', restart: always', false],
  ['environment: {API: "http://init"}', '', false],
])('a client with {%s} and a service that ends%s work: %s', async (web, more, expected) => {
  const init = `init: {image: busybox, command: "echo done"${more}}`;
  const { works, summary } = await tried(`web: {image: acme/web, restart: always, ${web}}, ${init}`);

  expect([works, summary.includes('init: The restart policy is "on-failure"')]).toEqual([expected, expected]);
});

it('names the programs that it didn’t run in one line', async () => {
  const { summary } = await tried('a: {image: acme/a, command: one}, b: {image: acme/b, command: two}');
  expect(summary.match(/.*program-settings.*/g)).toEqual([expect.stringMatching(/- a, b: /)]);
});
