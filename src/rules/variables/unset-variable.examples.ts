import type { Example } from '../check/testing/example';
import { service } from '../check/testing/example';

export const examples: readonly Example[] = [
  { bad: service('user: "$NOBODY"'), marks: '"$NOBODY"', fine: service(`user: "\${NOBODY:-0}$SET"`) },
];
