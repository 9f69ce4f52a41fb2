import type { Example } from '../check/testing/example';
import { service } from '../check/testing/example';

export const examples: readonly Example[] = [
  { bad: service('enviroment: [A=1]'), marks: 'enviroment', fine: service('environment: [A=1]') },
];
