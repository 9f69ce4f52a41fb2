import type { Example } from '../check/testing/example';
import { service } from '../check/testing/example';
import { stackWith, web } from '../names/testing/stacks';
import { inFiles } from '../testing/finders';
import { table } from '../testing/table';
import { subnetTooSmall } from './subnet-too-small';

export const examples: readonly Example[] = [
  {
    // The subnet has five addresses besides the gateway: one for the service, one for the node, three for tasks.
    bad: `${service('networks: [a], deploy: {replicas: 4}')}networks: {a: {ipam: {config: [{subnet: 10.9.0.0/29}]}}}`,
    marks: '10.9.0.0/29',
    fine: `${service('networks: [a], deploy: {replicas: 3}')}networks: {a: {ipam: {config: [{subnet: 10.9.0.0/29}]}}}`,
  },
  { bad: service('deploy: {replicas: 252}'), marks: 'services', fine: service('deploy: {replicas: 251}') },
];

const back = (...subnets: string[]) => ({
  networks: { back: { ipam: { config: subnets.map((subnet) => ({ subnet })) } } },
});
const deploy = (settings: object) => web({ deploy: settings });
const global = { replicas: undefined, mode: 'global' };

export const tables = [
  table(
    inFiles(subnetTooSmall),
    [
      'a subnet has one address too few',
      web({ image: 'nginx', networks: ['back'], deploy: { replicas: 4 } }, back('10.9.0.0/29')),
      /^failure at 10\.9\.0\.0\/29.*has 5 addresses and needs 6/,
    ],
    ['it has just enough', deploy({ replicas: 3 })],
    ['the service has no virtual IP', deploy({ endpoint_mode: 'dnsrr' })],
    [
      'some of the tasks are on another network',
      stackWith({ web: { deploy: { replicas: 3 } }, job: { image: 'shop' } }),
    ],
    ['a second node needs an address too', { ...deploy({ replicas: 3 }), cluster: { nodes: 2 } }, '2 for nodes'],
    ['the network has a second subnet', stackWith({}, back('10.9.0.0/29', '10.9.1.0/29'))],
    ['its subnet is for IPv6', stackWith({}, back('fd00::/64'))],
    ['the service is global on three nodes', { ...deploy(global), cluster: { nodes: 3 } }, '3 for tasks'],
    [
      'it is global only on their manager',
      { ...deploy({ ...global, placement: { constraints: ['node.role == manager'] } }), cluster: { nodes: 3 } },
    ],
    [
      'the network has the usual subnet, which is too small too',
      web({ deploy: { replicas: 252 } }, { networks: { back: { ipam: undefined } } }),
      'failure at back',
    ],
    ['that is the default network', web({ networks: undefined, deploy: { replicas: 252 } }), 'failure at services'],
    ['a variable may name a larger network', web({ networks: ['$NETWORK'], deploy: { replicas: 252 } })],
  ),
];
