import { expect, it } from 'vitest';
import type { ContainerSpec } from '../../api';
import { findIgnoredSettings } from './first-start';

const mariadb = (Env: string[], Source = 'rows'): ContainerSpec => ({
  Image: 'mariadb:11',
  Env,
  Mounts: [{ Type: 'volume', Source, Target: '/var/lib/mysql' }],
});
const books = mariadb(['MYSQL_DATABASE=books']);
const path = '/docker-entrypoint-initdb.d/tables.sql';
const scripted = (ConfigName: string, Name = path) => ({
  ...books,
  Configs: [{ ConfigID: '', ConfigName, File: { Name, UID: '0', GID: '0', Mode: 0 } }],
});

it.each<[string, string[] | undefined, ContainerSpec, ContainerSpec]>([
  ['another database', ['MYSQL_DATABASE'], books, mariadb(['MYSQL_DATABASE=ledger'])],
  ['another database in a new volume', undefined, books, mariadb(['MYSQL_DATABASE=ledger'], 'new')],
  ['another spelling of the variable', [], books, mariadb(['MARIADB_DATABASE=books'])],
  ['another script', [path], scripted('one'), scripted('two')],
  ['the same script', [], scripted('one'), scripted('one')],
  ['a config elsewhere', [], books, scripted('one', '/etc/my.cnf')],
])('for %s, the server ignores %j', (_, expected, old, now) => {
  expect(findIgnoredSettings(old, now)?.settings).toEqual(expected);
});
