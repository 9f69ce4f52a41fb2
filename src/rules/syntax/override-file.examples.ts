import type { Example } from '../check/testing/example';
import { service, services } from '../check/testing/example';

export const examples: readonly Example[] = [
  { base: service(''), bad: services('web: {user: me}'), marks: 'services', fine: service('user: me') },
];
