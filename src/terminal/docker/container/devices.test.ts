import { expect, it } from 'vitest';
import type { Cli } from '../cli';
import { devices } from './devices';

it('--device grants read, write and mknod permissions unless a mode is given', async () => {
  const cli = { kind: async () => ({ os: 'linux' }) } as unknown as Cli;
  const { Devices } = await devices(cli, ['/dev/a', '/dev/a:/dev/b', '/dev/a:r', '/dev/a:/dev/b:rw'], []);
  expect(Devices).toEqual([
    { PathOnHost: '/dev/a', PathInContainer: '/dev/a', CgroupPermissions: 'rwm' },
    { PathOnHost: '/dev/a', PathInContainer: '/dev/b', CgroupPermissions: 'rwm' },
    { PathOnHost: '/dev/a', PathInContainer: '/dev/a', CgroupPermissions: 'r' },
    { PathOnHost: '/dev/a', PathInContainer: '/dev/b', CgroupPermissions: 'rw' },
  ]);
});
