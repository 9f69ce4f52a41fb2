import { expect, it } from 'vitest';
import { loadStack } from '../compose/load';
import { memoryDisk } from './testing/memory-disk';
import { readUsedTexts } from './used-texts';

function readMounted(mounts: string, files: Record<string, string>) {
  const text = `services: {web: {image: nginx, volumes: [${mounts}]}}`;
  const { config } = loadStack({ files: [{ name: 'stack.yml', text }], folder: '/repo', env: {} });
  return readUsedTexts(config, '/repo', memoryDisk(files));
}

it.each([
  [0, false],
  [1, true],
  [256 * 1024, true],
  [256 * 1024 + 1, false],
])('a mounted file of %i bytes counts as settings: %s', async (size, isRead) => {
  const texts = await readMounted('./conf:/etc/nginx', { 'conf/a.conf': 'a'.repeat(size) });
  expect(texts.map(({ length }) => length)).toEqual(isRead ? [size] : []);
});

it('a bind mount without a source gives no text, and hides no other', async () => {
  const mounts = '{type: bind, target: /data}, ./a.conf:/etc/a.conf';
  expect(await readMounted(mounts, { 'a.conf': 'used', 'b.conf': 'unused' })).toEqual(['used']);
});
