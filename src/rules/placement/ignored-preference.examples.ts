import type { Example } from '../check/testing/example';
import { service } from '../check/testing/example';

export const examples: readonly Example[] = [
  {
    bad: service('deploy: {placement: {preferences: [{spread: zone}]}}'),
    marks: 'zone',
    fine: service('deploy: {placement: {preferences: [{spread: node.labels.zone}]}}'),
  },
];
