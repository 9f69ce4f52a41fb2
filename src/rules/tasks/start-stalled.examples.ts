import { restart } from '../../diagnosis/testing/timeline';
import { table } from '../testing/table';
import { startStalled } from './start-stalled';
import { inTasks } from './testing/running-service';

const slowCheck = { ContainerSpec: { Image: 'app:2', Healthcheck: { Test: ['CMD', 'probe'], StartPeriod: 3_600e9 } } };

export const tables = [
  table(
    inTasks(startStalled),
    [
      'a task has been preparing for more than an hour',
      { now: 4_200, tasks: [['preparing', 0, 0]] },
      /^failure: .*"preparing" for 70 minutes.*REASON: preparing for 70 minutes.*journalctl/s,
    ],
    ['it has been for five minutes', { now: 300 }],
    ['it has been for twenty minutes', { now: 1_200 }, 'warning'],
    ['it has been for three hours', { now: 11_000 }, /"preparing" for 3 hours.*REASON: preparing for 3 hours/s],
    ['the task runs', { tasks: [['running', 0, 0]] }],
    ['the task has no node yet', { tasks: [['pending', 0, 0]] }],
    ['the swarm has stopped the task', { tasks: [['shutdown', 0, 0]] }],
    ['the task waits for a long restart delay', { service: { task: restart('any', 7_200) }, tasks: [['ready', 0, 0]] }],
    [
      'the task waits for its health check',
      { tasks: [['starting', 0, 0]] },
      /^failure.*health check hasn't passed yet/s,
    ],
    [
      'that check has a start period of an hour',
      { service: { task: slowCheck }, tasks: [['starting', 0, 0]] },
      'warning',
    ],
  ),
];
