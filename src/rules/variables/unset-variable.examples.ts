// biome-ignore-all lint/suspicious/noTemplateCurlyInString: stack files have variables of their own

import type { Example } from '../check/testing/example';
import { service } from '../check/testing/example';
import { inProject, web } from '../syntax/testing/project';
import { table } from '../testing/table';
import { unsetVariable } from './unset-variable';

export const examples: readonly Example[] = [
  { bad: service('user: "$NOBODY"'), marks: '"$NOBODY"', fine: service(`user: "\${NOBODY:-0}$SET"`) },
];

const inDotEnv = { dotEnv: { variables: { OWNER: 'me' } } };

export const tables = [
  table(
    inProject(unsetVariable),
    ['a variable has no value', web({ image: 'nginx', user: '$OWNER' }), /^note at \$OWNER: "OWNER" has no default/],
    ['the shell sets it', { env: { OWNER: 'me' } }],
    ['it has a default', web({ user: '${OWNER:-me}' })],
    ['it is used twice', web({ hostname: '$OWNER' }), 'note at $OWNER'],
    ['it is required', web({ user: '${OWNER:?say who}' }), 'refuses the file unless'],
    ['only .env sets it', inDotEnv, /^doubt .* Only .env sets OWNER/],
    ['the deploy command loads .env', { ...inDotEnv, loadsDotEnv: true }],
    ['it is meant for the container', web({ user: undefined, command: 'sh -c "echo $A"', environment: { A: 'b' } })],
    ['it is a part of a password hash', web({ user: undefined, labels: ['users=admin:$apr1$salt$hash'] })],
    ['it is another tool’s placeholder', web({ user: 'u{{ owner }}' }), 'another tool fills in'],
  ),
  table(
    inProject(unsetVariable),
    [
      'a report sums up two variables',
      { ...web({ image: 'nginx', user: '$OWNER', hostname: '$HOST' }), isGrouped: true },
      'they are empty: OWNER, HOST.\n',
    ],
    ['one is required', web({ hostname: '${HOST:?}' }), 'unless you set HOST.'],
    ['only .env sets them', { dotEnv: { variables: { OWNER: 'me', HOST: 'a' } } }, 'Only .env sets OWNER, HOST.'],
    ['they are placeholders', web({ user: 'u{{ owner }}', hostname: 'h{{ host }}' }), 'another tool fills in'],
  ),
];
