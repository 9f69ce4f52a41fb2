import type { Example } from '../check/testing/example';
import { service, services } from '../check/testing/example';

export const examples: readonly Example[] = [
  {
    base: service('read_only: true'),
    bad: services('web: {read_only: false}'),
    marks: 'read_only',
    fine: services('web: {user: me}'),
  },
];
