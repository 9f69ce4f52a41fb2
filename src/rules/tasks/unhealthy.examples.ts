import { taskAt } from '../../diagnosis/testing/problems';
import { checked, oneShot, port, restart } from '../../diagnosis/testing/timeline';
import { table } from '../testing/table';
import type { TaskRow } from './testing/running-service';
import { endedWith, exits, inTasks, jobMode, without } from './testing/running-service';
import { failingHealthCheck } from './unhealthy';

const find = inTasks(failingHealthCheck);
const stopped = (from: number) =>
  endedWith('failed', 'task: non-zero exit (137): dockerexec: unhealthy container', from, from + 35);
const output = (created: number, text: string) => ({ swarm: { failedChecks: new Map([[taskAt(created), text]]) } });
const curl = { task: { ContainerSpec: { Healthcheck: { Test: ['CMD', 'curl', 'http://127.0.0.1'] } } } };
const twoExits = exits(0, { count: 2, each: 35 });
const shortExits: TaskRow[] = [
  [0, 0, 6, { Slot: 2 }],
  [0, 6, 12, { Slot: 2 }],
  ['ready', 12, 12, { Slot: 2 }],
];

export const tables = [
  table(
    find,
    [
      'the engine stops two tasks as unhealthy',
      { now: 72, service: { task: checked }, tasks: [stopped(0), stopped(35), ['ready', 70, 70]] },
      /^failure: .* fails, so.*Health check: probe Task.*Read the health check's output.*RUN: docker inspect .* CONTAINER\n/s,
    ],
    ['it has stopped one task', { tasks: [stopped(35), ['ready', 70, 70]] }, 'warning'],
    ['the tasks crash', { tasks: exits(1) }],
    [
      'the node shows the check’s output',
      output(35, 'no database'),
      /Output of the health check: no database.*Correct the health check or what it reports.*RUN: none/s,
    ],
    ['the check printed nothing', output(35, ''), 'failed without output'],
    ['the check calls curl', { service: curl }, 'Many images lack curl'],
    ['the node shows the output of curl', { service: curl, ...output(35, 'refused') }, without('Many images lack')],
  ),
  table(
    find,
    [
      'tasks exit with 0 when their health check would fail',
      { now: 72, service: { task: checked }, tasks: twoExits },
      /^failure: .*probably fails.*REASON: probably unhealthy.*one-shot=true/s,
    ],
    ['the service publishes a port', { service: port }, without('one-shot')],
    ['the node shows the check’s output', output(35, 'no database'), without('probably')],
    ['the spec has no health check', { service: { task: undefined } }],
  ),
  table(
    find,
    [
      'the node shows that the image’s check stops tasks with 0',
      { now: 72, tasks: twoExits, ...output(35, 'down') },
      /^failure.*comes from the image/s,
    ],
    ['it has stopped one task', { now: 37, tasks: exits(0, { count: 1, each: 35 }), ...output(0, 'down') }, 'warning'],
    ['another replica keeps exiting at once', { service: { replicas: 2 }, tasks: [...twoExits, ...shortExits] }],
  ),
  table(
    find,
    [
      'a server with on-failure exits with 0 when its check would fail',
      { now: 100, service: { ...port, task: { ...checked, ...restart('on-failure') } }, tasks: [[0, 0, 35]] },
      /^failure.*allows no more restarts/s,
    ],
    ['it exits before the check can fail', { tasks: [[0, 0, 10]] }],
    ['it is a job', { service: jobMode }],
    ['its label says that it runs once', { service: oneShot('true') }],
    [
      'the swarm is about to restart it',
      { service: { task: restart('any') }, tasks: [[0, 0, 35, { DesiredState: 'running' }]] },
      without('no more restarts'),
    ],
  ),
  table(
    find,
    [
      'a service that is named like a job has outlived its check',
      { now: 700, service: { Name: 'migrate', task: { ...checked, ...restart('on-failure') } }, tasks: [[0, 0, 600]] },
      'warning',
    ],
    ['it ends before the check can fail', { tasks: [[0, 0, 10]] }],
    [
      'the node shows that the check has passed',
      { swarm: { containerEnds: new Map([[taskAt(0), { isOutOfMemory: false, hasFailedCheck: false }]]) } },
    ],
  ),
  table(
    find,
    [
      'the image lacks the program of a starting task’s check',
      { now: 10, tasks: [['starting', 0, 1]], swarm: { unrunnableChecks: new Map([[taskAt(0), 'curl']]) } },
      /^failure: .*its container has no curl/,
    ],
    ['the task has passed the check since', { tasks: [['running', 0, 8]] }],
    ['the check can run', { swarm: { unrunnableChecks: undefined } }],
    [
      'only the second of two starting tasks is known to lack it',
      {
        service: { replicas: 2 },
        tasks: [
          ['starting', 0, 1, { Slot: 2 }],
          ['starting', 0, 1],
        ],
      },
      'has no curl',
    ],
  ),
];
