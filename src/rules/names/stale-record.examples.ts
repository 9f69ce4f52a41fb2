import { inSwarm, onError } from '../networks/testing/finders';
import { manager, secondsAgo, swarmWith } from '../networks/testing/swarm';
import { table } from '../testing/table';
import { staleRecord } from './stale-record';

const recorded = swarmWith({
  networks: { back: { records: { db0: '10.0.1.7', db1: '10.0.1.6' } } },
  tasks: { db0: { service: 'db', node: 'two', state: 'shutdown', address: '10.0.1.7' } },
});
const forgotten = { networks: { back: { records: { db0: undefined } } } };
const onWorker = { app1: { node: 'two' } };
const down = { Status: { State: 'down' } } as const;

export const tables = [
  table(
    inSwarm(staleRecord),
    [
      'the manager has a record of a task that has ended',
      recorded,
      /^failure.*engine of one.*\nCOMMAND: sudo systemctl restart docker$/s,
    ],
    ['it has only records of running tasks', forgotten],
    ['the task has just ended', { tasks: { db0: { age: 2 } } }],
    ['the swarm has forgotten the task', { tasks: { db0: undefined } }, 'failure'],
    ['the tasks couldn’t be read', { unread: 'tasks' }],
    ['its engine has just restarted', { observed: { started: new Date(secondsAgo(10)).toISOString() } }],
    ['a restart would cost the quorum', { nodes: { two: manager } }, 'would lose its quorum'],
    ['the task’s node is down', { nodes: { two: down } }, 'CAUSE: two'],
    ['another node is down', { nodes: { three: down } }, /restart docker$/],
  ),
  table(
    onError(staleRecord),
    [
      'a client on the manager calls a service with a stale record',
      { ...recorded, error: { host: 'db' } },
      /^confirmed.*10\.0\.1\.7/,
    ],
    ['the manager has no such record', forgotten],
    ['the record is another service’s', { error: { host: 'app' } }],
    ['the host is outside the swarm', { error: { host: 'db.example.com' } }],
    ['it calls the record’s address', { error: { address: '10.0.1.7' } }, /^confirmed/],
    ['it calls another vacant address', { error: { address: '10.0.1.8' } }],
    ['the client is on a worker', { tasks: onWorker }, /^likely.*inspect -v back/],
    ['only that worker may have a stale record', { ...forgotten, tasks: onWorker }, /^unlikely/],
    ['no task of the server has ended', { ...forgotten, tasks: { ...onWorker, db0: undefined } }],
    ['from the worker, it calls a vacant address', { tasks: onWorker, error: { address: '10.0.1.8' } }, /^possible/],
    [
      'from the worker, it calls a running task’s address',
      { ...forgotten, tasks: onWorker, error: { address: '10.0.1.6' } },
    ],
    [
      'from the worker, it calls the virtual IP',
      { ...forgotten, tasks: onWorker, error: { address: '10.0.1.2' } },
      /^unlikely/,
    ],
    [
      'from the worker, it looks up all tasks',
      { ...forgotten, tasks: onWorker, error: { host: 'tasks.db' } },
      /^unlikely/,
    ],
  ),
];
