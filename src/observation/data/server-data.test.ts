import { expect, it } from 'vitest';
import { dataPlaceOf } from './mounts';
import { isDatabase, runsDatabaseServer, runsStandaloneDatabase } from './servers';

it.each([
  ['postgres:16', 'geocache_db', '/var/lib/postgresql/data', [], 'node'],
  ['postgres:16', '/var/cache/pg', '/var/lib/postgresql/data', [], 'node'],
  ['postgres:16', 'db', '/cache/pg', ['PGDATA=/cache/pg/data'], 'node'],
  ['elasticsearch:8.17.0', 'search_cache', '/usr/share/elasticsearch/data', [], 'node'],
  ['gitea/gitea', 'tmp', '/data', [], 'node'],
  ['acme/app', 'geocache_db', '/data', [], 'node'],
  ['acme/app', 'page_cache', '/data', [], 'disposable'],
  ['gitea/gitea', 'pages', '/data/cache', [], 'disposable'],
  ['neo4j', 'journal', '/logs', [], 'disposable'],
  ['gitea/gitea', 'journal', '/data/log', [], 'disposable'],
  ['gitea/gitea', '/srv/app.ini', '/data/app.ini', [], 'disposable'],
  ['gitea/gitea', 'tmp', '/data/git', [], 'node'],
  ['postgres:16', '/', '/', [], 'disposable'],
  ['elasticsearch:8.17.0', 'search_cache', '/plugins', [], 'disposable'],
  ['elasticsearch:8.17.0', 'search', '/cache/data', [], 'disposable'],
  ['acme/app', '/srv/app.conf', '/etc/app.conf', [], 'disposable'],
  ['acme/app', '/var/run/docker.sock', '/docker', [], 'disposable'],
  ['acme/app', '/srv/uploads', '/uploads', [], 'node'],
])('%s with %s at %s and %j has data of the kind %s', (Image, Source, Target, Env, place) => {
  const Type = Source.startsWith('/') ? 'bind' : 'volume';
  expect(dataPlaceOf({ Type, Source, Target }, { Image, Env })).toBe(place);
});

it.each([
  ['redis', [], 'data', 'node'],
  ['redis', [], '', 'disposable'],
  ['redis', ['--save', ''], 'data', 'disposable'],
  ['redis', ['--appendonly', 'yes'], '', 'node'],
  ['acme/app', [], '', 'node'],
])('%s with %j has data in the volume %j of the kind %s', (Image, Args, Source, place) => {
  expect(dataPlaceOf({ Type: 'volume', Source, Target: '/data' }, { Image, Args })).toBe(place);
});

it.each([
  ['postgres', [], true],
  ['postgres', ['-c', 'fsync=off'], true],
  ['postgres', ['postgres'], true],
  ['postgres', ['pg_dump', 'shop'], false],
  ['redis', ['--appendonly', 'yes'], true],
  ['redis', [], false],
  ['nginx', [], false],
])('%s with %j runs a database server: %s', (Image, Args, expected) => {
  expect(runsDatabaseServer({ Image, Args })).toBe(expected);
});

it('a database is standalone unless its kind forms clusters', () => {
  const images = ['postgres', 'cassandra', 'nginx'];
  expect(images.filter((Image) => runsStandaloneDatabase({ Image }))).toEqual(['postgres']);
});

it('a server that locks its files needs them for itself, as a database does', () => {
  expect([isDatabase({ Image: 'prom/prometheus' }), isDatabase({ Image: 'nginx' })]).toEqual([true, false]);
});
