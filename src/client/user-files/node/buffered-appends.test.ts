import { expect, it } from 'vitest';
import type { Files } from '../../../simulation/unix/files';
import { withBufferedAppends } from './buffered-appends';

it('buffered appends are written in batches, are visible to the next read, and fail at the size limit', async () => {
  const written: string[] = [];
  const disk = {
    append: (_: string, text: string) => written.push(text),
    read: () => written.join(''),
    stat: () => ({ size: 2 ** 28 }),
  };
  const files = withBufferedAppends(disk as unknown as Files);
  for (const text of 'abc') files.append!('/f', text);
  expect(files.read('/f')).toBe('abc');
  for (const text of 'def') files.append!('/f', text);
  await Promise.resolve();
  expect(written).toEqual(['a', 'bc', 'd', 'ef']);
  expect(() => files.append!('/f', 'x'.repeat(2 ** 20))).toThrow('No space left on device');
});
