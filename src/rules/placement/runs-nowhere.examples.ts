import { inTasks } from '../networks/testing/finders';
import { swarmWith } from '../networks/testing/swarm';
import { table } from '../testing/table';
import { runsNowhere } from './runs-nowhere';

const app = (facts: object) => ({ services: { app: facts } });
const needing = (...Constraints: string[]) => ({ task: { Placement: { Constraints } } });

export const tables = [
  table(
    inTasks(runsNowhere),
    [
      'no node meets a global service’s constraint',
      { ...swarmWith(app({ Mode: { Global: {} }, ...needing('node.labels.disk==ssd') })), tasks: {} },
      /^warning/,
    ],
    ['a node meets it', { nodes: { two: { Spec: { Labels: { disk: 'ssd' } } } } }],
    ['the service is replicated', app({ Mode: undefined })],
    ['it still has a task', { tasks: { app1: { service: 'app', node: 'one' } } }],
    ['the nodes couldn’t be read', { unread: 'nodes' }],
    ['it is a job', app({ Mode: { Global: undefined, GlobalJob: {} } }), /^note/],
    ['the constraint is about the platform', app(needing('node.platform.os==windows')), /^note/],
  ),
];
