import type { Example } from '../check/testing/example';
import { services } from '../check/testing/example';
import { inFiles } from '../testing/finders';
import { table } from '../testing/table';
import { engineSideName } from './engine-side-name';
import { stackWith, web } from './testing/stacks';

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

const sendingTo = (address: string) => ({ logging: { driver: 'fluentd', options: { 'fluentd-address': address } } });

export const tables = [
  table(
    inFiles(engineSideName),
    [
      'the log driver sends to a service’s name',
      stackWith({ web: { image: 'shop', ...sendingTo('tcp://logs:24224') }, logs: { image: 'fluentd' } }),
      'harm at logs',
    ],
    ['it sends to a host outside the swarm', web(sendingTo('tcp://logs.example.com:24224'))],
    ['the application itself sends there', web({ logging: undefined, environment: { LOG_URL: 'tcp://logs:24224' } })],
  ),
];
