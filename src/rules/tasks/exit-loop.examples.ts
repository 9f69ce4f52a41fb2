import { taskAt } from '../../diagnosis/testing/problems';
import { image, oneShot, port, restart } from '../../diagnosis/testing/timeline';
import { table } from '../testing/table';
import { exitLoop } from './exit-loop';
import type { TaskRow } from './testing/running-service';
import { exits, inTasks, without } from './testing/running-service';

const find = inTasks(exitLoop);
const passedChecks = (created: number) => ({
  swarm: { containerEnds: new Map([[taskAt(created), { isOutOfMemory: false, hasFailedCheck: false }]]) },
});
const earlierVersion: TaskRow = ['shutdown', -900, 0, { Spec: image('app:1') }];
const longRuns = exits(0, { each: 120 });

export const tables = [
  table(
    find,
    [
      'tasks exit with 0 at once',
      { now: 20, tasks: exits(0) },
      /^failure: .*either its command finishes.*A periodic job needs/s,
    ],
    ['only one task has exited', { now: 8, tasks: exits(0, { count: 1 }) }],
    ['the tasks exit with 1', { tasks: exits(1) }],
    ['the node shows that no health check has failed', passedChecks(12), 'because its command finishes'],
    ['the service publishes a port', { service: port }, 'FIX: Give the service a command that stays'],
    ['no earlier version kept running', {}, without('an earlier version')],
    ['an earlier version kept running', { tasks: [earlierVersion, ...exits(0)] }, 'because an earlier version'],
    [
      'that version was a server anyway',
      { service: port, tasks: [earlierVersion, ...exits(0)] },
      without('an earlier version'),
    ],
    [
      'the service has the label for work that ends',
      { service: oneShot('true'), tasks: [earlierVersion, ...exits(0)] },
      without('an earlier version'),
    ],
  ),
  table(
    find,
    [
      'a service that should keep running exits every two minutes',
      { now: 362, service: oneShot('false'), tasks: longRuns },
      'failure',
    ],
    ['its next task runs', { now: 370, tasks: [...longRuns.slice(0, -1), ['running', 360, 365]] }, 'warning'],
    ['only a port suggests that it should keep running', { service: { ...port, Labels: undefined } }, 'warning'],
  ),
  table(
    find,
    [
      'tasks exit with 0 after 35 seconds, and nobody saw them run',
      { now: 72, tasks: exits(0, { count: 2, each: 35 }) },
      /^warning: .*doesn't show whether it is a periodic job/,
    ],
    ['only one task has exited', { now: 37, tasks: exits(0, { count: 1, each: 35 }) }, 'note'],
    ['a longer restart delay suggests periodic work', { service: { task: restart('any', 10) } }, 'note'],
    ['the node shows a failed health check', { swarm: { failedChecks: new Map([[taskAt(35), 'down']]) } }],
  ),
  table(
    find,
    [
      'a service finishes its work every 35 seconds',
      { now: 72, service: oneShot('true'), tasks: exits(0, { count: 2, each: 35 }) },
      /^note: .*restarts within a minute/,
    ],
    ['it waits for half a minute between its runs', { service: { task: restart('any', 30) } }],
    ['each run takes two minutes', { now: 362, tasks: longRuns }],
  ),
];
