import { expect, it } from 'vitest';
import { findInventionBehind } from './blame';
import type { DataRisk } from './data';
import { inventedNodes } from './invention';

const isDoubt = (risk: DataRisk, inventions = [inventedNodes]) =>
  findInventionBehind({ kind: 'data', ...risk }, inventions) !== undefined;

it.each<[string[], string[], boolean]>([
  [[], ['node.labels.db == true'], true],
  [['node.hostname == a'], ['node.labels.db == true'], true],
  [['node.hostname != a'], ['node.hostname != b'], true],
  [['node.hostname == a'], ['node.hostname == b'], false],
  [['node.hostname == a'], ['node.hostname != A'], false],
  [['node.labels.zone == east'], ['node.role == worker', 'node.labels.zone == west'], false],
])('a task with %j may keep its node with %j: %s', (from, to, expected) => {
  expect(isDoubt({ isCertain: true, isPlacedAnew: true, move: { from, to } })).toBe(expected);
});

it('a move that the scheduler may choose rests on invented nodes, unless the change allows it', () => {
  expect(isDoubt({ isCertain: false, isPlacedAnew: false })).toBe(true);
  expect(isDoubt({ isCertain: false, isPlacedAnew: true })).toBe(false);
  expect(isDoubt({ isCertain: false, isPlacedAnew: false }, [])).toBe(false);
});
