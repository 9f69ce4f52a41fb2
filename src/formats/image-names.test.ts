import { expect, it } from 'vitest';
import { suggestImage } from './image-names';

it.each([
  ['ngnix:1.27', 'nginx:1.27'],
  ['postgress', 'postgres'],
  ['redsi:7', 'redis:7'],
  ['grafna/grafana:latest', 'grafana/grafana:latest'],
  ['nginx:1.27-alpin', 'nginx:1.27-alpine'],
  ['host:5000/app:lastest', 'host:5000/app:latest'],
  ['acme/shpo:2', 'acme/shop:2'],
])('treats the image %s as a typo of %s', (image, meant) => {
  expect(suggestImage(image, ['acme/shop:2'])).toBe(meant);
});

it.each(['jruby', 'nginx:1.27', 'acme/shop:3', 'acme/ngnix', 'node1', 'code', 'api', 'host:5000/ngnix'])(
  'suggests no correction for the image %s',
  (image) => {
    expect(suggestImage(image, ['acme/shop:2'])).toBeUndefined();
  },
);
