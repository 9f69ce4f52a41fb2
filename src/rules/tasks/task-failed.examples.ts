import { taskAt } from '../../diagnosis/testing/problems';
import { restart } from '../../diagnosis/testing/timeline';
import { prunedError } from '../../observation/history/tasks';
import { table } from '../testing/table';
import { taskFailed } from './task-failed';
import { endedWith, exits, inTasks, jobMode } from './testing/running-service';

const find = inTasks(taskFailed);
const never = { task: restart('none') };

export const tables = [
  table(
    find,
    [
      'a task has exited with 1, and the swarm retries',
      { now: 8, tasks: exits(1, { count: 1 }) },
      'warning: A task of app exited with 1.',
    ],
    ['two tasks have crashed', { now: 14, tasks: exits(1, { count: 2 }) }],
    [
      'a node has rejected another replica',
      { service: { replicas: 2 }, tasks: [...exits(1, { count: 1 }), ['rejected', 0, 1, { Slot: 2 }]] },
      'warning',
    ],
    [
      'the next task runs',
      {
        tasks: [
          [1, 0, 6],
          ['running', 6, 7],
        ],
      },
    ],
    ['the swarm doesn’t restart it', { service: never, tasks: [[1, 0, 6]] }, /^failure.*allows no more restarts/s],
    ['the restart is an hour away', { service: { task: restart('any', 3_600) } }, 'failure'],
    ['a job has just failed', { service: jobMode, tasks: [[1, 0, 6]] }, 'failure'],
    ['a job failed days ago', { now: 200_000, service: jobMode, tasks: [[1, 0, 6]] }, 'note'],
    [
      'the swarm has pruned the task',
      { tasks: [endedWith('failed', prunedError, 0, 6), ['ready', 6, 6]] },
      'too short to show why',
    ],
  ),
  table(
    find,
    [
      'a task that never restarts exits with 255',
      { now: 20, service: never, tasks: [[255, 0, 10]] },
      /rebooted.*RUN: docker service update --force app/s,
    ],
    [
      'the swarm restarts it',
      { service: { task: restart('any') }, tasks: exits(255, { count: 1 }) },
      /rebooted.*RUN: none/s,
    ],
    ['its log shows an error', { swarm: { logs: new Map([[taskAt(0), ['Error: no key']]]) } }, /rebooted.*RUN: none/s],
  ),
];
