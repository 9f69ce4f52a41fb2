import type { Example } from '../check/testing/example';
import { service } from '../check/testing/example';
import { inProject, web } from '../syntax/testing/project';
import { table } from '../testing/table';
import { unreadableEnv } from './unreadable-env';

export const examples: readonly Example[] = [
  {
    dotEnv: 'A=1\nB="2',
    bad: service('user: "$NOBODY"'),
    marks: '"$NOBODY"',
    fine: service('user: "$SET"'),
  },
];

export const tables = [
  table(
    inProject(unreadableEnv),
    [
      'a stack has an unset variable, and .env has an open quote',
      {
        ...web({ image: 'nginx', user: '$OWNER' }),
        dotEnv: { variables: {}, refusal: { line: 2, why: 'open quote' } },
      },
      /^warning at \$OWNER: .* line 2/,
    ],
    ['the file is valid', { dotEnv: { refusal: undefined } }],
    ['the shell sets the variable', { env: { OWNER: 'me' } }],
  ),
];
