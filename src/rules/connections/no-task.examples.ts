import { onError } from '../networks/testing/finders';
import { secondsAgo, swarmWith } from '../networks/testing/swarm';
import { table } from '../testing/table';
import { noTask } from './no-task';

const justStarted = { db1: { state: 'running', age: 30 } } as const;

export const tables = [
  table(
    onError(noTask),
    [
      'the server has no running task',
      swarmWith({ tasks: { db1: { state: 'failed' } }, error: { answer: 'refused', host: 'db' } }),
      /^confirmed.*Find out why/s,
    ],
    ['it has no replicas', { services: { db: { replicas: 0 } } }, 'Scale db'],
    ['the host is outside the swarm', { error: { host: 'db.example.com' } }],
    ['its task has run for long', { tasks: { db1: { state: 'running' } } }],
    ['the client calls itself while it starts', { tasks: { app1: { state: 'starting' } }, error: { host: 'app' } }],
    [
      'a running service has the name too',
      { services: { spare: { networks: { back: ['db'] } } }, tasks: { spare1: { service: 'spare', node: 'two' } } },
    ],
    [
      'the error names no host, and one neighbour has no task',
      { services: { cache: {} }, tasks: { cache1: { service: 'cache', node: 'two' } }, error: { host: undefined } },
      /^confirmed: db has/,
    ],
    ['its task started at the time of the error', { tasks: justStarted, error: { time: secondsAgo(20) } }, /^likely/],
    ['its task is young, and the error has no time', { tasks: justStarted }, /^unlikely/],
    [
      'its task is young, and the error names no host',
      { tasks: justStarted, error: { host: undefined, time: secondsAgo(20) } },
      /^unlikely/,
    ],
  ),
];
