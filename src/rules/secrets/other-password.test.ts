import { describe, expect, it } from 'vitest';
import { hiddenValue } from '../../formats/credentials';
import { isReported, problemsOf } from '../check/testing/problems';

const postgres = (environment: object = {}, more: object = {}) => ({
  image: 'postgres:16',
  environment: { POSTGRES_PASSWORD: 'right', ...environment },
  ...more,
});

const stackOf = (environment: object, db: object) => ({ services: { app: { image: 'acme/app', environment }, db } });
const isRefused = (environment: object, db: object = postgres()) =>
  isReported('other-password', stackOf(environment, db));

describe('a client’s password', () => {
  it.each<[string, (password: string) => object]>([
    ['a URL', (password) => ({ DB: `postgres://postgres:${password}@db/shop` })],
    ['a URL without a user', (password) => ({ DB: `postgres://:${password}@db/shop` })],
    ['a URL’s query', (password) => ({ DB: `jdbc:postgresql://db/shop?password=${password}&ssl=false` })],
    ['a query with escapes', (password) => ({ DB: `postgres://db/a?password=${password.replace('r', '%72')}` })],
    ['fields with semicolons', (password) => ({ DB: `Host=db;Password=${password};Username=postgres` })],
    ['fields with spaces', (password) => ({ DB: `host=db password=${password} user=postgres` })],
    ['a sibling variable', (password) => ({ DB_HOST: 'db', DB_PASSWORD: password })],
    ['a sibling with an empty user', (password) => ({ DB_HOST: 'db', DB_USER: '', DB_PASS: password })],
    ['a bare PASSWORD beside a user', (password) => ({ HOST: 'db', USER: 'postgres', PASSWORD: password })],
  ])('is compared with the server’s if it stands in %s', (_, client) => {
    expect(isRefused(client('wrong'))).toBe(true);
    expect(isRefused(client('right'))).toBe(false);
  });

  it.each<[string, object]>([
    ['a bare PASSWORD, which may be the client’s own', { HOST: 'db', PASSWORD: 'wrong' }],
    ['the password of another prefix', { DB_HOST: 'db', MAIL_PASSWORD: 'wrong' }],
    ['a sibling of a variable that names no host', { DB: 'db:5432', DBPASSWORD: 'wrong' }],
    ['a sibling of a URL with its own user', { DB_URL: 'postgres://other@db/shop', DB_PASSWORD: 'wrong' }],
    ['a password that a file replaces', { DB_HOST: 'db', DB_PASSWORD: 'wrong', DB_PASSWORD_FILE: '/run/secrets/a' }],
    ['the path of a secret', { DB_HOST: 'db', DB_PASSWORD: '/run/secrets/db' }],
    ['a variable without a value', { DB_HOST: 'db', DB_PASSWORD: 'a$UNSET' }],
    ['a value that a snapshot hides', { DB_HOST: 'db', DB_PASSWORD: hiddenValue }],
    ['the password of a user whom the server doesn’t set', { DB_HOST: 'db', DB_USER: 'ann', DB_PASSWORD: 'wrong' }],
  ])('is not taken from %s', (_, environment) => {
    expect(isRefused(environment)).toBe(false);
  });

  it('is not taken from the fields of a command, which may belong to another address', () => {
    const app = { image: 'acme/app', command: ['sh', '-c', 'psql -h db; mail --password=wrong'] };
    expect(isReported('other-password', { services: { app, db: postgres() } })).toBe(false);
  });

  it('is reported with its user, and never with its value', () => {
    const told = (environment: object) =>
      problemsOf('other-password', stackOf(environment, postgres())).map(({ message }) => message);

    expect(told({ DB_HOST: 'db', DB_USER: 'postgres', DB_PASSWORD: 'wrong' })).toEqual([
      '"app" logs in to "db" as "postgres", but "db" has a different password for that user.',
    ]);
    expect(told({ DB_HOST: 'db', DB_PASSWORD: 'wrong' })).toEqual([
      '"app" logs in to "db", but "db" has a different password.',
    ]);
  });
});

describe('a server’s passwords', () => {
  const client = { DB_HOST: 'db', DB_PASSWORD: 'wrong' };
  const script = { volumes: ['./init.sql:/docker-entrypoint-initdb.d/init.sql'] };
  const mysql = (environment: object) => ({
    image: 'mysql:8',
    environment: { MYSQL_ROOT_PASSWORD: 'right', ...environment },
  });
  const redis = (...words: string[]) => ({ image: 'redis:7', command: ['redis-server', '--requirepass', ...words] });

  it.each<[string, object]>([
    ['has a named volume', postgres({}, { volumes: ['data:/var/lib/postgresql/data'] })],
    ['names a second user, but gives that user no password', mysql({ MYSQL_USER: 'shop' })],
    ['takes its password from a flag', redis('right')],
    ['has only its default user, despite a mounted file', { ...redis('right'), ...script }],
  ])('are known if it %s', (_, server) => {
    expect(isRefused(client, server)).toBe(true);
  });

  it.each<[string, object]>([
    ['trusts every client', postgres({ POSTGRES_HOST_AUTH_METHOD: 'trust' })],
    ['mounts a script that may create users', postgres({}, script)],
    ['reads its password from a secret', postgres({ POSTGRES_PASSWORD: '/run/secrets/db' })],
    ['reads a second password from a file', mysql({ MYSQL_USER: 'shop', MYSQL_PASSWORD_FILE: '/run/secrets/db' })],
    ['has a password with a space in its flag', redis('wrong2 horse')],
    ['runs an unknown image', { image: 'acme/db', environment: { POSTGRES_PASSWORD: 'right' } }],
  ])('are not known if it %s', (_, server) => {
    expect(isRefused(client, server)).toBe(false);
  });

  it('hold for a named user, whatever users a script adds', () => {
    expect(isRefused({ ...client, DB_USER: 'postgres' }, postgres({}, script))).toBe(true);
  });

  it('are not compared with the server’s own settings', () => {
    expect(isReported('other-password', { services: { db: postgres(client) } })).toBe(false);
  });
});
