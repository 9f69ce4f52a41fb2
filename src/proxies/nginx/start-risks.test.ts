import { expect, it } from 'vitest';
import type { Process } from '../../simulation/unix';
import { FileSystem } from '../../simulation/unix/files/file-system';
import { startRisks } from './start-risks';

it.each([
  ['a folder of the nodes', { assumed: true }, []],
  ['a volume with a device', { disk: { type: 'none', device: '/srv/data' } }, []],
  ['a new volume', {}, ['error_log']],
])('a log in an unseen subfolder of %s is a risk only if the mount is empty', (_, mount, expected) => {
  const log = { name: 'error_log', args: ['/data/logs/error.log'], block: undefined, file: 'nginx.conf', line: 1 };
  const process = { fs: new FileSystem(), machine: { mounts: [{ target: '/data', ...mount }] } } as unknown as Process;

  expect(startRisks([[log]], process)).toEqual(expected);
});
