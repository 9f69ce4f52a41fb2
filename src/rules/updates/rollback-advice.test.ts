import { expect, it } from 'vitest';
import type { Service } from '../../api';
import { changedJustBefore } from './rollback-advice';

const spec = (Image: string) => ({ TaskTemplate: { ContainerSpec: { Image } } });
const at = (second: number) => new Date(second * 1_000).toISOString();
const update = { State: 'completed', StartedAt: at(1_000), CompletedAt: at(1_030) };
const changed = { Spec: spec('a:2'), PreviousSpec: spec('a:1'), UpdatedAt: at(1_030), UpdateStatus: update };

it.each<[string, boolean, object, number, number]>([
  ['during the update', true, {}, 1_009, 1_010],
  ['just after it', true, {}, 1_059, 1_060],
  ['with the first visitor since', true, {}, 900, 9_000],
  ['long after it', false, {}, 8_999, 9_000],
  ['before it', false, {}, 899, 900],
  ['after the same spec was sent again', false, { PreviousSpec: spec('a:2') }, 1_059, 1_060],
  ['after a rollback', false, { UpdateStatus: { ...update, State: 'rollback_completed' } }, 1_059, 1_060],
  ['in a new service', false, { PreviousSpec: undefined }, 1_059, 1_060],
])('a failure that begins %s gets a rollback: %s', (_, isOffered, more, lastGood, first) => {
  const times = { lastGood: lastGood * 1_000, first: first * 1_000 };
  expect(changedJustBefore({ ...changed, ...more } as Service, times)).toBe(isOffered);
});
