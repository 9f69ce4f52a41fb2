import type { Example } from '../check/testing/example';
import { services } from '../check/testing/example';

export const examples: readonly Example[] = [
  {
    bad: services(
      'web: {image: x, logging: {driver: fluentd, options: {fluentd-address: "logs:24224"}}}',
      'logs: {image: x}',
    ),
    marks: 'logs',
    fine: services(
      'web: {image: x, logging: {driver: fluentd, options: {fluentd-address: "localhost:24224", tag: logs}}}',
      'logs: {image: x}',
    ),
  },
];
