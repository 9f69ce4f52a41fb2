import { jobMode } from '../tasks/testing/running-service';
import { table } from '../testing/table';
import { programSettings } from './program-settings';
import { isRevert, onChange, undescribed, withContainer } from './testing/service-change';

const readOnly = withContainer({ ReadOnly: true });
const limit = (megabytes: number) => ({ task: { Resources: { Limits: { MemoryBytes: megabytes * 1024 ** 2 } } } });
const login = { to: withContainer({ Args: ['serve', '--password=s3cr3tw0rd'] }) };

export const tables = [
  table(
    onChange(programSettings),
    ['the change makes the container read-only', { from: {}, to: readOnly }, /^doubt: .*works with/],
    ['a task runs with that setting', { from: readOnly }],
    ['the change is a revert', isRevert],
    ['the change has no such setting', { to: { task: undefined } }],
    ['a job has ended with that setting', { from: { ...readOnly, ...jobMode }, isIdle: true }],
    ['a server with that setting has no task', { from: readOnly, isIdle: true }, 'doubt'],
    ['the copy is exact', { change: { state: [] } }],
    ['there is no swarm, and the image is known', { from: undefined, isInvented: true }],
    [
      'there is no swarm, and the image has no description',
      { from: undefined, isInvented: true, ...undescribed },
      'doubt',
    ],
    ['the new command has a password', login, /^(?!.*s3cr3t)/],
    ['the user has asked for such values', { ...login, change: { showValues: true } }, 's3cr3t'],
    ['the new command is long', { to: withContainer({ Args: Array(30).fill('serve') }) }, '…'],
  ),
  table(
    onChange(programSettings),
    ['the change lowers a memory limit', { from: limit(64), to: limit(32) }, 'doubt'],
    ['it raises the limit', { to: limit(128) }],
  ),
];
