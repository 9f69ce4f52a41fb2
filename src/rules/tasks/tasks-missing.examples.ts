import { image, oneShot, port, restart } from '../../diagnosis/testing/timeline';
import { table } from '../testing/table';
import { tasksMissing } from './tasks-missing';
import {
  database,
  endedWith,
  globalMode,
  inTasks,
  jobMode,
  readyNode,
  startFirst,
  without,
} from './testing/running-service';

const find = inTasks(tasksMissing);
const never = { task: restart('none') };
const onOneNode = { swarm: { nodes: [readyNode('up')] } };

export const tables = [
  table(
    find,
    [
      'the swarm has stopped a task that never restarts',
      { now: 700, service: never, tasks: [['shutdown', 0, 600]] },
      /^failure: .*missing 1 .*on up: shutdown The swarm stops a task.*condition none.*--force app.*CAUSE: none/s,
    ],
    ['the task runs', { tasks: [['running', 0, 1]] }],
    ['the service is a job', { service: jobMode }],
    ['the service was updated a moment ago', { service: { changed: 698 } }],
    ['the task has crashed, which is another cause', { tasks: [[1, 0, 600]] }],
    ['the orchestrator hasn’t seen the end yet', { tasks: [['shutdown', 0, 600, { DesiredState: 'running' }]] }],
    ['the task has finished its work', { tasks: [[0, 0, 600]] }],
    [
      'a replica has no task at all',
      { service: { replicas: 2 }, tasks: [['running', 0, 1]] },
      /missing 1 .*EVIDENCE: none/s,
    ],
    [
      'the task was lost in a reboot',
      { tasks: [endedWith('failed', 'No such container: app.1', 0, 600)] },
      'stopped when up rebooted',
    ],
    ['the task’s node is down', { tasks: [['shutdown', 0, 600, { NodeID: 'down' }]] }, 'CAUSE: down'],
    ['the service is global', { service: globalMode, ...onOneNode }, 'missing 1'],
    ['a global task has stopped a moment ago', { now: 602, service: globalMode, ...onOneNode }],
    ['a new node has no global task yet', { service: globalMode, tasks: [], ...onOneNode }],
    [
      'the service publishes a port',
      { service: port },
      /publishes a port.*RUN: docker service update --restart-condition any/s,
    ],
    ['a label says that it should always run', { service: oneShot('false') }, 'A label marks this service'],
    [
      'a server has the condition any already',
      { service: { ...port, task: { RestartPolicy: undefined } } },
      /condition any\).*--force app/s,
    ],
    [
      'two tasks of a server would share its data',
      { service: { ...port, ...startFirst, task: database } },
      '--update-order stop-first',
    ],
  ),
  table(
    find,
    [
      'a server that never restarts exits with 0 at once',
      { now: 700, service: { ...port, ...never }, tasks: [[0, 0, 2]] },
      'exited with 0 soon after its start',
    ],
    ['it has run for half a minute', { tasks: [[0, 0, 30]] }, without('soon after')],
    [
      'its earlier version ran for longer than that',
      {
        tasks: [
          ['shutdown', -900, 0, { Spec: image('app:1') }],
          [0, 0, 30],
        ],
      },
      'soon after its start',
    ],
    ['the swarm has stopped it at once', { tasks: [['shutdown', 0, 2]] }, without('soon after')],
  ),
];
