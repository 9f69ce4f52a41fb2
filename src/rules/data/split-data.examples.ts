import type { Example } from '../check/testing/example';
import { inFiles } from '../testing/finders';
import { table } from '../testing/table';
import { splitData } from './split-data';
import { nfsOptions, db as server } from './testing/files';
import {
  anonymous,
  dataFolder,
  inReport,
  mayBeShared,
  mounting,
  onFileServer,
  perSlot,
  postgres,
  runningOn,
} from './testing/swarm';

const db = (more = '', mount = 'data:/var/lib/mysql', volume = '') =>
  `services:\n  db:\n    image: mysql\n    volumes: ["${mount}"]\n${more}volumes: {data: {${volume}}}\n`;

const deploy = (text: string) => `    deploy: {${text}}\n`;

const client = (name: string) => `  ${name}: {image: shop, environment: [REDIS_URL=redis://queue:6379]}\n`;

const queue = (...clients: string[]) =>
  `services:\n  queue:\n    image: redis:7\n${deploy('replicas: 2')}${clients.map(client).join('')}`;

export const examples: readonly Example[] = [
  {
    bad: db(deploy('replicas: 2, placement: {max_replicas_per_node: 1}')),
    marks: '2',
    fine: db(`    command: --wsrep-on\n${deploy('replicas: 2, placement: {max_replicas_per_node: 1}')}`),
  },
  { bad: queue('web', 'worker'), marks: '2', fine: queue('web') },
];

const rows = `rows:${dataFolder}`;
const twoNodes = { replicas: 2, placement: { max_replicas_per_node: 1 } };

const databaseInFile = table(
  inFiles(splitData),
  [
    'a database has two replicas on different nodes',
    server({ image: 'postgres:17', volumes: [rows], deploy: twoNodes }, { volumes: { rows: {} } }),
    'harm at 2: Each of the 2 tasks',
  ],
  ['it has one replica', server({ deploy: { replicas: 1 } })],
  ['the replicas may open the same files', server({ deploy: { placement: undefined } })],
  ['the storage is shared', server({}, { volumes: { rows: { driver_opts: nfsOptions } } })],
  ['a variable suggests replication', server({ environment: { REPLICATION_MODE: 'on' } })],
  ['the image isn’t a database', server({ image: 'acme/app' })],
  ['an unset variable has a mount’s target', server({ volumes: [rows, '/srv/a:/$FOLDER'] })],
  ['an unset variable decides whether the storage is shared', server({ volumes: [`/$DISK/rows:${dataFolder}`] })],
  ['an unset variable has only the place of its backups', server({ volumes: [rows, '/$DISK/a:/backups'] }), 'harm'],
);

const using = (host: string) => ({ image: 'acme/app', environment: { QUEUE_URL: `redis://${host}:6379` } });
const services = (some: object) => ({ stack: { services: some } });

const queueInFile = table(
  inFiles(splitData),
  [
    'two services share a queue with two replicas',
    services({ queue: { image: 'redis:7', deploy: { replicas: 2 } }, web: using('queue'), worker: using('queue') }),
    'harm at 2: The services "web", "worker" share',
  ],
  ['it has one replica', services({ queue: { deploy: { replicas: 1 } } })],
  ['it has one client', services({ worker: undefined })],
  [
    'the other client is the queue itself',
    services({ worker: undefined, queue: { environment: using('queue').environment } }),
  ],
  ['a client looks up each task', services({ worker: using('tasks.queue') })],
  ['a client uses another server', services({ worker: using('cache'), cache: { image: 'redis:7' } })],
  ['a flag sets up a cluster', services({ queue: { command: '--cluster-enabled yes' } })],
  [
    'the replicas may open the same files',
    { stack: { services: { queue: { volumes: ['jobs:/data'] } }, volumes: { jobs: {} } } },
  ],
);

const oneNode = { tasks: runningOn('aa') };
const inSlot = (slot: number) => runningOn('ab').map((run) => ({ ...run, slot }));

const databaseInSwarm = table(
  inReport(splitData),
  [
    'a database runs on two nodes',
    { service: { ...postgres, replicas: 2 }, tasks: runningOn('ab') },
    /^harm(?!.*corrupts).*on a, b/s,
  ],
  ['the tasks belong to one slot, during an update', { tasks: inSlot(1) }],
  ['the service is global', { service: { mode: { Global: {} } }, tasks: inSlot(0) }, 'harm'],
  ['the service is a job', { service: { mode: { ReplicatedJob: {} } } }],
  ['the tasks use one volume on one node', oneNode],
  ['each slot on that node has its own volume', { ...oneNode, ...mounting(perSlot) }, 'harm'],
  ['each task on that node has an anonymous volume', { ...oneNode, ...mounting(anonymous) }, 'harm'],
  ['the storage is shared', mounting(onFileServer)],
  ['the storage may be shared', mounting(mayBeShared), 'corrupts them'],
);

const use = (client: string, more: object = {}) => ({
  kind: 'reference',
  service: client,
  host: 'db',
  leadsTo: ['shop_db'],
  ...more,
});
const besideWeb = (other: ReturnType<typeof use>) => ({ scope: { tried: [use('web'), other] } });

const queueInSwarm = table(
  inReport(splitData),
  [
    'two services share a queue with two tasks',
    { service: { Image: 'redis:7', replicas: 2 }, tasks: runningOn('ab'), ...besideWeb(use('worker')) },
    'harm: The services web, worker share',
  ],
  ['one task runs', { tasks: runningOn('a') }],
  ['the image is no queue', { service: { Image: 'nginx' } }],
  ['the other client is the queue itself', besideWeb(use('shop_db'))],
  ['a client looks up each task', besideWeb(use('worker', { host: 'tasks.db' }))],
  ['a client uses another server', besideWeb(use('worker', { leadsTo: ['shop_cache'] }))],
  ['the other connection is a route', besideWeb(use('proxy', { kind: 'route' }))],
);

export const tables = [databaseInFile, queueInFile, databaseInSwarm, queueInSwarm];
