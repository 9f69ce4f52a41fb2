import type { Example } from '../check/testing/example';
import { services } from '../check/testing/example';

export const examples: readonly Example[] = [
  {
    bad: services('order_api: {image: x}', 'web: {image: x, environment: {API: "http://order_api:80"}}'),
    marks: 'order_api',
    fine: services('order_api: {image: x}', 'web: {image: x, environment: {API: "http://order:80"}}'),
  },
];
