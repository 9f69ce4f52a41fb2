import type { Example } from '../check/testing/example';
import { service } from '../check/testing/example';
import { inFiles } from '../testing/finders';
import { table } from '../testing/table';
import { anonymousVolume } from './anonymous-volume';
import { db, withoutFix } from './testing/files';

export const examples: readonly Example[] = [
  {
    bad: service('volumes: [/var/lib/data]'),
    marks: '/var/lib/data',
    fine: `${service('volumes: ["data:/var/lib/data", "/a:/b"], tmpfs: /run')}volumes: {data: {}}`,
    reveals: 'local-data',
  },
  {
    bad: `${service('volumes: ["d:/data"]')}volumes: {d: {}}`,
    marks: '"d:/data"',
    fine: `${service('volumes: ["dd:/data"]')}volumes: {dd: {}}`,
    reveals: 'local-data',
  },
];

const mounting = (...volumes: (string | object)[]) => db({ volumes });
const target = '/var/lib/mysql';

export const tables = [
  table(
    inFiles(anonymousVolume),
    [
      'a database’s volume has no name',
      db({ image: 'mysql:8', volumes: [target] }, { volumes: { rows: {} } }),
      /^harm.*has no name.*FIXED:.*- db-mysql:\/var\/lib\/mysql/s,
    ],
    ['the volume has a name', mounting(`rows:${target}`)],
    ['the mount is a tmpfs', mounting({ type: 'tmpfs', target })],
    ['the mount has no target', mounting({ type: 'volume' })],
    ['an unset variable may have the source', mounting('$MOUNT')],
    ['the mount has the long form', mounting({ type: 'volume', target }), withoutFix('harm')],
    ['the fix’s name is taken', { stack: { volumes: { 'db-mysql': {} } } }, 'db-mysql-2:'],
    ['the image isn’t a database', db({ image: 'acme/app' }), 'warning'],
    ['the service runs a client', db({ command: 'mysqldump shop' }), 'warning'],
    ['the volume isn’t at the data folder', mounting('/backups'), 'warning'],
    ['a named volume further down has the files', mounting('/var/lib', `rows:${target}`), 'warning'],
    ['a named volume lies elsewhere', mounting(target, 'rows:/backups'), 'harm'],
    [
      'the volume’s name is one letter',
      db({ volumes: ['d:/backups'] }, { volumes: { d: {} } }),
      /^harm.*Windows drive.*- db-backups:\/backups/s,
    ],
    ['a drive’s letter isn’t a volume of the stack', mounting('d:/backups'), 'warning'],
  ),
];
