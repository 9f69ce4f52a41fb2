// Follows the recipe "A database" of CONTRIBUTING.md. An images file takes the same entries as the catalogue.
import { readFileSync } from 'node:fs';
import { expect, it } from 'vitest';
import '../../imitations/guests/install';
import { checkStacks } from '../../rules/check/check';
import { findFamilyByPort } from '../../simulation/daemon/images/software';
import { useShellLibrary } from '../../simulation/engine/listeners/shell-library';
import { unmountedDataFolder } from '../../stack/data/stored-data';
import { findSchemePort } from './protocols';
import { client, openSwarm, stackOf } from './testing/stacks';
import { tryAll, whenListening } from './try-all';

const [, entry] = /\*\*A database\*\*.*?```json(.*?)```/s.exec(readFileSync('CONTRIBUTING.md', 'utf8')) ?? [];
const images = `{"images": [${entry}]}`;

useShellLibrary();

const db = { image: 'acme/acmedb:2', environment: { ACMEDB_PASSWORD: 'plum' } };

it.each([
  ['acmedb://admin:plum@db', 'works'],
  ['acmedb://admin:pear@db', 'other-password'],
  ['acmedb://db:7001', 'port-not-served'],
  ['http://db:7000', 'other-protocol'],
  ['postgres://db:7000', 'other-protocol'],
])('the connection to %s is judged: %s', async (DB_URL, expected) => {
  const { trial, deploy } = await openSwarm('28', images);
  await deploy({ db, app: client({ DB_URL }) });

  const [tried] = await tryAll(await whenListening(trial), () => true);
  expect(tried?.code ?? tried?.isPartial ?? tried?.result).toBe(expected);
});

it('check knows the data, the logins and the port of that database, but not those of an unknown image', () => {
  const findCodes = (image: string) => {
    const { loaded } = stackOf({
      db: { ...db, image, volumes: [{ type: 'volume', source: 'v', target: '/var/lib/acmedb' }] },
      app: client({ DB_URL: 'acmedb://admin:pear@db:7001' }),
    });
    return checkStacks([{ stack: loaded }], { images }).map(({ code }) => code);
  };

  const added = findCodes(db.image).filter((code) => !findCodes('acme/other:2').includes(code));
  expect(added.sort()).toEqual(['other-password', 'port-not-served']);
  expect(unmountedDataFolder({ Image: db.image }, images)).toBe('/var/lib/acmedb');
});

it('a scheme means the main port of its server', () => {
  const ports = {
    amqp: 5672,
    postgresql: 5432,
    mariadb: 3306,
    mongodb: 27_017,
    redis: 6379,
    nats: 4222,
    cassandra: 9042,
    http: 80,
    wss: 443,
    tcp: undefined,
  };
  expect(Object.keys(ports).map(findSchemePort)).toEqual(Object.values(ports));
});

it('a main port suggests its server, unless that speaks HTTP', () => {
  expect([3306, 5672, 9000, 80].map(findFamilyByPort)).toEqual(['mysql', 'rabbitmq', undefined, undefined]);
});
