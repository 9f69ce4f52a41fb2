import type { Example } from '../check/testing/example';
import { service } from '../check/testing/example';

export const examples: readonly Example[] = [
  {
    bad: service('deploy: {placement: {constraints: [node.role=manager]}}'),
    marks: 'node.role=manager',
    fine: service('deploy: {placement: {constraints: [node.role==manager]}}'),
  },
  {
    bad: service('deploy: {placement: {constraints: [$SET]}}'),
    marks: '$SET',
    fine: service('deploy: {placement: {constraints: [$NOBODY]}}'),
  },
];
