import { expect, it } from 'vitest';
import { restsOnNodes } from './data';

it.each<[string[], string[], boolean]>([
  [[], ['node.labels.db == true'], true],
  [['node.hostname == a'], ['node.labels.db == true'], true],
  [['node.hostname != a'], ['node.hostname != b'], true],
  [['node.hostname == a'], ['node.hostname == b'], false],
  [['node.hostname == a'], ['node.hostname != A'], false],
  [['node.labels.zone == east'], ['node.role == worker', 'node.labels.zone == west'], false],
])('a task with %j may keep its node with %j: %s', (from, to, expected) => {
  expect(restsOnNodes({ isCertain: true, isPlacedAnew: true, move: { from, to } })).toBe(expected);
});

it('a move that the scheduler may choose rests on invented nodes, unless the change allows it', () => {
  expect(restsOnNodes({ isCertain: false, isPlacedAnew: false })).toBe(true);
  expect(restsOnNodes({ isCertain: false, isPlacedAnew: true })).toBe(false);
});
