import { expect, it } from 'vitest';
import type { Mount } from '../../api';
import { unmountedDataFolder, unreplicatedDataOf } from './stored-data';

const folder = '/var/lib/postgresql/data';
const bind = (Source: string, Target = folder): Mount[] => [{ Type: 'bind', Source, Target }];

it.each<[string, object, string | undefined]>([
  ['has no mount', {}, folder],
  ['mounts its data folder', { Mounts: bind('/srv/db') }, undefined],
  ['mounts the folder above its image’s volume', { Mounts: bind('/srv/db', '/var/lib/postgresql') }, folder],
  [
    'moves its data beside that volume',
    { Mounts: bind('/srv/db', '/var/lib'), Env: ['PGDATA=/var/lib/pg'] },
    undefined,
  ],
  ['misspells its data folder', { Mounts: bind('/srv/db', '/var/lib/postgres/data') }, folder],
  ['names another folder in its command', { Mounts: bind('/srv/db', '/pg'), Args: ['-D', '/pg/main'] }, undefined],
  [
    'may name another folder in a file',
    { Mounts: [...bind('/srv/db', '/pg'), ...bind('/srv/a', '/etc/postgresql')] },
    undefined,
  ],
  ['only makes a dump', { Args: ['pg_dump'] }, undefined],
])('PostgreSQL that %s has the unmounted data %j', (_, container, expected) => {
  expect(unmountedDataFolder({ Image: 'postgres:16', ...container })).toBe(expected);
});

it.each<[string, object, string | undefined]>([
  ['on its node', { Mounts: bind('/srv/db') }, '/srv/db'],
  ['on a file server', { Mounts: bind('/nfs/db') }, undefined],
  ['that it replicates', { Mounts: bind('/srv/db'), Env: ['POSTGRES_REPLICATION_MODE=master'] }, undefined],
])('a database’s data %s differs between replicas only if nothing shares it', (_, container, expected) => {
  expect(unreplicatedDataOf({ Image: 'postgres:16', ...container })?.name).toBe(expected);
});
