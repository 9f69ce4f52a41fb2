import type { Example } from '../check/testing/example';
import { services } from '../check/testing/example';
import { inProject } from '../syntax/testing/project';
import { table } from '../testing/table';
import { misspeltVariable } from './misspelt-variable';

const database = (settings: string) => services(`db: {image: "postgres:17", ${settings}}`);
const misspelt = 'environment: [POSTGRES_PASWORD=a]';
const marks = 'POSTGRES_PASWORD';

export const examples: readonly Example[] = [
  {
    bad: database('environment: {POSTGRES_PASWORD: a}'),
    marks,
    fine: database('environment: {POSTGRES_PASSWORD: a}'),
    repairs: true,
  },
  {
    bad: database('environment: [POSTGRES_PASWORD_FILE=/key]'),
    marks: 'POSTGRES_PASWORD_FILE',
    fine: database('environment: [POSTGRES_PASSWORD_FILE=/key]'),
    repairs: true,
  },
  { bad: database(`${misspelt}, command: [-c, fsync=off]`), marks, fine: database(`${misspelt}, command: [psql]`) },
  {
    bad: database(misspelt),
    marks,
    fine: database('environment: [POSTGRES_PASWORD=a, POSTGRES_HOST_AUTH_METHOD=trust]'),
  },
  { bad: database(misspelt), marks, fine: database('environment: [POSTGRES_USER=a]') },
];

const db = (settings: object) => ({ stack: { services: { db: settings } } });
const reported = 'failure at POSTGRES_PASWORD';

export const tables = [
  table(
    inProject(misspeltVariable),
    [
      'the variable of a database’s password is misspelt',
      db({ image: 'postgres:17', environment: { POSTGRES_PASWORD: 'a' } }),
      /^failure at POSTGRES_PASWORD: .*POSTGRES_PASSWORD: a/s,
    ],
    ['the right variable is there too', db({ environment: { POSTGRES_PASSWORD: 'a' } })],
    ['the database needs no password', db({ environment: { POSTGRES_HOST_AUTH_METHOD: 'trust' } })],
    ['no variable is similar', db({ environment: ['POSTGRES_USER=a'] })],
    ['a short name has two slips', db({ image: 'mcr.microsoft.com/mssql/server', environment: ['ACEPT_EULL=Y'] })],
    ['the image needs no variable', db({ image: 'nginx' })],
    ['the command has only flags', db({ command: ['-c', 'fsync=off'] }), reported],
    ['the command starts the server', db({ command: ['postgres'] }), reported],
    ['the command starts another program', db({ command: ['psql'] })],
    ['the service has its own entrypoint', db({ entrypoint: '/start.sh' })],
    ['an unread env file may have the variable', db({ env_file: 'db.env' })],
  ),
];
