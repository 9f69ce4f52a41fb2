import { standInFor } from '../../stack/compose/unknown';
import type { Example } from '../check/testing/example';
import { services } from '../check/testing/example';
import { inFiles } from '../testing/finders';
import { table } from '../testing/table';
import { movedData } from './moved-data';
import { builtOn, db, inProject } from './testing/files';

export const examples: readonly Example[] = [
  {
    bad: services('x: {image: postgres, volumes: ["data:/var/lib/postgresql/data"]}').concat('volumes: {data: {}}\n'),
    marks: '/var/lib/postgresql/data',
    fine: services(
      'x: {image: "postgres:17", volumes: ["data:/var/lib/postgresql/data"]}',
      'z: {image: "postgres:$UNSET", volumes: ["/srv:/var/lib/postgresql/data"]}',
      'y: {image: "postgres:18", volumes: ["more:/var/lib/postgresql"]}',
    ).concat('volumes: {data: {}, more: {}}\n'),
  },
  {
    bad: services(
      'x: {image: "postgres:alpine", volumes: [{type: bind, source: /srv, target: /var/lib/postgresql/data}]}',
    ),
    marks: '/var/lib/postgresql/data',
    fine: services(
      'x: {image: postgres, environment: {PGDATA: /var/lib/postgresql/data/x}, volumes: ["/srv:/var/lib/postgresql/data"]}',
    ),
  },
];

const target = '/var/lib/postgresql/data';
const upgraded = db({ image: 'postgres:18', volumes: [`rows:${target}`] }, { volumes: { rows: {} } });

const ownImage = (config?: object) => ({
  ...db({ image: 'acme/db' }),
  images: builtOn('acme/db', 'postgres:18', config),
});

function running(Image: string) {
  const Spec = {
    Name: 'shop_db',
    Labels: { 'com.docker.stack.namespace': 'shop' },
    TaskTemplate: { ContainerSpec: { Image } },
  };
  return { cluster: { services: [{ ID: 'db', Version: { Index: 1 }, Spec }] } };
}

const onlyRemount = /empty\.\nFIXED: Mount the volume at \/var\/lib\/postgresql,/;

export const tables = [
  table(
    inFiles(movedData),
    ['PostgreSQL 18 has a volume at the old path', upgraded, `failure at ${target}:`],
    ['the version is 17', db({ image: 'postgres:17' })],
    ['the image has no tag', db({ image: 'postgres' }), 'failure'],
    ['an unset variable has the tag', db({ image: 'postgres:$VERSION' })],
    ['the volume is at the new path', db({ volumes: ['rows:/var/lib/postgresql'] })],
    ['the mount has the long form', db({ volumes: [{ type: 'volume', source: 'rows', target }] }), `at ${target}:`],
    ['PGDATA chooses the folder', db({ environment: { PGDATA: target } })],
    ['an own image is built on that version', ownImage(), 'failure'],
    [
      'an unset variable has the tag of that own image',
      { ...db({ image: 'acme/db:$TAG' }), images: builtOn(`acme/db:${standInFor('TAG')}`, 'postgres:18') },
      'failure',
    ],
    ['its Dockerfile sets PGDATA', ownImage({ Env: [`PGDATA=${target}`] })],
  ),
  table(
    inProject(movedData),
    ['the first fix returns to the version before', { ...upgraded, name: 'shop' }, 'Change to "postgres:17", unless'],
    ['the swarm runs an older version', running('postgres:15.4@sha256:0'), 'Change to "postgres:15.4"'],
    ['the swarm runs the new version too', running('postgres:18'), 'Change to "postgres:17", unless'],
    ['the base has an older version', { base: db({ image: 'postgres:16' }) }, 'Change to "postgres:16"'],
    [
      'an unset variable has the base’s variant',
      { base: db({ image: 'postgres:16-$VARIANT' }) },
      'Change to "postgres:17", unless',
    ],
    ['the image is in another registry', db({ image: 'localhost:5000/postgres:18' }), onlyRemount],
    [
      'the image is an own one',
      { ...db({ image: 'shop-db:18' }), images: builtOn('shop-db:18', 'postgres:18') },
      onlyRemount,
    ],
  ),
];
