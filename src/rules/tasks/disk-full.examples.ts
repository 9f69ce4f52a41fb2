import { table } from '../testing/table';
import { diskFull } from './disk-full';
import { inTasks, rejected } from './testing/running-service';

const full = rejected('mkdir /var/lib/docker/x: no space left on device');

export const tables = [
  table(
    inTasks(diskFull),
    [
      'a node rejects a task for lack of space',
      { now: 60, tasks: [full, ['ready', 51, 51]] },
      /^failure: .* on up, because the disk is full/,
    ],
    ['the error is another one', { tasks: [rejected('permission denied')] }],
    ['the next task runs on another node', { tasks: [full, ['running', 51, 57, { NodeID: 'drained' }]] }],
  ),
];
