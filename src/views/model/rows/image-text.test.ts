import { expect, it } from 'vitest';
import { imageText } from './image-text';

it.each([
  ['nginx:1.27', 10, 'nginx:1.27'],
  ['nginx:1.27', 9, 'tag 1.27'],
  ['consul:latest', 9, 'consul'],
  ['progrium/consul', 5, undefined],
  ['nginx:1.27', 7, undefined],
  ['registry:5000/team/api', 20, 'api:latest'],
  ['team/api:v2@sha256:abc', 20, 'api:v2'],
  ['team/api@sha256:abc', 20, undefined],
  ['', 20, undefined],
])('a row shows the image %j in %i characters as %s', (image, room, text) => {
  expect(imageText(image, room)).toBe(text);
});
