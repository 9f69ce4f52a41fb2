import { without } from '../tasks/testing/running-service';
import { table } from '../testing/table';
import { managerDown } from './manager-down';
import { down, inSwarm, labelled, manager, rejoined, taskOnB, unreachable } from './testing/nodes';

export const tables = [
  table(
    inSwarm(managerDown),
    [
      'one of three managers is down',
      { nodes: { a: manager, b: { ...unreachable, ...down, ...labelled }, c: manager }, ...taskOnB('running') },
      /^failure: The manager b is down.*services: app\. Reachable managers: 2 of 3\. The quorum needs 2.*RUN: sudo systemctl start docker/s,
    ],
    ['it is ready and reachable', { nodes: { b: { ...manager, Status: undefined } } }],
    ['it is only unreachable', { nodes: { b: { Status: undefined } } }, /b is unreachable(?!.*ran tasks).*RUN: none/s],
    ['it is a worker', { nodes: { b: { ManagerStatus: undefined } } }],
    [
      'it has joined again without its labels',
      { nodes: { new: rejoined } },
      /without its labels: disk=ssd.*RUN: none/s,
    ],
    ['it has joined again with them', { nodes: { new: { ...rejoined, ...labelled } } }, without('without its labels')],
  ),
];
