import type { Example } from '../check/testing/example';
import { services } from '../check/testing/example';

export const examples: readonly Example[] = [
  { bad: services('web: {image: Nginx}'), marks: 'Nginx', fine: services('web: {image: "Reg.io/x:V1"}') },
];
