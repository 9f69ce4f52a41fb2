import type { Example } from '../check/testing/example';
import { services } from '../check/testing/example';

export const examples: readonly Example[] = [
  {
    bad: `${services('db: {image: x, networks: [shared]}')}networks: {shared: {external: true}}`,
    marks: 'db',
    fine: `${services('db: {image: x, networks: [default, own]}')}networks: {own: {}}`,
    cluster: `services:
  - {name: shop_db, stack: shop, networks: [shared]}
  - {name: shop_web, stack: shop, networks: [shared]}
networks: [shared]`,
  },
];
