import type { Example } from '../check/testing/example';
import { service } from '../check/testing/example';
import { db, withoutFix } from '../data/testing/files';
import { inFiles } from '../testing/finders';
import { table } from '../testing/table';
import { missingSecret } from './missing-secret';

export const examples: readonly Example[] = [
  {
    bad: `${service('environment: {PASSWORD_FILE: /run/secrets/key}')}secrets: {key: {external: true}}`,
    marks: '/run/secrets/key',
    fine: `${service('secrets: [key], environment: {PASSWORD_FILE: /run/secrets/key}')}secrets: {key: {external: true}}`,
  },
  {
    bad: `${service('secrets: [{source: key, target: other}], environment: ["A_FILE=/run/secrets/key"]')}secrets: {key: {external: true}}`,
    marks: '"A_FILE=/run/secrets/key"',
    fine: `${service('secrets: [{source: x, target: key}], environment: ["A_FILE=/run/secrets/key"]')}secrets: {x: {external: true}}`,
  },
  {
    bad: `${service('secrets: [db_password], environment: [A_FILE=/run/secrets/db_pasword]')}secrets: {db_password: {external: true}}`,
    marks: 'A_FILE=/run/secrets/db_pasword',
    fine: `${service('secrets: [db_password], environment: [A_FILE=/run/secrets/db_password]')}secrets: {db_password: {external: true}}`,
    repairs: true,
  },
];

const path = '/run/secrets/db_password';
const external = { external: true };

/** The service mounts these secrets, and the stack declares no other. */
const mounting = (...secrets: string[]) =>
  db(
    { secrets },
    { secrets: { db_password: undefined, ...Object.fromEntries(secrets.map((name) => [name, external])) } },
  );

const fromEnvFile = (ofOther: object) => ({
  stack: {
    services: {
      db: { environment: undefined, env_file: 'a.env' },
      web: { image: 'shop', env_file: 'a.env', ...ofOther },
    },
  },
  files: { 'a.env': `PASSWORD_FILE=${path}` },
});

export const tables = [
  table(
    inFiles(missingSecret),
    [
      'a variable names a secret that the service lacks',
      db({ image: 'shop', environment: { PASSWORD_FILE: path } }, { secrets: { db_password: external } }),
      /^harm.*FIXED:.*- db_password/s,
    ],
    ['the service has the secret', db({ secrets: ['db_password'] })],
    ['the target is the whole path', db({ secrets: [{ source: 'db_password', target: path }] })],
    [
      'the secret has another target',
      db({ secrets: [{ source: 'db_password', target: 'db_pass' }] }),
      'Add the secret',
    ],
    ['the file lies elsewhere', db({ environment: { PASSWORD_FILE: '/etc/password' } })],
    ['the variable doesn’t end in _FILE', db({ environment: { PASSWORD_FILE: undefined, OUTPUT: path } })],
    ['an unset variable chooses the service’s secret', db({ secrets: ['$WHICH'] })],
    ['a mount has the file', db({ volumes: ['/srv/secrets:/run/secrets'] })],
    ['another service of the env file has secrets', fromEnvFile({ secrets: ['db_password'] })],
    ['no service of the env file has secrets', fromEnvFile({}), ['harm', 'harm']],
    ['the stack doesn’t declare the secret', mounting(), withoutFix('Add the secret')],
    ['a secret is spelt almost alike', mounting('db_pasword'), 'Did you mean "db_pasword"'],
    ['a secret has a longer name', mounting('shop_db_password'), 'Did you mean "shop_db_password"'],
    ['a secret has a shorter name', mounting('db'), 'Did you mean "db"'],
    ['two secrets have related names', mounting('db', 'shop_db_password'), 'Add the secret'],
  ),
];
