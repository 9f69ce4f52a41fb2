import type { Example } from '../check/testing/example';
import { services } from '../check/testing/example';

export const examples: readonly Example[] = [
  {
    bad: services('web: {image: "bitnami/redis:7.4"}'),
    marks: 'bitnami/redis:7.4',
    fine: services('web: {image: "bitnami/redis:latest"}', 'old: {image: "bitnamilegacy/redis:7.4"}'),
  },
];
