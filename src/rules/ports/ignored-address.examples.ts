import type { Example } from '../check/testing/example';
import { service } from '../check/testing/example';

export const examples: readonly Example[] = [
  { bad: service('ports: ["127.0.0.1:80:80"]'), marks: '127.0.0.1', fine: service('ports: ["0.0.0.0:80:80"]') },
  {
    bad: `${service('networks: {n: {ipv4_address: 10.5.0.5}}')}networks: {n: {}}`,
    marks: 'ipv4_address',
    fine: `${service('networks: {n: {aliases: [x]}}')}networks: {n: {}}`,
  },
];
