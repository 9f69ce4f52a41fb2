import { english } from '../../formats/message';
import { byID } from '../../observation/observation';
import type { Example } from '../check/testing/example';
import { service } from '../check/testing/example';
import { stackWith, web } from '../names/testing/stacks';
import { inFiles } from '../testing/finders';
import { table } from '../testing/table';
import { explainOverlap, subnetOverlap } from './subnet-overlap';
import { buildSwarm, swarmWith } from './testing/swarm';

export const examples: readonly Example[] = [
  {
    bad: `${service('networks: [a, b]')}networks:
  a: {ipam: {config: [{subnet: 10.9.0.0/16}]}}
  b: {ipam: {config: [{subnet: 10.9.8.0/24}]}}`,
    marks: '10.9.8.0/24',
    fine: `${service('networks: [a, b]')}networks:
  a: {ipam: {config: [{subnet: 10.9.0.0/24}]}}
  b: {ipam: {config: [{subnet: 10.9.1.0/24}]}}`,
  },
  {
    bad: `${service('networks: [a]')}networks: {a: {ipam: {config: [{subnet: 10.0.3.0/24}]}}}`,
    marks: '10.0.3.0/24',
    fine: `${service('networks: [a]')}networks: {a: {ipam: {config: [{subnet: 10.0.4.0/24}]}}}`,
    // The stack has no known name, so `shop_a` may be its own network.
    cluster: 'networks: [{name: other, subnet: 10.0.3.0/24}, {name: shop_a, subnet: 10.0.4.0/24}]',
  },
];

const onSubnet = (subnet: string) => ({ ipam: { config: [{ subnet }] } });
const back = (subnet: string) => web({ image: 'nginx', networks: ['back'] }, { networks: { back: onSubnet(subnet) } });
const running = (name: string, more: object = {}) => ({
  cluster: { networks: [{ name, subnet: '10.9.0.0/16', ...more }] },
});
const local = (Driver: string) => ({
  cluster: {
    networks: [{ Id: 'a', Name: 'office', Scope: 'local', Driver, IPAM: { Config: [{ Subnet: '172.30.0.0/16' }] } }],
  },
});

/** Explains why a node rejects a task on 10.0.1.0/24, if the manager has a local network with this subnet. */
function explainRejection(subnet: string): string[] {
  const { networks: localNetworks } = buildSwarm({ ...swarmWith({}), networks: { legacy: { subnet } } });
  const swarm = { ...buildSwarm(swarmWith({})), localNetworks };
  return [english(explainOverlap(byID(swarm.tasks, 'db1')!, 'two', swarm).fix)];
}

export const tables = [
  table(
    explainRejection,
    ['a rejected task’s network overlaps a local one of the manager', '10.0.0.0/16', 'local network legacy'],
    ['the manager has no such network', '10.7.0.0/24', 'A local network on two'],
  ),
  table(
    inFiles(subnetOverlap),
    [
      'two networks of a stack overlap',
      web(
        { image: 'nginx', networks: ['back', 'front'] },
        { networks: { back: onSubnet('10.9.0.0/16'), front: onSubnet('10.9.8.0/24') } },
      ),
      'failure at 10.9.8.0/24',
    ],
    ['they lie side by side', stackWith({}, { networks: { back: onSubnet('10.9.0.0/21') } })],
    ['no service joins one of them', web({ networks: ['back'] })],
    ['one has the usual subnet of ingress, which the swarm may not use', back('10.0.0.0/24'), /^warning.*"ingress"/],
  ),
  table(
    inFiles(subnetOverlap),
    ['a subnet overlaps a running network', { ...back('10.9.8.0/24'), ...running('other') }, /^failure.*"other"/],
    ['that network is its own earlier deployment', running('shop_back')],
    ['that network has the same key in another stack', running('blog_back'), /^failure.*"blog_back"/],
    [
      'the stack joins that network as an external one',
      web({ networks: ['back', 'other'] }, { networks: { other: { external: true } } }),
      /^failure.*"other"/,
    ],
    ['that network is local to a node', running('other', { scope: 'local' }), /^warning.*bridge "other"/],
  ),
  table(
    inFiles(subnetOverlap),
    ['a subnet overlaps the usual one of docker0', back('172.17.1.0/24'), /^warning.*"docker0"/],
    ['it lies outside', back('172.30.1.0/24')],
    ['the node’s known bridge has another subnet', local('bridge')],
    ['it overlaps that bridge', { ...back('172.30.1.0/24'), ...local('bridge') }, '"office"'],
    ['it overlaps a node’s macvlan network', { ...back('172.30.1.0/24'), ...local('macvlan') }, '"office"'],
  ),
];
