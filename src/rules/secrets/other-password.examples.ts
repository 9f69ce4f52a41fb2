import { hiddenValue } from '../../formats/credentials';
import type { Example } from '../check/testing/example';
import { services } from '../check/testing/example';
import { db } from '../data/testing/files';
import { inFiles } from '../testing/finders';
import { table } from '../testing/table';
import { otherPassword } from './other-password';

export const examples: readonly Example[] = [
  ...[
    ['DATABASE_URL: "postgres://me:one@db:5432/app"', '"postgres://me:one@db:5432/app"'],
    ['CONNECTION: "Host=db;Username=me;Password=one"', '"Host=db;Username=me;Password=one"'],
    ['DB_HOST: db, DB_USERNAME: me, DB_PASSWORD: one', 'one'],
    ['SONAR_JDBC_URL: "jdbc:postgresql://db/app", SONAR_JDBC_USERNAME: me, SONAR_JDBC_PASSWORD: one', 'one'],
  ].map(([variables = '', marks = '']) => {
    const text = (password: string) =>
      services(
        `app: {image: x, environment: {${variables}}}`,
        `db: {image: "postgres:17", environment: {POSTGRES_USER: me, POSTGRES_PASSWORD: ${password}}}`,
      );
    return { bad: text('two'), marks, fine: text('one') };
  }),
  {
    bad: services(
      'app: {image: x, environment: {DB_HOST: db, DB_USER: root, DB_PASS: one}}',
      'db: {image: "mysql:8", environment: {MYSQL_ROOT_PASSWORD: two}}',
    ),
    marks: 'one',
    // The password is known only at deployment, so it may match.
    fine: services(
      'app: {image: x, environment: {DB_HOST: db, DB_USER: root, DB_PASS: "${SECRET}"}}',
      'db: {image: "mysql:8", environment: {MYSQL_ROOT_PASSWORD: two}}',
    ),
  },
];

const client = { DB_HOST: 'db', DB_PASSWORD: 'wrong' };
const server = { image: 'postgres:16', environment: { POSTGRES_PASSWORD: 'right' } };

const app = (more: object) => ({ stack: { services: { app: more } } });
const setting = (environment: object) => app({ environment });
const instead = (environment: object) => setting({ DB_HOST: undefined, DB_PASSWORD: undefined, ...environment });

const script = { volumes: ['./init.sql:/docker-entrypoint-initdb.d/init.sql'] };
const mysql = (environment: object) =>
  db({ image: 'mysql:8', environment: { MYSQL_ROOT_PASSWORD: 'right', MYSQL_USER: 'shop', ...environment } });
const redis = (password: string, more: object = {}) =>
  db({ image: 'redis:7', command: ['redis-server', '--requirepass', password], ...more });

const places: Record<string, (password: string) => object> = {
  'a URL': (password) => ({ DB: `postgres://postgres:${password}@db/shop` }),
  'a URL without a user': (password) => ({ DB: `postgres://:${password}@db/shop` }),
  'a URL’s query': (password) => ({ DB: `jdbc:postgresql://db/shop?password=${password}&ssl=false` }),
  'a query with escapes': (password) => ({ DB: `postgres://db/a?password=${password.replace('r', '%72')}` }),
  'fields with semicolons': (password) => ({ DB: `Host=db;Password=${password};Username=postgres` }),
  'fields with spaces': (password) => ({ DB: `host=db password=${password} user=postgres` }),
  'a sibling with an empty user': (password) => ({ DB_HOST: 'db', DB_USER: '', DB_PASS: password }),
  'a bare PASSWORD beside a user': (password) => ({ HOST: 'db', USER: 'postgres', PASSWORD: password }),
};

const stackWith = (environment: object) => ({
  stack: { services: { app: { image: 'acme/app', environment }, db: server } },
});

const inSecret = (password: string) => ({
  stack: {
    services: {
      db: { secrets: ['db'], environment: { POSTGRES_PASSWORD: undefined, POSTGRES_PASSWORD_FILE: '/run/secrets/db' } },
    },
    secrets: { db: { file: 'db.txt' } },
  },
  files: { 'db.txt': password },
});

export const tables = [
  table(
    inFiles(otherPassword),
    [
      'a client has another password than its server',
      stackWith(client),
      /^harm at wrong: "app" logs in to "db", but "db" has a different password\.$/,
    ],
    ['the passwords are the same', setting({ DB_PASSWORD: 'right' })],
    [
      'the client names its user',
      setting({ DB_USER: 'postgres' }),
      /as "postgres", but "db" has a different password for that user\.$/,
    ],
    ['the server doesn’t set that user', setting({ DB_USER: 'ann' })],
    [
      'the password comes from an env file',
      { ...app({ environment: undefined, env_file: 'a.env' }), files: { 'a.env': 'DB_HOST=db\nDB_PASSWORD=wrong' } },
      'warning',
    ],
    ['a file replaces the password', setting({ DB_PASSWORD_FILE: '/run/secrets/a' })],
    ['the server’s secret has another password', inSecret('right\n'), /^harm(?!.*right)/s],
    ['the server’s secret has the same password', inSecret('wrong\n')],
    ['the password is the path of a secret', setting({ DB_PASSWORD: '/run/secrets/db' })],
    ['the password has an unset variable', setting({ DB_PASSWORD: 'a$UNSET' })],
    ['a snapshot hides the password', setting({ DB_PASSWORD: hiddenValue })],
    ['a bare PASSWORD may be the client’s own', instead({ HOST: 'db', PASSWORD: 'wrong' })],
    ['the password has another prefix', instead({ DB_HOST: 'db', MAIL_PASSWORD: 'wrong' })],
    ['the address is in a variable that isn’t named for a host', instead({ DB: 'db:5432', DBPASSWORD: 'wrong' })],
    ['the URL has its own user', instead({ DB_URL: 'postgres://other@db/shop', DB_PASSWORD: 'wrong' })],
    [
      'a command’s password may belong to another address',
      app({ environment: undefined, command: ['sh', '-c', 'psql -h db; mail --password=wrong'] }),
    ],
    ['the server itself has the settings', { stack: { services: { app: undefined, db: { environment: client } } } }],

    ['the server has a named volume', db({ volumes: ['data:/var/lib/postgresql/data'] }), 'harm'],
    ['the server trusts every client', db({ environment: { POSTGRES_HOST_AUTH_METHOD: 'trust' } })],
    ['the server reads its password from a secret', db({ environment: { POSTGRES_PASSWORD: '/run/secrets/db' } })],
    ['a mounted script may create users', db(script)],
    ['a config may create users', db({ configs: ['init'] }, { configs: { init: { external: true } } })],
    [
      'no script changes a named user',
      { stack: { services: { app: { environment: { DB_USER: 'postgres' } }, db: script } } },
      'harm',
    ],
    ['the server’s second user has no password', mysql({}), 'harm'],
    ['the server reads a second password from a file', mysql({ MYSQL_PASSWORD_FILE: '/run/secrets/db' })],
    ['the server takes its password from a flag', redis('right'), 'harm'],
    ['the server has only its default user, despite a mounted file', redis('right', script), 'harm'],
    ['the flag’s password has a space', redis('wrong2 horse')],
    ['an unknown image has the variable', db({ image: 'acme/db' })],
    ['an unknown image has the flag', redis('right', { image: 'acme/db' })],
  ),
  ...Object.entries(places).map(([place, having]) =>
    table(
      inFiles(otherPassword),
      [`another password stands in ${place}`, stackWith(having('wrong')), 'harm'],
      ['the passwords are the same', setting(having('right'))],
    ),
  ),
];
