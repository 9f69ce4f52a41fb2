import { expect, it } from 'vitest';
import { dataPlaceOf } from './mounts';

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
])('%s with %s at %s and %j has data of the kind %s', (Image, Source, Target, Env, place) => {
  const Type = Source.startsWith('/') ? 'bind' : 'volume';
  expect(dataPlaceOf({ Type, Source, Target }, { Image, Env })).toBe(place);
});
