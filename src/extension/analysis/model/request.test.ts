import { expect, it } from 'vitest';
import { nodeTimers } from '../../../simulation/engine/listeners/host-timers';
import { memoryDisk } from '../../../stack/project/testing/memory-disk';
import { analyse } from '../../../trials/analysis/analyse';
import { requestFor } from './request';

it('a stack outside the opened folders is never reported, and is deployed only if it is tied', async () => {
  const { read } = memoryDisk({
    'own.yml': 'services: {web: {image: nginx}}\nnetworks: {default: {name: edge, external: true}}',
    'tied.yml': 'services: {proxy: {image: nginx}}\nnetworks: {default: {name: edge}}',
    'apart.yml': 'services: {broken: {image: nginx, no_such_key: 1}}',
  });
  const sources = ['own', 'tied', 'apart'].map((stack) => ({
    stack,
    files: [`/repo/${stack}.yml`],
    env: {},
    isNeighbour: stack !== 'own',
  }));
  const { stacks, trial } = await analyse(...requestFor({ sources, read, host: nodeTimers }));

  expect(stacks.map(({ stack }) => stack)).toEqual(['own']);
  expect(trial?.completed.map(({ stack }) => stack)).toEqual(['tied', 'own']);
});
