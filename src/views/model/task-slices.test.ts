import { expect, it } from 'vitest';
import { prefetch } from './task-slices';

const slices = Array.from({ length: 20 }, (_, index) => index);

it('prefetch requests a few batches ahead, yields the results in order, and throws at the first failure', async () => {
  let asked = 0;
  const seen: number[] = [];
  const answers = prefetch(slices, async (slice) => {
    asked++;
    if (slice >= 15) throw new Error('gone');
    return slice * 2;
  });
  const take = async () => {
    for await (const [slice, answer] of answers) {
      expect(answer).toBe(slice * 2);
      expect(asked).toBe(Math.min(20, slice + 6));
      seen.push(slice);
    }
  };
  await expect(take()).rejects.toThrow('gone');
  expect(seen).toEqual(slices.slice(0, 15));
});
