import type { Example } from '../check/testing/example';
import { service } from '../check/testing/example';

export const examples: readonly Example[] = [
  {
    bad: service('healthcheck: {test: [curl, -f, "http://localhost/"]}'),
    marks: 'curl',
    fine: service('healthcheck: {test: [CMD, curl, -f, "http://localhost/"]}'),
  },
  {
    bad: 'services:\n  web:\n    image: nginx\n    healthcheck:\n      test:\n        - curl -f localhost\n',
    marks: 'curl -f localhost',
    fine: service('healthcheck: {test: curl -f localhost}'),
  },
  {
    bad: service('healthcheck: {test: [CMD, "curl -f localhost"]}'),
    marks: '"curl -f localhost"',
    fine: service('healthcheck: {test: [CMD-SHELL, "curl -f localhost"]}'),
  },
  {
    bad: service('healthcheck: {test: [CMD, curl, localhost, "||", exit, "1"]}'),
    marks: '"||"',
    fine: service('healthcheck: {test: [CMD, sh, -c, "curl localhost || exit 1"]}'),
  },
  {
    bad: service('healthcheck: {test: [CMD-SHELL, pg_isready, -U, me]}'),
    marks: '-U',
    fine: service('healthcheck: {test: [NONE]}'),
  },
];
