import { without } from '../tasks/testing/running-service';
import { table } from '../testing/table';
import { nodeDown } from './node-down';
import { down, inSwarm, manager, rejoined, taskOnB, unreachable } from './testing/nodes';

export const tables = [
  table(
    inSwarm(nodeDown),
    [
      'a worker is down',
      { nodes: { a: manager, b: down }, ...taskOnB('running') },
      /^failure: The node b is down.*services: app.*SERVICES: app/s,
    ],
    ['it is ready', { nodes: { b: { Status: undefined } } }],
    ['it is a manager', { nodes: { b: unreachable } }],
    ['it was drained', { nodes: { b: { Spec: { Role: 'worker', Availability: 'drain' } } } }, 'note'],
    ['it has joined again', { nodes: { new: rejoined } }],
    ['its task had stopped before', taskOnB('shutdown'), without('ran tasks')],
    ['the services couldn’t be read', { services: undefined }, without('ran tasks')],
  ),
];
