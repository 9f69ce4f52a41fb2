import type { Example } from '../check/testing/example';
import { service } from '../check/testing/example';
import { inFiles } from '../testing/finders';
import { table } from '../testing/table';
import { badHealthCheck } from './bad-health-check';
import { without } from './testing/running-service';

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

const check = (healthcheck: object) => ({ stack: { services: { db: { image: 'postgres:17', healthcheck } } } });
const testing = (...test: string[]) => check({ test });

export const tables = [
  table(
    inFiles(badHealthCheck),
    ['the list starts with the program', testing('pg_isready', '-q'), /^failure at pg_isready.*FIXED:.*CMD(?!-)/s],
    ['the list has one whole command', testing('pg_isready -q'), /^failure.*FIXED:.*CMD-SHELL/s],
    ['the list starts with CMD', testing('CMD', 'pg_isready', '-q')],
    ['the list starts with NONE', testing('NONE')],
    ['the list is empty', testing()],
    ['the first word is an unset variable', testing('$KIND', 'pg_isready')],
    ['the test is a string', check({ test: 'pg_isready -q' })],
    ['the check is disabled', check({ disable: true })],
  ),
  table(
    inFiles(badHealthCheck),
    [
      'CMD has a whole command as one word',
      testing('CMD', 'pg_isready -q'),
      /^failure at pg_isready -q.*FIXED:.*CMD-SHELL/s,
    ],
    ['the word is only a program', testing('CMD', 'pg_isready')],
    [
      'an operator is an argument',
      testing('CMD', 'pg_isready', '||', 'false'),
      /^warning.*FIXED:.*test: pg_isready \|\| false/s,
    ],
    ['an argument has an operator in it', testing('CMD', 'pg_isready', '-q || exit 1'), /^warning(?!.*FIXED)/s],
    ['a shell gets that argument', testing('CMD', 'sh', '-c', 'pg_isready || exit 1')],
  ),
  table(
    inFiles(badHealthCheck),
    ['CMD-SHELL has several items', testing('CMD-SHELL', 'pg_isready', '-q'), /^warning at -q.*FIXED:.*CMD(?!-)/s],
    ['it has one item', testing('CMD-SHELL', 'pg_isready -q')],
    [
      'an item is an operator, which CMD wouldn’t run',
      testing('CMD-SHELL', 'pg_isready', '||', 'false'),
      without('FIXED'),
    ],
  ),
];
