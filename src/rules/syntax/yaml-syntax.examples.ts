import type { Example } from '../check/testing/example';

export const examples: readonly Example[] = [
  { bad: 'services:\n  a:\n\timage: x\n', marks: '\timage: x', fine: 'services:\n  a:\n    image: x\n', repairs: true },
  { bad: 'services: {a: {image: x, image: y}}', marks: 'image', fine: 'services: {a: {image: x}}' },
];
