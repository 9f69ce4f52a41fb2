import type { Example } from '../check/testing/example';
import { services } from '../check/testing/example';
import { onError } from '../networks/testing/finders';
import { swarmWith } from '../networks/testing/swarm';
import { inFiles } from '../testing/finders';
import { table } from '../testing/table';
import { ignoredName } from './ignored-name';
import { db, externalDefault, fromEnvFile, stackOnEdge, stackWith, web } from './testing/stacks';

export const examples: readonly Example[] = [
  {
    bad: services('web: {image: x, environment: {DB_HOST: my-db}}', 'db: {image: x, container_name: my-db}'),
    marks: 'my-db',
    fine: services('web: {image: x, environment: {DB_HOST: my-db}}', 'db: {image: x, hostname: my-db}'),
  },
  {
    bad: services('web: {image: x, links: ["db:mysql"], environment: {DB_HOST: mysql}}', 'db: {image: x}'),
    marks: 'mysql',
    fine: services('web: {image: x, links: ["db"], environment: {DB_HOST: db}}', 'db: {image: x}'),
  },
];

export const tables = [
  table(
    inFiles(ignoredName),
    [
      'a service calls another by its container_name',
      stackWith({
        web: { image: 'shop', environment: { DB_HOST: 'store' } },
        db: { image: 'acme/db', container_name: 'store' },
      }),
      /^harm at store.*ignores container_name.*aliases/s,
    ],
    ['the name is also an alias', db({ networks: { default: { aliases: ['store'] } } })],
    [
      'a link defines the name',
      stackWith({ web: { links: ['db:store'] }, db: { container_name: undefined } }),
      /^harm.*ignores links.*DB_HOST: db/s,
    ],
    ['a container on the external network may have the name', stackWith({}, externalDefault), 'warning at store'],
    [
      'there, the variable may hold no host',
      web({ environment: { DB_HOST: undefined, TARGET: 'store' } }, externalDefault),
    ],
    [
      'the container belongs to another stack on that network',
      {
        ...db({ container_name: undefined }, externalDefault),
        beside: [stackOnEdge({ rows: { image: 'acme/db', container_name: 'store' } })],
      },
      /^warning.*DB_HOST: other0_rows/s,
    ],
    ['an env file has the name', fromEnvFile('DB_HOST=store'), 'harm at app.env'],
    ['the env file’s variable may hold no host', fromEnvFile('TARGET=store'), 'warning at app.env'],
    [
      'an env file has the name, and the network is external',
      fromEnvFile('DB_HOST=store', {}, externalDefault),
      'warning at app.env',
    ],
  ),
  table(
    onError(ignoredName),
    [
      'no service has the name',
      swarmWith({ error: { answer: 'unresolved', host: 'store' } }),
      /^unlikely.*container_name/,
    ],
    ['a service has it', { error: { host: 'db' } }],
  ),
];
