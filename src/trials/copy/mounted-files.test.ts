import { expect, it } from 'vitest';
import type { Files } from '../../simulation/unix/files';
import { stackOptions } from '../run/change/testing/swarm';
import { mountedFiles, mountLimits, oversizedMounts, shortenMedia } from './mounted-files';

const { config } = stackOptions({ web: { image: 'nginx', volumes: ['/srv/site:/site'] } }).loaded;

/** Returns a disk whose folder /srv/site has `count` files of this size. */
const diskWith = (count: number, size: number) =>
  ({
    stat: (path: string) => (path === '/srv/site' ? { kind: 'folder' } : { kind: 'file', size, mode: 0o644 }),
    list: () => Array.from({ length: count }, (_, index) => `page${index}`),
    read: () => 'text',
  }) as unknown as Files;

it('reads a small mounted folder', () => {
  expect(mountedFiles(config, diskWith(1, 4)).get('/srv/site')).toEqual({
    '/srv/site': true,
    '/srv/site/page0': 'text',
  });
  expect(oversizedMounts(config, diskWith(1, 4))).toEqual([]);
});

it.each([
  ['files', diskWith(mountLimits.files + 1, 4)],
  ['bytes', diskWith(2, mountLimits.bytes)],
])('skips a mounted folder with too many %s, and names it', (_, disk) => {
  expect(mountedFiles(config, disk).size).toBe(0);
  expect(oversizedMounts(config, disk)).toEqual(['/srv/site']);
});

it('cuts off pictures and fonts, and leaves every other file whole', () => {
  const long = 'x'.repeat(1_000);
  const site = { '/site/a.PNG': long, '/site/b.woff2': { text: long, mode: 0o600 }, '/site/png.conf': long };

  expect(shortenMedia(new Map([['/site', { ...site, '/site/old.png': true }]])).get('/site')).toEqual({
    '/site/a.PNG': long.slice(0, 64),
    '/site/b.woff2': { text: long.slice(0, 64), mode: 0o600 },
    '/site/png.conf': long,
    '/site/old.png': true,
  });
});
