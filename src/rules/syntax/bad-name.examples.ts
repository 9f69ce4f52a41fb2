import type { Example } from '../check/testing/example';
import { services } from '../check/testing/example';

export const examples: readonly Example[] = [
  { bad: services('my.web: {image: nginx}'), marks: 'my.web', fine: services('my-web: {image: nginx}') },
  { bad: services(`${'a'.repeat(62)}: {image: nginx}`), marks: 'a'.repeat(62), fine: services('a: {image: nginx}') },
];
