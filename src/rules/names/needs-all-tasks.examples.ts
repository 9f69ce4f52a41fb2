import type { Example } from '../check/testing/example';
import { services } from '../check/testing/example';

export const examples: readonly Example[] = [
  {
    bad: services(
      'web: {image: x, environment: {SCRAPE_TARGETS: "node:9100"}}',
      'node: {image: x, deploy: {mode: global}}',
    ),
    marks: 'node',
    fine: services('web: {image: x, environment: {SCRAPE_TARGETS: "node:9100"}}', 'node: {image: x}'),
  },
  {
    bad: services('es: {image: x, environment: [discovery.seed_hosts=es], deploy: {replicas: 3}}'),
    marks: 'es',
    fine: services('es: {image: x, environment: [discovery.seed_hosts=tasks.es], deploy: {replicas: 3}}'),
  },
  {
    bad: services('consul: {image: x, command: agent -retry-join consul, deploy: {mode: global}}'),
    marks: 'consul',
    fine: services(
      'consul: {image: x, command: agent -retry-join consul, deploy: {mode: global, endpoint_mode: dnsrr}}',
    ),
  },
];
