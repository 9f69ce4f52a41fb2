import type { Example } from '../check/testing/example';
import { service } from '../check/testing/example';

export const examples: readonly Example[] = [
  {
    bad: service('deploy: {update_config: {failure_action: restart}}'),
    marks: 'restart',
    fine: service('deploy: {update_config: {failure_action: rollback}}'),
  },
  {
    bad: `${service('secrets: [a, {source: b, target: a}]')}secrets: {a: {external: true}, b: {external: true}}`,
    marks: 'a',
    fine: `${service('secrets: [a, b]')}secrets: {a: {external: true}, b: {external: true}}`,
  },
  {
    bad: service('deploy: {mode: global, replicas: 2}'),
    marks: 'global',
    fine: service('deploy: {mode: replicated, replicas: 2}'),
  },
  {
    bad: service('environment: {WHAT: invalid memory value}, deploy: {resources: {limits: {memory: 1M}}}'),
    marks: '1M',
    fine: service('deploy: {resources: {limits: {memory: 4M}}}'),
  },
];
