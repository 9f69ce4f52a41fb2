import { expect, it } from 'vitest';
import { stacksOfFiles } from './given-files';
import { memoryDisk } from './testing/memory-disk';

const whole = 'services: {web: {image: nginx}}';
const using = (setting: string) => whole.replace('nginx', `nginx, ${setting}`);

it.each<[Record<string, string>, number]>([
  [{ 'staging/stack.yml': whole, 'prod/stack.yml': whole }, 2],
  [{ 'staging/stack.yml': using('networks: [back]'), 'mail.yml': whole, 'prod/stack.yml': whole }, 1],
  [{ 'staging/stack.yml': whole, 'mail/mail.yml': whole, 'prod/stack.yml': 'services: {web: {}}' }, 2],
  [{ 'stack.yml': whole, 'overrides/stack.yml': whole }, 1],
  [{ 'shop.yml': whole, 'shop.prod.yml': whole }, 1],
  [{ 'shop.yml': whole, 'mail.yml': using('volumes: ["rows:/data"]') }, 1],
  [{ 'shop.yml': whole, 'mail.yml': using('secrets: [key]') }, 2],
])('the files %j make %i stacks', async (files, count) => {
  const paths = Object.keys(files).map((name) => `/repo/${name}`);
  expect(await stacksOfFiles(paths, memoryDisk(files))).toHaveLength(count);
});
