import type { Example } from '../check/testing/example';
import { services } from '../check/testing/example';
import { inFiles } from '../testing/finders';
import { table } from '../testing/table';
import { noVolume } from './no-volume';
import { db as server, withoutFix } from './testing/files';

const db = (more = '', mount = 'data:/var/lib/mysql', volume = '') =>
  `services:\n  db:\n    image: mysql\n    volumes: ["${mount}"]\n${more}volumes: {data: {${volume}}}\n`;

export const examples: readonly Example[] = [
  {
    bad: services('r: {image: redis, command: --appendonly yes}'),
    marks: 'command',
    fine: services('r: {image: redis, command: --appendonly yes, volumes: ["/mnt/r:/data"]}'),
  },
  { bad: db('', 'data:/backups'), marks: 'mysql', fine: db() },
  { bad: db('', 'data:/var/lib/mysq'), marks: '/var/lib/mysq', fine: db(), repairs: true },
  {
    bad: db('', 'data:/var/lib'),
    marks: '/var/lib',
    fine: db('    command: --datadir /var/lib/db\n', 'data:/var/lib'),
  },
  {
    bad: services('db: {image: postgres, command: postgres -N 9}'),
    marks: 'postgres',
    fine: services('db: {image: postgres, command: pg_dump -U postgres}'),
  },
];

const mounting = (...volumes: (string | object)[]) => server({ volumes });
const redis = (volumes: string[], command = '--appendonly yes') => server({ image: 'redis:7', command, volumes });

export const tables = [
  table(
    inFiles(noVolume),
    [
      'a database’s volume has a misspelt target',
      server({ image: 'mysql:8', volumes: ['rows:/var/lib/mysq'] }, { volumes: { rows: {}, more: {} } }),
      /^harm at \/var\/lib\/mysq:.*rows:\/var\/lib\/mysql\n/s,
    ],
    ['the target is right', mounting('rows:/var/lib/mysql')],
    [
      'the mount has the long form',
      mounting({ type: 'volume', source: 'rows', target: '/var/lib/mysq' }),
      /^harm at \/var\/lib\/mysq:.*target: \/var\/lib\/mysql\n/s,
    ],
    ['the service runs a client', server({ command: 'mysqldump shop' })],
    ['an unset variable has another mount’s target', mounting('rows:/var/lib/mysq', 'more:/$FOLDER')],
    ['an unset variable has the data folder', server({ command: '--datadir /srv/$NAME' })],
    ['the database has no volume', mounting(), 'note at mysql:8'],
    ['its only volume has backups', mounting('rows:/backups'), 'note at mysql:8'],
    ['the volume is at a parent of the folder', mounting('rows:/var'), /^harm at \/var:.*FIXED/s],
    ['the volume is at another server’s folder', mounting('rows:/data'), /^harm at \/data:.*FIXED/s],
    [
      'the only volume’s target is nothing like the folder',
      mounting('rows:/srv/files'),
      withoutFix('harm at /srv/files'),
    ],
    ['two targets are nothing like the folder', mounting('rows:/srv/files', 'more:/srv/more'), 'harm at mysql:8'],
    ['two targets resemble the folder', mounting('rows:/data', 'more:/db'), 'harm at mysql:8'],
    ['one of those is spelt almost alike', mounting('more:/data', 'rows:/var/lib/mysq'), 'harm at /var/lib/mysq:'],
    ['Redis appends to a file without a volume', redis([]), 'harm at command'],
    ['Redis appends to a file beside its volume', redis(['rows:/var/lib/redis']), 'harm at /var/lib/redis'],
    ['Redis is only a cache', redis([], 'redis-server')],
  ),
];
