import type { Example } from '../check/testing/example';
import { service } from '../check/testing/example';

export const examples: readonly Example[] = [
  {
    bad: service('ports: ["80:80"], deploy: {endpoint_mode: dnsrr}'),
    marks: 'dnsrr',
    fine: service('ports: [{target: 80, published: 80, mode: host}], deploy: {endpoint_mode: dnsrr}'),
  },
];
