import type { Example } from '../check/testing/example';
import { services } from '../check/testing/example';

const withDatabase = (host: string, more = '') =>
  services(`a: {image: x, environment: {DB_HOST: ${host}}}`, `db: {image: mysql${more}}`);

const onSubnet = (subnet: string) =>
  `${withDatabase('192.168.1.20')}networks: {default: {ipam: {config: [{subnet: ${subnet}}]}}}\n`;

export const examples: readonly Example[] = [
  { bad: onSubnet('192.168.0.0/16'), marks: '192.168.1.20', fine: onSubnet('192.168.2.0/24') },
  { bad: withDatabase('10.0.1.20'), marks: '10.0.1.20', fine: withDatabase('10.0.1.0/24') },
  {
    cluster:
      '[{ID: a, Spec: {Role: manager, Availability: active}, Description: {Hostname: a}, Status: {State: ready, Addr: 192.168.9.1}}]',
    bad: onSubnet('192.168.9.0/24'),
    marks: '192.168.9.0/24',
    fine: onSubnet('192.168.2.0/24'),
  },
];
