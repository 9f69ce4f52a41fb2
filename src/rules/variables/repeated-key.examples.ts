import type { Example } from '../check/testing/example';
import { service } from '../check/testing/example';

export const examples: readonly Example[] = [
  { bad: service('environment: [MODE=a, MODE=b]'), marks: 'MODE', fine: service('environment: [MODE=a, MOOD=b]') },
  { bad: service('labels: [team=a, team=b]'), marks: 'team', fine: service('labels: [team=a, Team=b]') },
  {
    base: service('deploy: {labels: [team=a]}'),
    bad: 'services:\n  web: {deploy: {labels: [team=b, team=c]}}\n',
    marks: 'team',
    fine: 'services:\n  web: {deploy: {labels: [team=b]}}\n',
  },
];
