import { expect, it } from 'vitest';
import { mayKeepNode } from './invented-place';

const placed = (Constraints: string[]) => ({ Placement: { Constraints } });

it.each<[string[], string[], boolean]>([
  [[], ['node.labels.db == true'], true],
  [['node.hostname == a'], ['node.labels.db == true'], true],
  [['node.hostname != a'], ['node.hostname != b'], true],
  [['node.hostname == a'], ['node.hostname == b'], false],
  [['node.hostname == a'], ['node.hostname != A'], false],
  [['node.labels.zone == east'], ['node.role == worker', 'node.labels.zone == west'], false],
])('a task with %j may keep its node with %j: %s', (old, wanted, expected) => {
  expect(mayKeepNode(placed(old), placed(wanted))).toBe(expected);
});
