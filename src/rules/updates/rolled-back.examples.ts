import { taskAt } from '../../diagnosis/testing/problems';
import { checked, image } from '../../diagnosis/testing/timeline';
import type { TaskRow } from '../tasks/testing/running-service';
import { inTasks, without } from '../tasks/testing/running-service';
import { table } from '../testing/table';
import { rolledBack } from './rolled-back';

const find = inTasks(rolledBack);
const after = (stage: TaskRow[0], Spec = image('app:2')) => ({
  tasks: [
    [stage, 100, 135, { Spec }],
    ['running', 135, 140],
  ] as const,
});
const undone = {
  now: 200,
  service: { update: ['rollback_completed', 100, 150], previous: false, task: image('app:1') },
} as const;
const logged = (line: string) => ({ swarm: { logs: new Map([[taskAt(100), [line]]]) } });
const failedCheck = { swarm: { failedChecks: new Map([[taskAt(100), 'no database']]) } };

export const tables = [
  table(
    find,
    [
      'the swarm has rolled an update back after a crash',
      { ...undone, ...after(1) },
      /^warning: .*was rolled back.*EVIDENCE: Task app\.1\.100 .*rollback_completed.*TASK: app\.1\.100/s,
    ],
    ['the update has completed', { service: { update: ['completed', 100, 150], previous: true } }],
    ['the engine calls the rollback completed', { service: { update: ['completed', 100, 150] } }, without('completed')],
    ['the rollback is under way', { service: { update: ['rollback_started', 100] } }, 'is rolling back'],
    ['the rollback is paused, which is another cause', { service: { update: ['rollback_paused', 100] } }],
    ['someone has asked for the rollback', { service: { previous: true } }, 'note'],
    ['the node has rejected the new task', after('rejected'), 'TASK: none'],
    ['the crashed task is of the restored version', after(1, image('app:1')), 'TASK: none'],
    ['the new task has exited with 0', after(0), "its command ended, or its image's health check failed"],
    [
      'its node shows no failed check',
      {
        ...after(0),
        swarm: { containerEnds: new Map([[taskAt(100), { isOutOfMemory: false, hasFailedCheck: false }]]) },
      },
      'because its command ended',
    ],
    ['its node shows a failed check', { ...after(0), ...failedCheck }, /The health check failed, so .*: no database/],
    [
      'it has exited before its own check could fail',
      after(0, { ContainerSpec: { Healthcheck: { Test: ['CMD', 'probe'] } } }),
      without('health check'),
    ],
  ),
  table(
    find,
    [
      'the new task has exited with 0 when its check would fail',
      { ...undone, ...after(0, checked) },
      /The health check probably failed.*FIX: Read the health check's output/s,
    ],
    ['its node shows the failed check', failedCheck, without('probably')],
    ['its log has an error', logged('Error: no database'), 'Log: Error: no database'],
    ['its log has only the shutdown', logged('bye'), without('Log:')],
  ),
];
