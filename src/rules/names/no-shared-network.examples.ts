import { stackLabel } from '../../stack';
import type { Example } from '../check/testing/example';
import { services } from '../check/testing/example';
import { onError } from '../networks/testing/finders';
import { swarmWith } from '../networks/testing/swarm';
import { inFiles } from '../testing/finders';
import { table } from '../testing/table';
import { noSharedNetwork } from './no-shared-network';
import { db, externalDefault, fromEnvFile, stackWith, traefik, variables, web } from './testing/stacks';

const behindTraefik = (labels: string, more = '') =>
  services(
    'proxy: {image: "traefik:v3", command: --providers.swarm, deploy: {placement: {constraints: [node.role == manager]}}}',
    `web: {image: nginx, deploy: {labels: [${labels}]}${more}}`,
  );

export const examples: readonly Example[] = [
  {
    bad: `${services('a: {image: x, environment: {DB_HOST: db.inner}}', 'db: {image: x, networks: [b]}')}networks: {b: {name: inner}}`,
    marks: 'db.inner',
    fine: `${services('a: {image: x, environment: {DB_HOST: db.org}}', 'db: {image: x, networks: [b]}')}networks: {b: {name: inner}}`,
  },
  {
    bad: `${behindTraefik('traefik.frontend.rule=Path:/, traefik.port=80', ', networks: [own]')}networks: {own: {}}`,
    marks: 'networks',
    reveals: 'wrong-network',
    fine: `${behindTraefik('traefik.frontend.rule=Path:/, traefik.port=80', ', networks: [own, default]')}networks: {own: {}}`,
  },
  {
    bad: `${services('a: {image: x, networks: [n], environment: {DB: "Server=b;Database=shop"}}', 'b: {image: x}')}networks: {n: {}}`,
    marks: 'b',
    fine: `${services('a: {image: x, networks: [n], environment: {DB: "Server=c.org;Database=b"}}', 'b: {image: x}')}networks: {n: {}}`,
  },
  {
    // Another stack on the shared network may also have a service `b`, but `a` most likely means its own stack's `b`.
    bad: `${services('a: {image: x, networks: [n], environment: {DB_HOST: b}}', 'b: {image: x}')}networks: {n: {external: true}}`,
    marks: 'b',
    fine: `${services('a: {image: x, networks: [n], environment: {DB_HOST: c}}', 'b: {image: x}')}networks: {n: {external: true}}`,
  },
  ...[
    'environment: {DATABASE_URL: "postgres://me:secret@db/app"}',
    'environment: {NODES: "http://other.test:1,http://db:9200"}',
    'environment: {ZOO_SERVERS: "db:2888:3888"}',
    'environment: {MONGO: "mongodb://x.test:27017,db:27017/app"}',
    `environment: {EXTRA: "define('WP_DB_HOST', 'db');"}`,
    'command: member tasks.db',
    'command: [serve, --db-host, db]',
    'entrypoint: sh -c "wait-for-it db:5432 && serve"',
    'healthcheck: {test: nc -z db 5432}',
    'deploy: {labels: ["proxy.upstream=http://db:80"]}',
  ].map((more) => ({
    bad: `${services(`web: {image: x, networks: [a], ${more}}`, 'db: {image: x, networks: [b]}')}networks: {a: {}, b: {}}`,
    marks: more.includes('tasks.') ? 'tasks.db' : 'db',
    fine: `${services(`web: {image: x, networks: [b], ${more}}`, 'db: {image: x, networks: [b]}')}networks: {b: {}}`,
  })),
  {
    bad: `${services(
      'web: {image: x, networks: [a], environment: {DB_HOST: db}}',
      'db: {image: x, networks: [b]}',
    )}networks: {a: {}, b: {}}`,
    marks: 'db',
    fine: `${services(
      'web: {image: x, networks: [a, b], environment: {DB_HOST: db}}',
      'db: {image: x, networks: [b]}',
    )}networks: {a: {}, b: {}}`,
  },
  {
    bad: `${services(
      'web: {image: x, networks: [a], command: "serve --upstream http://api:80/v1"}',
      'api: {image: x}',
    )}networks: {a: {}}`,
    marks: 'api',
    fine: `${services(
      'web: {image: x, networks: [a], environment: {MYSQL_DATABASE: api, NO_PROXY: "api,db"}}',
      'api: {image: x}',
    )}networks: {a: {}}`,
  },
  {
    bad: `${services(
      'web: {image: x, networks: [a], environment: ["URL=http://other/"]}',
      'api: {image: x, networks: {a: {}, b: {aliases: [other]}}}',
    )}networks: {a: {}, b: {}}`,
    marks: 'other',
    fine: `${services(
      'web: {image: x, networks: [a], environment: ["URL=http://other/"]}',
      'api: {image: x, networks: {a: {aliases: [other]}, b: {}}}',
    )}networks: {a: {}, b: {}}`,
  },
];

const published = { ports: ['80'] };
const sharer = (more: object) => ({ job: { image: 'shop', env_file: 'app.env', networks: ['back'], ...more } });
const route = { deploy: { labels: ['traefik.http.routers.web.rule=Path(`/`)'] } };
const inShop = { Labels: { [stackLabel]: 'shop' } };
const onHost = { network: 'host' };

export const tables = [
  table(
    inFiles(noSharedNetwork),
    [
      'a service calls one on another network',
      stackWith(
        { web: { image: 'shop', environment: { DB_HOST: 'db' } }, db: { image: 'acme/db', networks: ['back'] } },
        { networks: { back: {} } },
      ),
      /^harm at db: "db" doesn’t resolve from "web", because they share no network/,
    ],
    ['they share a network', web({ networks: ['back'] })],
    ['extra_hosts has the name', web({ extra_hosts: ['db:192.0.2.1'] })],
    ['a variable names the server’s network', db({ networks: ['$NETWORK'] })],
    [
      'a search domain leads to an alias on the client’s network',
      stackWith({
        web: { dns_search: ['corp'] },
        rows: { image: 'acme/db', networks: { default: { aliases: ['db.corp'] } } },
      }),
    ],
    ['both publish a port', stackWith({ web: published, db: published }), 'only the ingress network'],
    ['only the client publishes a port', web(published), 'share no network'],
    ['the variable may hold no host', variables({ DB_HOST: undefined, TARGET: 'db' }), 'warning at db'],
    ['the command may only write the name to a file', web({ command: 'sh -c "env > /app/settings"' }), 'warning at db'],
    [
      'another stack may have the name on an external network',
      stackWith({}, externalDefault),
      'warning at db: This stack’s service',
    ],
    [
      'there, the variable may hold no host',
      web({ environment: { DB_HOST: undefined, TARGET: 'db' } }, externalDefault),
      'warning at db',
    ],
    ['an env file has the name', fromEnvFile('DB_HOST=db'), 'warning at app.env'],
    ['a service on the server’s network gets that file too', fromEnvFile('DB_HOST=db', sharer({}))],
    [
      'that service is a cache, which ignores the name',
      fromEnvFile('DB_HOST=db', sharer({ image: 'redis:8' })),
      'warning at app.env',
    ],
    [
      'a service on an external network gets that file too',
      fromEnvFile('DB_HOST=db', sharer({ networks: ['edge'] }), { networks: { edge: { external: true } } }),
      'from "job"',
    ],
    [
      'neither service with that file reaches the server',
      fromEnvFile('DB_HOST=db', sharer({ networks: ['default'] })),
      ['from "web"', 'from "job"'],
    ],
  ),
  table(
    inFiles(noSharedNetwork),
    [
      'a service with a route is on no network of Traefik',
      stackWith({ proxy: traefik, web: { image: 'nginx', networks: ['back'], ...route } }, { networks: { back: {} } }),
      'harm at networks: "proxy" can’t reach "web"',
    ],
    ['they share a network', web({ networks: ['back', 'default'] })],
    ['a variable names its network', web({ networks: ['$NETWORK'] })],
    ['it lists no networks', stackWith({ proxy: { networks: ['back'] }, web: { networks: undefined } }), 'harm at web'],
  ),
  table(
    onError(noSharedNetwork),
    [
      'a service on another network has the name',
      swarmWith({
        networks: { front: { subnet: '10.0.2.0/24' } },
        services: { app: { networks: { front: [] } } },
        error: { answer: 'unresolved', host: 'db' },
      }),
      /^confirmed: db doesn't resolve.*db is on back/s,
    ],
    ['they share a network', { services: { app: { networks: { back: [] } } } }],
    [
      'they share one on which the server lacks the alias',
      {
        services: { app: inShop, db: { ...inShop, networks: { back: ['store'], front: [] } } },
        error: { host: 'store' },
      },
    ],
    ['the name has resolved', { error: { answer: 'timeout' } }],
    [
      'the client calls the server’s address',
      { error: { answer: 'timeout', address: '10.0.1.6' } },
      'an address of db',
    ],
    ['the server is on no network', { services: { db: { networks: {} } } }, /on the same network\.$/],
    ['the server is on the host’s network', { tasks: { db1: onHost } }, 'db is on the host’s network'],
    ['the client is on the host’s network', { tasks: { app1: onHost } }, 'app is on the host’s network'],
    ['both are on the host’s network', { tasks: { app1: onHost, db1: onHost } }, 'db is on the host’s network'],
  ),
];
