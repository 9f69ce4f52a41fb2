import type { Example } from '../check/testing/example';
import { service } from '../check/testing/example';

export const examples: readonly Example[] = [
  { bad: `version: "2.1"\n${service('')}`, marks: '"2.1"', fine: `version: "3.1"\n${service('')}` },
  { bad: `version: "3.14"\n${service('')}`, marks: '"3.14"', fine: `version: "3"\n${service('')}` },
];
