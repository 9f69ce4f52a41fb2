import type { Example } from '../check/testing/example';
import { service } from '../check/testing/example';

export const examples: readonly Example[] = [
  {
    bad: service('deploy: {restart_policy: {condition: on-failure}}'),
    marks: 'on-failure',
    fine: service('deploy: {restart_policy: {condition: any}}'),
  },
  {
    bad: service('deploy: {restart_policy: {max_attempts: 3}}'),
    marks: '3',
    fine: service('deploy: {mode: replicated-job, restart_policy: {max_attempts: 3}}'),
  },
  {
    bad: service('command: run, ports: [80], deploy: {restart_policy: {condition: none}}'),
    marks: 'none',
    fine: service('command: run, deploy: {restart_policy: {condition: none}}'),
  },
];
