import type { Example } from '../check/testing/example';
import { service } from '../check/testing/example';
import { table } from '../testing/table';
import { refusedService } from './refused-service';
import { inProject, web } from './testing/project';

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

const deploy = (settings: object) => web({ deploy: { update_config: undefined, ...settings } });
const job = deploy({ mode: 'replicated-job', update_config: { failure_action: 'pause' } });
const declared = { secrets: { a: { external: true }, b: { external: true } } };

export const tables = [
  table(
    inProject(refusedService),
    [
      'an update has an unknown failure action',
      web({ image: 'nginx', deploy: { update_config: { failure_action: 'restart' } } }),
      'failure at restart: The engine refuses "web"',
    ],
    ['the action is rollback', deploy({ update_config: { failure_action: 'rollback' } })],
    ['the action is an unset variable', deploy({ update_config: { failure_action: '$ACTION' } })],
    ['only the image is an unset variable', web({ image: '$IMAGE' }), 'failure at restart'],
    ['another rule explains the service’s error', web({ networks: ['undeclared'] })],
    ['the error quotes a longer value of another setting', web({ user: 'unrecognized' }), 'failure at restart'],
    [
      'a global service has replicas',
      deploy({ mode: 'global', replicas: 2 }),
      'failure at global: docker stack deploy refuses',
    ],
    ['the error quotes no value', deploy({ restart_policy: { delay: '-5s' } }), 'failure at -5s'],
    ['a constraint is an unset variable', deploy({ placement: { constraints: ['$WHERE'] } })],
    ['two settings contradict each other', job, 'failure at web'],
    [
      'a value is the end of a word in the error',
      web({ ...job.stack.services.web, command: ['date'] }),
      'failure at web',
    ],
    ['a value is the start of such a word', web({ ...job.stack.services.web, command: ['conf'] }), 'failure at web'],
    [
      'a credential spec names a config',
      web({ deploy: undefined, credential_spec: { config: 'a' } }, { configs: declared.secrets }),
    ],
  ),
  table(
    inProject(refusedService),
    [
      'two secrets have one target',
      web({ image: 'nginx', secrets: ['a', { source: 'b', target: 'a' }] }, declared),
      /^failure at a: docker stack deploy refuses/,
    ],
    ['their targets differ', web({ secrets: ['a', 'b'] })],
  ),
];
