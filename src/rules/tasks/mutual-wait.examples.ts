import type { Example } from '../check/testing/example';
import { service, services } from '../check/testing/example';

export const examples: readonly Example[] = [
  {
    bad: services(
      'a: {image: x, command: ["./wait-for-it.sh", "b:80", "--", "serve"]}',
      'b: {image: x, command: sh -c "until nc -z a 80; do sleep 1; done; serve"}',
    ),
    marks: 'b',
    fine: services(
      'a: {image: x, command: ["./wait-for-it.sh", "b:80", "--", "serve"]}',
      'b: {image: x, command: serve a:80}',
    ),
  },
  {
    bad: services(
      'a: {image: x, healthcheck: {test: curl -f http://b/}}',
      'b: {image: x, healthcheck: {test: curl -f http://a/}}',
    ),
    marks: 'b',
    fine: services(
      'a: {image: x, healthcheck: {test: curl -f http://b/}}',
      'b: {image: x, healthcheck: {test: curl -f http://localhost/}}',
    ),
  },
  {
    bad: services('postgres: {image: x, healthcheck: {test: pg_isready -h postgres -U postgres}}'),
    marks: 'postgres',
    fine: services('postgres: {image: x, healthcheck: {test: pg_isready -U postgres -d postgres}}'),
  },
  {
    bad: service('healthcheck: {test: [CMD, curl, "http://web:80/"]}'),
    marks: 'web',
    fine: service('hostname: web, healthcheck: {test: [CMD, curl, "http://web:80/"]}'),
  },
];
