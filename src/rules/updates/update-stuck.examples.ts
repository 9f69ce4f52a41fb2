import { at, image } from '../../diagnosis/testing/timeline';
import type { TaskRow } from '../tasks/testing/running-service';
import { database, inTasks, readyNode, startFirst, without } from '../tasks/testing/running-service';
import { table } from '../testing/table';
import { updateStuck } from './update-stuck';

const hostPort = { Ports: [{ TargetPort: 80, PublishedPort: 80, PublishMode: 'host' }] } as const;
const old: TaskRow = ['running', 0, 1, { Spec: image('app:1') }];
const pending = (why: string): TaskRow => [
  'pending',
  100,
  100,
  {
    NodeID: '',
    Status: { State: 'pending', Timestamp: at(100), Err: `no suitable node (${why})` },
  },
];
const waitsForPort = pending('host-mode port already in use on 1 node');

export const tables = [
  table(
    inTasks(updateStuck),
    [
      'a new task waits for the port of the old one',
      {
        now: 400,
        service: { ...startFirst, EndpointSpec: hostPort, update: ['updating', 100] },
        tasks: [old, waitsForPort],
        swarm: { nodes: [readyNode('up')] },
      },
      /^failure: The update of app is stuck.*RUN: docker service update --update-order stop-first --force/s,
    ],
    ['no update is under way', { service: { update: ['completed', 100, 110] } }],
    ['the new task is starting', { tasks: [old, ['starting', 100, 100]] }],
    [
      'the service belongs to a stack',
      { service: { Labels: { 'com.docker.stack.namespace': 'shop' } } },
      'RUN: docker service rollback app',
    ],
    ['two tasks would share its data', { service: { task: database } }, 'RUN: docker service rollback app'],
    ['a rollback is stuck', { service: { update: ['rollback_started', 100] } }, without('the old one still runs')],
    [
      'the old task has stopped',
      { tasks: [['shutdown', 0, 100, { Spec: image('app:1') }], waitsForPort] },
      without('the old one still runs'),
    ],
    [
      'no node meets a constraint',
      {
        service: { task: { Placement: { Constraints: ['node.labels.disk==ssd'] } } },
        tasks: [old, pending('scheduling constraints not satisfied on 1 node')],
      },
      without('the old one still runs'),
    ],
  ),
];
