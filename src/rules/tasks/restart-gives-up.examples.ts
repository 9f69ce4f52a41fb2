import type { Example } from '../check/testing/example';
import { service } from '../check/testing/example';
import { inFiles } from '../testing/finders';
import { table } from '../testing/table';
import { restartGivesUp } from './restart-gives-up';

export const examples: readonly Example[] = [
  {
    bad: service('deploy: {restart_policy: {condition: on-failure}}'),
    marks: 'on-failure',
    fine: service('deploy: {restart_policy: {condition: any}}'),
  },
  {
    bad: service('deploy: {restart_policy: {max_attempts: 3}}'),
    marks: '3',
    fine: service('deploy: {mode: replicated-job, restart_policy: {max_attempts: 3}}'),
  },
  {
    bad: service('command: run, ports: [80], deploy: {restart_policy: {condition: none}}'),
    marks: 'none',
    fine: service('command: run, deploy: {restart_policy: {condition: none}}'),
  },
];

const db = (more: object) => ({ stack: { services: { db: more } } });
const policy = (restart_policy: object | undefined) => db({ deploy: { restart_policy } });

export const tables = [
  table(
    inFiles(restartGivesUp),
    [
      'a server restarts only after a failure',
      db({ image: 'postgres:17', deploy: { restart_policy: { condition: 'on-failure' } } }),
      /^note at on-failure.*FIXED:.*condition: any/s,
    ],
    ['it never restarts', policy({ condition: 'none' }), 'note at none'],
    ['it always restarts', policy({ condition: 'any' })],
    ['it has a limit on attempts', policy({ condition: 'any', max_attempts: 3 }), 'note at 3'],
    ['it has no restart policy', policy(undefined)],
    ['it is a job', db({ deploy: { mode: 'replicated-job' } })],
    ['it has no replicas', db({ deploy: { replicas: 0 } })],
    ['it has its own entrypoint', db({ entrypoint: '/backup.sh' })],
    ['its command is another program', db({ command: 'pg_dump shop' })],
    ['its command is the server', db({ command: 'postgres -c fsync=on' }), 'note'],
    ['the image is unknown', db({ image: 'acme/app' })],
    ['an unknown image publishes a port', db({ image: 'acme/app', ports: ['80:80'] }), 'note'],
    [
      'an unknown image has a route',
      db({ image: 'acme/app', deploy: { labels: { 'traefik.http.routers.app.rule': 'Host(`a.example`)' } } }),
      'note',
    ],
  ),
];
