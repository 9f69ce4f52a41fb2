import type { Example } from '../check/testing/example';
import { service } from '../check/testing/example';

export const examples: readonly Example[] = [
  {
    bad: service('deploy: {placement: {constraints: [node.role == master]}}'),
    marks: 'node.role == master',
    fine: service('deploy: {placement: {constraints: [node.role == Manager]}}'),
  },
  {
    bad: service('deploy: {placement: {constraints: [node.hostname == a, node.hostname == b]}}'),
    marks: 'node.hostname == b',
    fine: service('deploy: {placement: {constraints: [node.hostname != a, node.hostname != b]}}'),
  },
  {
    bad: service('deploy: {placement: {constraints: [label.zone == a]}}'),
    marks: 'label.zone == a',
    fine: service('deploy: {placement: {constraints: [node.labels.zone == a, engine.labels.zone == a]}}'),
  },
  {
    bad: service('deploy: {placement: {constraints: [node.platform.arch == amd64]}}'),
    marks: 'node.platform.arch == amd64',
    fine: service('deploy: {placement: {constraints: [node.platform.arch == x86_64]}}'),
  },
];
