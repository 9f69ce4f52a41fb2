import { expect, it } from 'vitest';
import { MemoryBudget } from './memory-budget';

const MB = 2 ** 20;

it('with 100,000 tasks on 1,000 nodes, a 3 GiB heap fits one copy of the cluster for the past, and 1.5 GiB none', () => {
  const size = () => 105_000;
  const remembered = 700_000;
  const room = (memory?: number) => new MemoryBudget({ size, memory });
  expect(room(3_072 * MB).replicas(remembered, 0)).toBe(1);
  expect(room(3_072 * MB).clusters(remembered)).toBe(1);
  expect(room(1_536 * MB).clusters(remembered)).toBeLessThan(1);
  expect(room().clusters(0)).toBe(1);
});

it('the memory budget allows many copies of a small cluster, but limits how much history it keeps', () => {
  const room = new MemoryBudget({ size: () => 90, memory: 3_072 * MB });
  expect(room.replicas(0, 1)).toBe(48);
  expect([room.keeps(10_000), room.keeps(100_000)]).toEqual([true, false]);
  expect(new MemoryBudget({ size: () => 50_000 }).keeps(10_000_000)).toBe(true);
});
