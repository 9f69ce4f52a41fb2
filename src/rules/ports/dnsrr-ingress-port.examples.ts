import type { Example } from '../check/testing/example';
import { service } from '../check/testing/example';
import { inFiles } from '../testing/finders';
import { table } from '../testing/table';
import { dnsrrIngressPort } from './dnsrr-ingress-port';

export const examples: readonly Example[] = [
  {
    bad: service('ports: ["80:80"], deploy: {endpoint_mode: dnsrr}'),
    marks: 'dnsrr',
    fine: service('ports: [{target: 80, published: 80, mode: host}], deploy: {endpoint_mode: dnsrr}'),
  },
];

const web = (more: object) => ({ stack: { services: { web: more } } });
const hostPort = { target: 80, published: 80, mode: 'host' };

export const tables = [
  table(
    inFiles(dnsrrIngressPort),
    [
      'a service with dnsrr publishes a port on the routing mesh',
      web({ image: 'nginx', ports: ['80:80'], deploy: { endpoint_mode: 'dnsrr' } }),
      'failure at dnsrr',
    ],
    ['the service has a virtual IP', web({ deploy: { endpoint_mode: 'vip' } })],
    ['it publishes no port', web({ ports: undefined })],
    ['each port is in host mode', web({ ports: [hostPort] })],
    ['only one of two ports is in host mode', web({ ports: [hostPort, '81:81'] }), 'failure at dnsrr'],
  ),
];
