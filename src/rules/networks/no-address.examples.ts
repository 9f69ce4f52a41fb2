import { table } from '../testing/table';
import { noAddress } from './no-address';
import { inTasks } from './testing/finders';
import { swarmWith } from './testing/swarm';

const full = { networks: { back: { subnet: '10.0.1.0/30' } } };

export const tables = [
  table(
    inTasks(noAddress),
    [
      'a task stays new',
      { ...swarmWith({}), tasks: { app1: { service: 'app', state: 'new', age: 10 } } },
      /^failure.*REASON: gets no address/s,
    ],
    ['it is pending', { tasks: { app1: { state: 'pending' } } }],
    ['it is no longer wanted', { tasks: { app1: { desired: 'shutdown' } } }],
    ['it is younger than ten seconds', { tasks: { app1: { age: 9 } } }],
    [
      'it is that young, but its network is full',
      { ...full, tasks: { app1: { age: 9 } } },
      /no free address in back.*CAUSE: back/s,
    ],
    ['it was just created on that network', { ...full, tasks: { app1: { age: 0 } } }],
  ),
];
