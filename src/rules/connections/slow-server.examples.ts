import { onError } from '../networks/testing/finders';
import { swarmWith } from '../networks/testing/swarm';
import { table } from '../testing/table';
import { slowServer } from './slow-server';

export const tables = [
  table(
    onError(slowServer),
    [
      'a running server doesn’t answer',
      swarmWith({ error: { answer: 'stalled', host: 'db' } }),
      'inside the task db1 on two',
    ],
    ['the server has no task', { tasks: { db1: undefined } }],
    ['the host is outside the swarm', { error: { host: 'db.example.com' } }],
  ),
];
