import type { Example } from '../check/testing/example';
import { service } from '../check/testing/example';

export const examples: readonly Example[] = [
  {
    // The subnet has five addresses besides the gateway: one for the service, one for the node, three for tasks.
    bad: `${service('networks: [a], deploy: {replicas: 4}')}networks: {a: {ipam: {config: [{subnet: 10.9.0.0/29}]}}}`,
    marks: '10.9.0.0/29',
    fine: `${service('networks: [a], deploy: {replicas: 3}')}networks: {a: {ipam: {config: [{subnet: 10.9.0.0/29}]}}}`,
  },
  { bad: service('deploy: {replicas: 252}'), marks: 'services', fine: service('deploy: {replicas: 251}') },
];
