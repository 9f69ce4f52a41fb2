import type { Task } from '../../api';
import { taskAt } from '../../diagnosis/testing/problems';
import { at, image, oneShot, port, restart, serviceOf, taskOf } from '../../diagnosis/testing/timeline';
import type { TrialService } from '../../stack/change/changed-service';
import type { TaskRow } from '../tasks/testing/running-service';
import {
  database,
  endedWith,
  exits,
  historyLimit,
  inTasks,
  limited,
  startFirst,
  without,
} from '../tasks/testing/running-service';
import { onCopy } from '../testing/finders';
import { table } from '../testing/table';
import { updatePaused } from './update-paused';

const find = inTasks(updatePaused);
const paused = { update: ['paused', 100] } as const;
const earlier = { Spec: image('app:1') };
const ranBefore: TaskRow = ['shutdown', 0, 100, earlier];
const crashes = (count: number, status = 1) => exits(status, { count, from: 100 });
const sameTasks = { stored: { PreviousSpec: serviceOf('app').Spec } };
const Placement = { Constraints: ['node.role==worker'] };

const pausedByFirstTask = {
  stored: { UpdateStatus: { State: 'paused', StartedAt: at(100), Message: `task ${taskAt(100)}` } },
} as const;
const recovered = (failed: TaskRow): TaskRow[] => [failed, ['running', 140, 146]];
const rollsBack = 'RUN: docker service rollback app';
const leavesChoice = /roll back only if you know.*RUN: none/s;
const secondSlot = (row: TaskRow): TaskRow => [row[0], row[1], row[2], { ...row[3], Slot: 2 }];

/** A deployment to a swarm whose snapshot has no ended tasks. The images are those of `app`. */
interface Resumption {
  readonly state: 'paused' | 'completed';
  readonly deployed: string;
  readonly running: readonly string[];
  readonly stopsTasks: boolean;
  readonly lacksHistory: boolean;
}

function findOnCopy({ state, deployed, running: images, stopsTasks, lacksHistory }: Resumption): string[] {
  const before = serviceOf('app', { update: [state, 100] });
  const after = { ...serviceOf('app', { task: image(deployed) }), PreviousSpec: before.Spec };
  const running = images.map((name): Task => taskOf(before, 'running', 0, 1, { Spec: image(name) }));
  const service = { name: 'app', before, after, running, stopped: stopsTasks ? running : [], starts: true };

  const cluster = lacksHistory ? { lacksHistory } : {};
  return onCopy(updatePaused)({ isTried: true, cluster, services: [service as unknown as TrialService] });
}

export const tables = [
  table(
    find,
    [
      'crashing tasks have paused an update',
      { now: 115, service: paused, tasks: [ranBefore, ...crashes(2)] },
      /^failure: The update of app is paused.*keeps crashing.*FIX: Roll back the service, or correct the cause of the failure and update again\.\nRUN: docker service rollback app\nTASK: app\.1\.106/s,
    ],
    ['the update goes on', { service: { update: ['updating', 100] } }],
    [
      'one task has crashed, and the swarm retries',
      { tasks: [ranBefore, ...crashes(1)] },
      /too early.*RUN: docker service rollback/s,
    ],
    [
      'the tasks are killed at their memory limit',
      { service: { task: limited }, tasks: crashes(2, 137) },
      'probably at its memory limit of 64',
    ],
    [
      'the node confirms that',
      {
        service: { task: limited },
        tasks: crashes(2, 137),
        swarm: { containerEnds: new Map([[taskAt(106), { isOutOfMemory: true, hasFailedCheck: false }]]) },
      },
      'Its limit is 64',
    ],
    ['tasks with a limit fail by themselves', { service: { task: limited } }, without('memory limit')],
    ['the previous version has the same task settings', sameTasks, 'has the same task settings'],
    [
      'it differs only in its ports',
      { ...sameTasks, service: port, tasks: [['shutdown', 0, 100], ...crashes(2)] },
      rollsBack,
    ],
    [
      'it differs only in its placement, and its tasks are gone',
      { ...sameTasks, service: { task: { Placement } }, tasks: crashes(2) },
      leavesChoice,
    ],
    ['the previous version failed too', { tasks: [[1, 90, 96, earlier], ...crashes(2)] }, /failed too.*RUN: none/s],
    [
      'it failed in one replica, and runs in another',
      {
        service: { replicas: 2 },
        tasks: [[1, 90, 96, earlier], ...crashes(2), secondSlot(['running', 0, 1, earlier])],
      },
      rollsBack,
    ],
    [
      'only a version before the previous one ran',
      { tasks: [['shutdown', 0, 90, { Spec: image('app:0') }], ...crashes(2)] },
      leavesChoice,
    ],
    [
      'it has completed its work',
      {
        stored: { PreviousSpec: serviceOf('app', { task: { ...image('app:1'), ...restart('none') } }).Spec },
        tasks: [[0, 0, 10, { Spec: { ...image('app:1'), ...restart('none') } }], ...crashes(2)],
      },
      /would run the job.*RUN: none/s,
    ],
  ),
  table(
    find,
    [
      'the crashes have pushed the previous version out of the history',
      { now: 140, service: paused, tasks: crashes(4) },
      /couldn't confirm that the previous version worked.*RUN: docker service rollback/s,
    ],
    ['the history has room for its tasks', { tasks: crashes(3) }, leavesChoice],
    [
      'the history still has a task of a third version',
      { tasks: [['shutdown', 0, 1, { Spec: image('app:0') }], ...crashes(3)] },
      leavesChoice,
    ],
    ['the swarm keeps all tasks', historyLimit(-1), leavesChoice],
    ['the update came right after the service’s creation', { stored: { CreatedAt: at(90) } }, leavesChoice],
    ['a rollback would repeat work that runs once', { service: oneShot('true') }, leavesChoice],
    ['there is no previous version', { service: { previous: false } }, leavesChoice],
  ),
  table(
    find,
    [
      'the task after the failed one has run for long',
      { now: 5_000, service: paused, ...pausedByFirstTask, tasks: recovered([1, 100, 135]) },
      /^warning: .*non-zero exit \(1\).*Resume the update.*TASK: app\.1\.100/s,
    ],
    [
      'another replica still has the old version',
      { service: { replicas: 2 }, tasks: [...recovered([1, 100, 135]), secondSlot(['running', 0, 1, earlier])] },
      /^failure: .*Resume the update/s,
    ],
    [
      'another new task has only just started',
      {
        service: { replicas: 2 },
        tasks: [ranBefore, ...recovered([1, 100, 135]), secondSlot(['running', 4_990, 4_999])],
      },
      'too early',
    ],
    ['the task has only just started', { now: 148, tasks: [ranBefore, ...recovered([1, 100, 135])] }, 'too early'],
    [
      'the new task of another replica has failed beside its old one',
      {
        service: { replicas: 2 },
        tasks: [['running', 140, 146], secondSlot(['running', 0, 1, earlier]), secondSlot([1, 150, 155])],
      },
      without('Resume'),
    ],
    ['the running task is older than an update of the ports', { tasks: [['running', 0, 1]] }, without('Resume')],
    [
      'an old task waits beside the new one',
      {
        tasks: [
          ['running', 0, 1, earlier],
          ['running', 140, 146],
        ],
      },
      without('An old task'),
    ],
    ['its node is down', { tasks: [['running', 140, 146, { NodeID: 'down' }]] }, without('Resume')],
    ['another replica is missing', { service: { replicas: 2 } }, without('Resume')],
    [
      'the failed task had no container',
      { tasks: recovered(endedWith('rejected', 'No such image: app:2', 100, 135)) },
      'TASK: none',
    ],
    ['the failed task has left the history', { tasks: [['running', 140, 146]] }, 'EVIDENCE: task app.1.100\n'],
    [
      'the failed task was killed at its limit',
      { service: { task: limited }, tasks: recovered([137, 100, 105]) },
      'memory limit',
    ],
    [
      'the swarm has kept the old task, and starts no new one',
      { tasks: [['running', 0, 1, earlier]] },
      'FIX: Roll back the service',
    ],
    [
      'periodic work waits for its next run',
      {
        service: { task: restart('any', 7_200) },
        tasks: [
          [0, 100, 135],
          ['ready', 135, 135],
        ],
      },
      'Resume the update',
    ],
  ),
  table(
    find,
    [
      'work that runs once has completed only in the old version',
      {
        now: 200,
        service: { ...paused, ...oneShot('true'), task: restart('none') },
        tasks: [[0, 0, 10, { Spec: { ...image('app:1'), ...restart('none') } }]],
      },
      'failure',
    ],
    ['the new version has completed', { tasks: [[0, 100, 110]] }],
    [
      'it has completed in one of two replicas',
      {
        service: { replicas: 2 },
        tasks: [[0, 100, 110], secondSlot([0, 0, 10, { Spec: { ...image('app:1'), ...restart('none') } }])],
      },
      'Resume the update',
    ],
  ),
  table(
    find,
    [
      'killed tasks have paused a rollback',
      { now: 115, service: { update: ['rollback_paused', 100], task: limited }, tasks: crashes(2, 137) },
      /^failure: The rollback of app is paused.*RUN: docker service update --limit-memory 128/s,
    ],
    ['two tasks use the same data', { service: { ...startFirst, task: database } }, 'Use stop-first'],
    ['a later task has run for long', { now: 5_000, tasks: recovered([1, 100, 135]) }, 'Resume the update'],
    ['a later task has only just started', { now: 148, tasks: recovered([1, 100, 135]) }, 'Check again in a minute'],
  ),
  table(
    findOnCopy,
    [
      'a deployment continues a paused update',
      { state: 'paused', deployed: 'app:2', running: ['app:1'], stopsTasks: true, lacksHistory: true },
      /^failure: .*continues it with the same settings/,
    ],
    ['the copy has the ended tasks, and so repeats the failure', { lacksHistory: false }],
    ['the update has completed', { state: 'completed' }],
    ['the deployment has another image', { deployed: 'app:3' }],
    ['a task with the new settings runs', { running: ['app:1', 'app:2'] }],
    ['the deployment stops no task', { stopsTasks: false }],
  ),
];
