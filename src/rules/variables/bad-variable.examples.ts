import type { Example } from '../check/testing/example';
import { service } from '../check/testing/example';

export const examples: readonly Example[] = [
  { bad: service('command: "echo $(date)"'), marks: '"echo $(date)"', fine: service('command: "echo $$(date)"') },
];
