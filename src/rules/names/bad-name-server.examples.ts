import type { Example } from '../check/testing/example';
import { service } from '../check/testing/example';

export const examples: readonly Example[] = [
  {
    bad: service('dns: dns.example.com'),
    marks: 'dns.example.com',
    fine: service('dns: [192.0.2.1, "2001:db8::1"]'),
  },
];
