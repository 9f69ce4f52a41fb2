import type { Example } from '../check/testing/example';
import { service } from '../check/testing/example';

export const examples: readonly Example[] = [
  {
    bad: `${service('secrets: [key], environment: {PASSWORD: /run/secrets/key}')}secrets: {key: {external: true}}`,
    marks: '/run/secrets/key',
    fine: `${service('secrets: [key], environment: {PASSWORD_FILE: /run/secrets/key}')}secrets: {key: {external: true}}`,
  },
];
