import type { Example } from '../check/testing/example';
import { service } from '../check/testing/example';

export const examples: readonly Example[] = [
  {
    dotEnv: 'A=1\nB="2',
    bad: service('user: "$NOBODY"'),
    marks: '"$NOBODY"',
    fine: service('user: "$SET"'),
  },
];
