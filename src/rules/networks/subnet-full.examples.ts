import { table } from '../testing/table';
import { subnetFull } from './subnet-full';
import { inSwarm } from './testing/finders';
import { swarmWith } from './testing/swarm';

const back = (network: object) => ({ networks: { back: network } });

export const tables = [
  table(
    inSwarm(subnetFull),
    [
      'two tasks, their nodes and a virtual IP take all five addresses',
      swarmWith(back({ subnet: '10.0.1.0/29' })),
      /^warning.*is full.*gets new tasks.*overlay --subnet/s,
    ],
    ['one address is free', { services: { db: { virtualIP: undefined } } }],
    [
      'a stack has created the network',
      back({ Labels: { 'com.docker.stack.namespace': 'shop' } }),
      'plan --stack shop',
    ],
    ['it is the ingress network', back({ Ingress: true }), /First remove.*--ingress/s],
  ),
];
