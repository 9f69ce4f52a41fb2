import type { Example } from '../check/testing/example';
import { service } from '../check/testing/example';
import { inFiles } from '../testing/finders';
import { table } from '../testing/table';
import { localData } from './local-data';
import { db as app, constrained, nfsOptions } from './testing/files';

const db = (more = '', mount = 'data:/var/lib/mysql', volume = '') =>
  `services:\n  db:\n    image: mysql\n    volumes: ["${mount}"]\n${more}volumes: {data: {${volume}}}\n`;

const deploy = (text: string) => `    deploy: {${text}}\n`;

const on = (constraint: string) => deploy(`placement: {constraints: [${constraint}]}`);

const nodes = 'nodes:\n  - {name: m, role: manager}\n  - {name: w, labels: {zone: a}}\n  - {name: v}\n';

const mount = '"data:/var/lib/mysql"';

export const examples: readonly Example[] = [
  ...['data:/var/log/mysql', 'data:/app/logs', '/srv/a.log:/app/out.log'].map((logs) => ({
    bad: db('', 'data:/catalog'),
    marks: '"data:/catalog"',
    fine: db('', logs),
  })),
  {
    bad: db('', 'data:/var/lib/kafka/logs').replace('mysql', 'apache/kafka'),
    marks: '"data:/var/lib/kafka/logs"',
    fine: db('', '/srv/app-logs:/out').replace('mysql', 'acme/app'),
  },
  { bad: db(), marks: mount, fine: db(on('node.labels.db == true')) },
  { bad: db(), marks: mount, fine: db('', 'data:/var/cache/pages') },
  { bad: db(), marks: mount, fine: db(on('node.hostname == a')) },
  { bad: db(), marks: mount, fine: db(deploy('mode: global')) },
  {
    bad: db('', './storage:/var/lib/mysql'),
    marks: '"./storage:/var/lib/mysql"',
    fine: db('', '/srv/gluster:/var/lib/mysql'),
  },
  { bad: db(on('node.platform.os == linux')), marks: mount, fine: db('', undefined, 'driver: rexray') },
  {
    bad: db(),
    marks: mount,
    fine: db('', undefined, 'driver_opts: {type: nfs, o: "addr=192.0.2.1", device: ":/x"}'),
  },
  {
    bad: db('', undefined, 'external: true'),
    marks: mount,
    fine: db(on('node.id == a'), undefined, 'external: true'),
  },
  { bad: db(), marks: mount, fine: db('', 'data:/var/lib/mysql:ro') },
  { bad: db('', '/srv/db:/db'), marks: '"/srv/db:/db"', fine: db('', '/srv/db:/db:ro') },
  { bad: db('', '/srv/cachet:/db'), marks: '"/srv/cachet:/db"', fine: db('', '/srv/page-cache:/db') },
  { bad: db(), marks: mount, fine: db('', 'data:/tmp') },
  { bad: db('', './acme.json:/acme.json'), marks: '"./acme.json:/acme.json"', fine: db('', './my.cnf:/etc/my.cnf') },
  {
    cluster: 'nodes: [{name: m, role: manager, availability: drain}, {name: w, memory: 8G}, {name: v, memory: 1G}]',
    bad: db(),
    marks: mount,
    fine: db(deploy('resources: {reservations: {memory: 2G}}')),
  },
  // With a known cluster, the check counts the nodes that match a constraint.
  { cluster: nodes, bad: db(on('node.role == worker')), marks: mount, fine: db(on('node.labels.zone == a')) },
  {
    bad: db('', '/srv/db:/var/lib/mysql'),
    marks: '"/srv/db:/var/lib/mysql"',
    fine: db('', '/mnt/nfs/db:/var/lib/mysql'),
  },
  {
    bad: service('volumes: ["./site:/usr/share/nginx/html"]'),
    marks: '"./site:/usr/share/nginx/html"',
    fine: service('volumes: ["/etc/localtime:/etc/localtime:ro", "/var/run/docker.sock:/var/run/docker.sock"]'),
  },
];

const mounting = (...volumes: (string | object)[]) => app({ volumes });
const declared = (rows: object) => ({ stack: { volumes: { rows } } });
const onManagers = constrained('node.role == manager');
const twoFolders = { volumes: ['/srv/a:/data', '/srv/b:/uploads'] };
const temporary = (image: string, more: object = {}) => app({ image, volumes: ['rows:/tmp/rows'], ...more });

export const tables = [
  table(
    inFiles(localData),
    [
      'a service with a volume may run on any node',
      app({ image: 'acme/app', volumes: ['rows:/data'] }, { volumes: { rows: {} } }),
      /^warning.*its own volume "rows"/,
    ],
    [
      'the data is in a folder',
      mounting('/srv/a:/data'),
      /^warning.*own copy of "\/srv\/a"\. A task of "db" on another/,
    ],
    ['the data is in two folders', app(twoFolders), /^warning.*own copy of "\/srv\/a", "\/srv\/b"/],
    ['only managers may run it', app(onManagers), /^note.*The data in "rows" stays/],
    [
      'only managers may run it, and it has two folders',
      app({ ...onManagers, ...twoFolders }),
      /^note.*"\/srv\/b" stays/,
    ],
    ['a constraint chooses its node', app(constrained('node.hostname == a'))],
    ['the service is global', app({ deploy: { mode: 'global' } })],
    ['the service is a job', app({ deploy: { mode: 'replicated-job' } })],
    ['the service has no replica', app({ deploy: { replicas: 0 } })],
    ['the volume is on a file server', declared({ driver_opts: nfsOptions })],
    ['the folder is on a file server', mounting('/mnt/nfs/rows:/data')],
    ['only the name of a folder in the checkout suggests one', mounting('./nfs/rows:/data'), 'warning'],
    ['the volume is external', declared({ external: true }), /^note.*whether the nodes share/],
    ['an unset variable has a part of the volume’s name', declared({ name: 'rows-$STAGE' }), 'warning'],
    ['an unset variable has the target', mounting('rows:/data/$PART')],
    ['an unset variable has the source', mounting('$DATA:/data')],
    ['an unset variable has a folder in the middle', mounting('/srv/$STAGE/rows:/data'), 'warning'],
    ['an unset variable has the last folder', mounting('/srv/$NAME:/data')],
    ['an unset variable has the first folder', mounting('/$DISK/rows:/data')],
  ),
  table(
    inFiles(localData),
    [
      'Kafka keeps its data under /tmp by default',
      app({ image: 'apache/kafka:3.9.0', volumes: ['rows:/tmp/kraft-combined-logs'] }, { volumes: { rows: {} } }),
      'warning',
    ],
    ['the volume is all of /tmp', mounting('rows:/tmp')],
    [
      'a variable puts the data there',
      app({ volumes: ['rows:/tmp'], environment: ['KAFKA_LOG_DIRS=/tmp/logs'] }),
      'warning',
    ],
    ['the volume is a cache', mounting('rows:/tmp/cache')],
    ['the server has its data elsewhere', temporary('postgres:16')],
    ['the server’s command names the folder', temporary('minio/minio', { command: 'server /tmp/rows' }), 'warning'],
    [
      'a program’s variable calls it a data folder',
      temporary('acme/app', { environment: ['DATA_DIR=/tmp/rows'] }),
      'warning',
    ],
    [
      'its variables name it for logs and temporary data',
      temporary('acme/app', { environment: ['LOG_DIR=/tmp/rows', 'TMP_DATA_DIR=/tmp/rows'] }),
    ],
  ),
];
