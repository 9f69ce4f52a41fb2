import type { Example } from '../check/testing/example';
import { services } from '../check/testing/example';
import { onError } from '../networks/testing/finders';
import { swarmWith } from '../networks/testing/swarm';
import { inFiles } from '../testing/finders';
import { table } from '../testing/table';
import { ownLocalhost } from './own-localhost';
import { db, fromEnvFile, stackWith, variables, web } from './testing/stacks';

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

const endpoint = (host: string) => `tcp://${host}:2375`;
const proxy = (settings: object, more: object = {}) => stackWith({ proxy: settings }, more);
const lookingAt = (host: string) => ({ command: [`--providers.swarm.endpoint=${endpoint(host)}`] });
const postgres = { container: { Image: 'postgres:17' } };

export const tables = [
  table(
    inFiles(ownLocalhost),
    [
      'Traefik looks for Docker in its own container',
      proxy({ image: 'traefik:v3.6', ...lookingAt('127.0.0.1') }),
      'harm at 127.0.0.1',
    ],
    ['it looks at another host', proxy(lookingAt('10.0.0.5'))],
    ['it is on the host’s network', proxy({ networks: ['host'] }, { networks: { host: { external: true } } })],
    ['a script may start a socket proxy beside it', proxy({ entrypoint: '/start.sh' })],
    [
      'it belongs to another stack',
      {
        ...proxy(lookingAt('socket')),
        beside: [{ services: { edge: { image: 'traefik:v3.6', ...lookingAt('localhost') } } }],
      },
    ],
    [
      'an unread file may replace its flags',
      proxy({ configs: [{ source: 'main', target: '/traefik.yml' }] }, { configs: { main: { external: true } } }),
    ],
    [
      'a variable has the endpoint',
      proxy({ command: undefined, environment: { TRAEFIK_PROVIDERS_DOCKER_ENDPOINT: endpoint('localhost') } }),
      'harm at localhost',
    ],
    [
      'another setting has localhost too',
      proxy({ environment: { AUTH_URL: 'http://localhost:4181' } }),
      'harm at 127.0.0.1',
    ],
    [
      'its file has the endpoint',
      {
        ...proxy(
          { command: undefined, configs: [{ source: 'main', target: '/traefik.yml' }] },
          { configs: { main: { file: 'main.yml' } } },
        ),
        files: { 'main.yml': `providers: {swarm: {endpoint: "${endpoint('127.0.0.1')}"}}` },
      },
      'harm at proxy',
    ],
  ),
  table(
    inFiles(ownLocalhost),
    [
      'a service looks for the stack’s database at localhost',
      stackWith({ web: { image: 'shop', environment: { DB_HOST: 'localhost' } }, db: { image: 'postgres:17' } }),
      /^warning at localhost.*DB_HOST: db/s,
    ],
    ['the port is the database’s', variables({ DB_HOST: undefined, STORE: 'localhost:5432' }), 'warning at localhost'],
    ['the port is another one', variables({ DB_HOST: 'localhost:3306' })],
    [
      'the port is that of a web server, which many applications have',
      stackWith({ web: { environment: { DB_HOST: 'localhost:80' } }, db: { image: 'nginx' } }),
    ],
    [
      'a flag has the address',
      web({ environment: undefined, command: 'serve --store localhost:5432' }),
      'warning at localhost',
    ],
    [
      'only its health check has the address',
      web({ environment: undefined, healthcheck: { test: 'nc -z localhost:5432' } }),
    ],
    ['the database gets the same env file', fromEnvFile('DB_HOST=localhost', { db: { env_file: 'app.env' } })],
    ['the service is the only database', stackWith({ web: { image: 'postgres:17' }, db: undefined })],
    ['the service is a database itself', web({ image: 'postgres:17' })],
    ['the stack has two databases', stackWith({ more: { image: 'mysql:8' } })],
    ['the database is on another network', db({ networks: ['back'] }, { networks: { back: {} } })],
  ),
  table(
    onError(ownLocalhost),
    [
      'localhost refuses a port that one near service has',
      swarmWith({ services: { db: postgres }, error: { answer: 'refused', host: 'localhost', port: 5432 } }),
      /^confirmed.*Use the name db/s,
    ],
    ['the error names another host', { error: { host: 'db' } }],
    ['no service has the port', { error: { port: 6379 } }, /^likely/],
    ['two services have it', { services: { more: postgres } }, /^likely/],
    ['the service is on another network', { services: { db: { networks: { front: [] } } } }, /^likely/],
    ['the client itself has the port', { services: { app: postgres, db: { container: undefined } } }, /^likely/],
    ['the error names no host', { error: { host: undefined } }, /^unlikely/],
    [
      'only a setting names localhost',
      { services: { app: { container: { Env: ['DB_HOST=localhost'] } } }, error: { host: undefined } },
      /^likely/,
    ],
  ),
];
