import { onError } from '../networks/testing/finders';
import { swarmWith } from '../networks/testing/swarm';
import { table } from '../testing/table';
import { formerTaskName } from './former-task-name';

export const tables = [
  table(
    onError(formerTaskName),
    [
      'the name is the ID of a container that has ended',
      swarmWith({
        tasks: { db0: { service: 'db', node: 'two', state: 'shutdown', container: '0a1b2c3d4e5f6a7b' } },
        error: { answer: 'unresolved', host: '0a1b2c3d4e5f' },
      }),
      /^confirmed.*earlier task of db.*restart app/s,
    ],
    ['it is the name of that task', { error: { host: 'db.1.db0' } }, 'earlier task of db'],
    ['no task had it', { error: { host: 'f5e4d3c2b1a0' } }],
    ['the task still runs', { tasks: { db0: { state: 'running' } } }],
  ),
];
