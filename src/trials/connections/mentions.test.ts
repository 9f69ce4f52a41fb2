import { describe, expect, it } from 'vitest';
import type { ContainerSpec } from '../../api';
import { connectionsInSpec } from './collect';
import { serviceOf } from './manager/testing/facts';
import { mentionsInFile, mentionsInSpec } from './mentions';
import { SwarmNames } from './names';

const isDb = (host: string) => host === 'db';
const mentions = (container: Partial<ContainerSpec>) => mentionsInSpec(serviceOf('app', container), isDb);

it.each<[number | undefined, ...string[]]>([
  [5433, 'DB_HOST=db', 'DB_PORT=5433'],
  [5433, 'DB=db', 'DB_PORT=5433'],
  [5433, 'MAIN=Server=db,5433;Database=shop'],
  [9200, 'ES_HOST=http://db', 'ES_PORT=9200'],
  [80, 'ES_HOST=http://db/path', 'ES_PORT=9200'],
  [80, 'ES_URL=http://db', 'ES_PORT=9200'],
  [undefined, 'PEERS=db,5433'],
  [undefined, 'HOST=db', 'PORT=3000'],
  [undefined, 'DB_HOST=db', 'DB_PORT=0'],
  [undefined, 'DB_HOST=db', 'DB_PORT=70000'],
  [undefined, 'LOG_URL=udp://db:514'],
])('finds the port %s in %s', (port, ...Env) => {
  expect(mentions({ Env })).toMatchObject([{ host: 'db', port }]);
});

it('finds a port among the flags of the same command only', () => {
  expect(mentions({ Args: ['psql', '-h', 'db', '-p', '5433'] })).toMatchObject([
    { port: 5433, declaredIn: { kind: 'command' } },
  ]);
  expect(mentions({ Args: ['sh', '-c', 'psql -h db; serve -p 80'] })).toMatchObject([{ port: undefined }]);
});

describe('a name', () => {
  const Env = ['API_URL=http://db'];

  it.each<[string, boolean, Partial<ContainerSpec>]>([
    ['an application', false, { Env }],
    ['a variable of any name', true, { Env: ['COLOUR=db'] }],
    ['a command', false, { Args: ['wget', 'http://db'] }],
    ['a command that prints it', true, { Args: ['sh', '-c', 'echo http://db'] }],
    ['a database', true, { Env, Image: 'postgres:17' }],
    ['a cache with its own server', true, { Env, Image: 'redis:7', Args: ['redis-server'] }],
    ["a database's image with another program", false, { Env, Image: 'postgres:17', Args: ['pg_dump'] }],
    ["a database's image with another entry point", false, { Env, Image: 'postgres:17', Command: ['backup'] }],
    ['a database that joins others', false, { Env, Image: 'cassandra:5' }],
    ['an official image of another kind', false, { Env, Image: 'node:22' }],
  ])('in the settings of %s is doubtful: %s', (_, isDoubtful, container) => {
    expect(mentions(container)).toMatchObject([{ isDoubtful }]);
  });

  it('keeps its position in a command if only the name changes', () => {
    const slotOf = (url: string) => mentions({ Args: ['wget', url] })[0]?.slot;
    expect(slotOf('http://db')).toMatch(/^command wget/);
    expect(slotOf('http://other')).toBe(slotOf('http://db'));
  });

  it.each([
    ['ISSUER=http://db/realm', 1],
    ['MAIL_SERVICE=db', 1],
    ['DB_NAME=db', 0],
    ['NO_PROXY=http://db', 0],
  ])('counts in %s: %i', (variable, count) => {
    expect(mentions({ Env: [variable] })).toHaveLength(count);
  });
});

describe("the name of another stack's service", () => {
  const apart = { TaskTemplate: { Networks: [{ Target: 'own' }] } };
  const hostsOf = (variable: string, others: readonly string[], more = apart) => {
    const app = serviceOf('shop_app', { Env: [variable] }, more);
    return connectionsInSpec(app, new SwarmNames([app, ...others.map((name) => serviceOf(name))])).map(
      ({ host }) => host,
    );
  };

  it('counts only in a sure mention, and only if no other service has it', () => {
    expect(hostsOf('ISSUER=http://db/realm', ['wiki_db'])).toEqual(['db']);
    expect(hostsOf('ISSUER=http://db/realm', ['wiki_db', 'blog_db'])).toEqual([]);
    expect(hostsOf('PUBLIC_URL=http://db', ['wiki_db'])).toEqual([]);
  });

  it('counts in any mention if the two share a network', () => {
    expect(hostsOf('PUBLIC_URL=http://db', ['wiki_db'], { TaskTemplate: { Networks: [{ Target: 'edge' }] } })).toEqual([
      'db',
    ]);
  });
});

it("reads Varnish's backends only in its own files, and skips those without a host", () => {
  const text = 'backend local { .path = "/run/a.sock"; }\nbackend web { .host = "web"; .port = "http"; }';
  expect(mentionsInFile({ path: '/default.vcl', text }, isDb)).toMatchObject([
    { host: 'web', port: 80, declaredIn: { line: 2 } },
  ]);
  expect(mentionsInFile({ path: '/notes.txt', text }, isDb)).toEqual([]);
});
