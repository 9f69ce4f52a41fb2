import { table } from '../testing/table';
import { untriedHealthCheck } from './health-check';
import { onChange, withContainer } from './testing/service-change';

const reading = (Source: string, file = '/data/ready') =>
  withContainer({ Mounts: [{ Type: 'bind', Source, Target: '/data' }], Healthcheck: { Test: ['CMD', 'cat', file] } });

export const tables = [
  table(
    onChange(untriedHealthCheck),
    [
      'a health check reads another mounted folder',
      { from: reading('/srv/a'), to: reading('/srv/b') },
      /^doubt: .*mounted from \/srv\/b/,
    ],
    ['it passes with that folder on each node', { from: reading('/srv/b') }],
    ['it reads no mount', { to: reading('/srv/b', '/ready') }],
    ['the nodes are unknown', { from: reading('/srv/b'), isInvented: true }, 'doubt'],
  ),
];
