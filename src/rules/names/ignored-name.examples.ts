import type { Example } from '../check/testing/example';
import { services } from '../check/testing/example';

export const examples: readonly Example[] = [
  {
    bad: services('web: {image: x, environment: {DB_HOST: my-db}}', 'db: {image: x, container_name: my-db}'),
    marks: 'my-db',
    fine: services('web: {image: x, environment: {DB_HOST: my-db}}', 'db: {image: x, hostname: my-db}'),
  },
  {
    bad: services('web: {image: x, links: ["db:mysql"], environment: {DB_HOST: mysql}}', 'db: {image: x}'),
    marks: 'mysql',
    fine: services('web: {image: x, links: ["db"], environment: {DB_HOST: db}}', 'db: {image: x}'),
  },
];
