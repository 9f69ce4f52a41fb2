import type { Example } from '../check/testing/example';
import { service } from '../check/testing/example';

export const examples: readonly Example[] = [
  { bad: service('user: "${A:-${B:-c}}"'), marks: '${A:-${B:-c}}', fine: service('user: "${A:-c}${B:-d}"') },
];
