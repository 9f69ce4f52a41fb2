import { expect, it } from 'vitest';
import { FileSystem } from './file-system';

it('a large file is kept as bytes without a copy, and is unchanged after being restored from text', () => {
  const bytes = new Uint8Array(1_500_000).map((_, index) => (index * 7_919) >> 3);
  const files = new FileSystem();
  files.write('/big', bytes);
  expect(files.stat('/big')?.size).toBe(bytes.length);
  expect(files.bytes('/big')?.buffer).toBe(bytes.buffer);
  const again = new FileSystem();
  again.restore({ files: { '/big': files.read('/big')! } });
  expect(Buffer.compare(again.bytes('/big')!, bytes)).toBe(0);
  expect(again.isWritten('/big')).toBe(true);
  expect(again.list('/')).toEqual(['big']);
});
