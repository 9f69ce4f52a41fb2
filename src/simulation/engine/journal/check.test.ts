import { expect, it } from 'vitest';
import { defaultConfig } from '../config';
import { invalidConfigField } from './check';
import { readHead } from './read';

it.each([
  [{}, undefined],
  [{ nodes: 2_000 }, undefined],
  [{ nodes: 2_001 }, 'nodes'],
  [{ nodes: Array(2_001).fill({}) }, 'nodes'],
  [{ nodes: [{ cpus: 0 }] }, 'nodes'],
  [{ registry: 'other' }, 'registry'],
  [{ profile: 'toString' }, 'profile'],
])('invalidConfigField, for a configuration with %j, returns %s', (change, fault) => {
  expect(invalidConfigField({ ...defaultConfig, ...change } as typeof defaultConfig)).toBe(fault);
});

it.each([null, 0, 1.5, '2'])('a journal header with the format version %j is reported as damaged', (swarmscope) => {
  const head = JSON.stringify({ swarmscope, behaviour: 'a', config: defaultConfig });
  expect(readHead(head)).toEqual({ damage: 'line 1 is not the head of a journal' });
});
