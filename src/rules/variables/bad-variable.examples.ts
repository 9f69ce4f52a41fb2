import type { Example } from '../check/testing/example';
import { service } from '../check/testing/example';
import { inProject, web } from '../syntax/testing/project';
import { table } from '../testing/table';
import { badVariable } from './bad-variable';

export const examples: readonly Example[] = [
  { bad: service('command: "echo $(date)"'), marks: '"echo $(date)"', fine: service('command: "echo $$(date)"') },
];

export const tables = [
  table(
    inProject(badVariable),
    [
      'a command has a shell’s substitution',
      web({ image: 'nginx', command: 'echo $(date)' }),
      /^failure at .*"echo \$\(date\)".*FIXED:.*echo \$\$\(date\)/s,
    ],
    ['its dollar sign is doubled', web({ command: 'echo $$(date)' })],
    [
      'the value is a variable, which may be a password',
      web({ command: undefined, environment: { WORD: 'hunter$' } }),
      /^failure at hunter\$: (?!.*hunter)/,
    ],
    ['a brace isn’t closed, which no second sign mends', web({ command: 'echo ${' }), 'NO FIX'],
    ['the text has an escape', web({ command: 'echo $(date)\u0007' }), 'NO FIX'],
    [
      'a variable’s value has the wrong type',
      { ...web({ command: undefined, deploy: { replicas: '$COUNT' } }), env: { COUNT: 'many' } },
      'failure at $COUNT',
    ],
    [
      'a report keeps the two kinds apart',
      { ...web({ deploy: { replicas: '$COUNT' } }), env: { COUNT: 'many' }, isGrouped: true },
      ['at echo', 'at $COUNT'],
    ],
  ),
];
