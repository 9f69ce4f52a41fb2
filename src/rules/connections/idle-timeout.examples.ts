import type { Example } from '../check/testing/example';
import { services } from '../check/testing/example';
import { db, stackWith, variables, web } from '../names/testing/stacks';
import { onError } from '../networks/testing/finders';
import { secondsAgo, swarmWith } from '../networks/testing/swarm';
import { inFiles } from '../testing/finders';
import { table } from '../testing/table';
import { idleTimeout } from './idle-timeout';

const withDatabase = (host: string, more = '') =>
  services(`a: {image: x, environment: {DB_HOST: ${host}}}`, `db: {image: mysql${more}}`);

export const examples: readonly Example[] = [
  { bad: withDatabase('db'), marks: 'db', fine: withDatabase('tasks.db') },
  { bad: withDatabase('db'), marks: 'db', fine: withDatabase('db', ', deploy: {endpoint_mode: dnsrr}') },
];

const keepalive = { sysctls: { 'net.ipv4.tcp_keepalive_time': 600 } };

export const tables = [
  table(
    inFiles(idleTimeout),
    [
      'a service calls a database through its virtual IP',
      stackWith({ web: { image: 'shop', environment: { DB_HOST: 'db' } }, db: { image: 'postgres:17' } }),
      'note at db',
    ],
    ['the server is a web server', db({ image: 'nginx' })],
    ['the client keeps the connection alive', web(keepalive)],
    ['the server keeps it alive', db(keepalive)],
    ['the client calls the tasks', variables({ DB_HOST: 'tasks.db' })],
    [
      'it calls the task’s hostname',
      stackWith({ web: { environment: { DB_HOST: 'main' } }, db: { hostname: 'main' } }),
    ],
    ['the database has no virtual IP', db({ deploy: { endpoint_mode: 'dnsrr' } })],
    ['only a health check calls it', web({ environment: undefined, healthcheck: { test: 'nc -z db 5432' } })],
    ['only the database names itself', stackWith({ web: undefined, db: { environment: { PGHOST: 'db' } } })],
  ),
  table(
    onError(idleTimeout),
    [
      'an old task loses a connection to a virtual IP',
      swarmWith({ error: { answer: 'dropped', host: 'db', task: 'app1' } }),
      /^possible.*15 minutes/,
    ],
    ['it calls the tasks', { error: { host: 'tasks.db' } }],
    ['the host is outside the swarm', { error: { host: 'db.example.com' } }],
    ['the task is younger than 15 minutes', { tasks: { app1: { age: 899 } } }],
    ['it was that young at the time of the error', { error: { time: secondsAgo(3_000) } }],
    ['it became healthy only a minute ago', { tasks: { app1: { age: 60, created: 3_600 } } }],
    ['it ended a minute ago', { tasks: { app1: { state: 'failed', age: 60, created: 3_600 } } }, /^possible/],
  ),
];
