import type { Example } from '../check/testing/example';
import { services } from '../check/testing/example';

export const examples: readonly Example[] = [
  {
    bad: services('web: {image: x, environment: {REDIS_URL: "redis://localhost:6379"}}', 'cache: {image: "redis:7"}'),
    marks: 'localhost',
    fine: services('web: {image: x, environment: {URL: "http://localhost:3000"}}', 'cache: {image: "redis:7"}'),
  },
  {
    bad: services('web: {image: x, environment: [DB_HOST=localhost]}', 'pg: {image: "postgres:16"}'),
    marks: 'localhost',
    fine: services(
      'web: {image: x, environment: [LISTEN_HOST=localhost], healthcheck: {test: pg_isready -h localhost}}',
      'pg: {image: "postgres:16"}',
    ),
  },
];
