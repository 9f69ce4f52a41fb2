import type { Example } from '../check/testing/example';
import { service } from '../check/testing/example';

export const examples: readonly Example[] = [
  {
    bad: service('command: "sh -c \'echo $GREETING\'", environment: {GREETING: hello}'),
    marks: '$GREETING',
    fine: service('command: "sh -c \'echo $$GREETING $SET\'", environment: {GREETING: hello, SET: x}'),
  },
];
