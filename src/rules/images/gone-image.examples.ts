import type { Example } from '../check/testing/example';
import { services } from '../check/testing/example';
import { inFiles } from '../testing/finders';
import { table } from '../testing/table';
import { goneImage } from './gone-image';

export const examples: readonly Example[] = [
  {
    bad: services('web: {image: "bitnami/redis:7.4"}'),
    marks: 'bitnami/redis:7.4',
    fine: services('web: {image: "bitnami/redis:latest"}', 'old: {image: "bitnamilegacy/redis:7.4"}'),
  },
];

const named = (image: string) => ({ stack: { services: { cache: { image } } } });

export const tables = [
  table(
    inFiles(goneImage),
    [
      'a Bitnami image has a version tag',
      named('bitnami/redis:7.4'),
      /^harm at bitnami.*FIXED:.*bitnamilegacy\/redis:7\.4/s,
    ],
    ['the name has Docker Hub’s address', named('docker.io/bitnami/redis:7.4'), 'harm'],
    ['the tag is latest', named('bitnami/redis:latest')],
    ['the tag is an unset variable', named('bitnami/redis:$TAG')],
    ['the image is in another registry', named('registry.example.com/bitnami/redis:7.4')],
    ['the name is invalid, which is another cause', named('bitnami/Redis:7.4')],
  ),
];
