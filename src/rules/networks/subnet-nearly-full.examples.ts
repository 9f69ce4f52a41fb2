import { table } from '../testing/table';
import { subnetNearlyFull } from './subnet-nearly-full';
import { inSwarm } from './testing/finders';
import { swarmWith } from './testing/swarm';

export const tables = [
  table(
    inSwarm(subnetNearlyFull),
    [
      'four of five addresses are taken',
      { ...swarmWith({ networks: { back: { subnet: '10.0.1.0/29' } } }), services: { app: {}, db: {} } },
      /^warning.*nearly full/,
    ],
    ['three are taken', { tasks: { db1: { node: 'one' } } }],
    ['all are taken, which is another cause', { services: { db: { virtualIP: '10.0.1.2' } } }],
  ),
];
