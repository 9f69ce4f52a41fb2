import { expect, it } from 'vitest';
import { english } from '../../formats/message';
import { summarize } from '../../from-compose/summary';
import { nodeTimers } from '../../simulation/engine/listeners/host-timers';
import { memoryDisk } from '../../stack/project/testing/memory-disk';
import { tryConversion } from './try-conversion';

async function tried(services: string) {
  const disk = memoryDisk({ 'compose.yaml': `services: {${services}}` });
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

it('doesn’t fail for two services that had no common network under Compose either', async () => {
  const { works, summary } = await tried(
    'web: {image: acme/web, restart: always, networks: [front], environment: {CACHE_URL: "redis://cache"}}, ' +
      'cache: {image: "redis:7", restart: always}}\nnetworks: {front: {}',
  );

  expect(works).toBe(true);
  expect(summary).toMatch(/Problems that remain:\n.*share no network/);
});
