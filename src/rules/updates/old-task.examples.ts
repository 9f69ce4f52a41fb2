import type { Task } from '../../api';
import { at, image } from '../../diagnosis/testing/timeline';
import type { TaskRow } from '../tasks/testing/running-service';
import { inTasks, jobMode, readyNode } from '../tasks/testing/running-service';
import { table } from '../testing/table';
import { oldTask } from './old-task';

const old = (more: Partial<Task> = {}): TaskRow => ['running', 0, 1, { Spec: image('app:1'), ...more }];
const beside = (task: TaskRow) => ({ tasks: [task, ['running', 100, 100]] as const });
const toldToStop = beside(old({ DesiredState: 'shutdown' }));
const justBack = { swarm: { nodes: [readyNode('up', { UpdatedAt: at(290) })] } };

export const tables = [
  table(
    inTasks(oldTask),
    [
      'the swarm has forgotten an old task beside its replacement',
      { now: 300, ...beside(old()), swarm: { nodes: [readyNode('up')] } },
      /^harm: .*RUN: docker service update app\n/s,
    ],
    ['it has run beside it for two minutes', { now: 220 }],
    ['its grace period isn’t over', beside(old({ Spec: { ContainerSpec: { StopGracePeriod: 300e9 } } }))],
    ['the replacement is still starting', { tasks: [old(), ['starting', 100, 100]] }],
    ['its node is gone', beside(old({ NodeID: 'down' }))],
    ['the service is a job', { service: jobMode }],
    ['an update is under way', { service: { update: ['updating', 100] } }],
    ['the swarm has told the node to stop it', toldToStop, 'RUN: docker stop container'],
    [
      'the swarm doesn’t show its container',
      beside(old({ DesiredState: 'shutdown', Status: { State: 'running', Timestamp: at(1) } })),
      'RUN: docker stop CONTAINER',
    ],
    ['that node has just come back', { ...toldToStop, ...justBack }],
  ),
];
