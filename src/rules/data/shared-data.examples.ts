import type { Mount } from '../../api';
import type { Example } from '../check/testing/example';
import type { ChangeFacts } from '../on-copy';
import { inFiles } from '../testing/finders';
import { table } from '../testing/table';
import { sharedData } from './shared-data';
import { constrained, nfsOptions, db as server } from './testing/files';
import type { Settings } from './testing/swarm';
import {
  anonymous,
  asNewService,
  dataFolder,
  folder,
  inChange,
  mounting,
  onFileServer,
  only,
  perSlot,
  postgres,
  rows,
  update,
  volume,
} from './testing/swarm';

const db = (more = '', mount = 'data:/var/lib/mysql', volume = '') =>
  `services:\n  db:\n    image: mysql\n    volumes: ["${mount}"]\n${more}volumes: {data: {${volume}}}\n`;

const deploy = (text: string) => `    deploy: {${text}}\n`;

const mount = '"data:/var/lib/mysql"';

export const examples: readonly Example[] = [
  { bad: db(deploy('replicas: 2')), marks: mount, fine: db(deploy('replicas: 1')) },
  { bad: db(deploy('replicas: 2')), marks: mount, fine: db(deploy('replicas: 2'), 'data:/etc/mysql/conf.d') },
  {
    bad: db(deploy('replicas: 2, placement: {max_replicas_per_node: 2}')),
    marks: mount,
    fine: db(deploy('replicas: 2, placement: {max_replicas_per_node: 1}')),
  },
  {
    bad: db(deploy('update_config: {order: start-first}')),
    marks: 'start-first',
    fine: db(deploy('update_config: {order: stop-first}')),
  },
];

const database = { image: 'postgres:17', volumes: [`rows:${dataFolder}`] };
const declared = (settings: object) => ({ volumes: { rows: settings } });
const onNfs = declared({ driver_opts: nfsOptions });
const slotVolumes = declared({ name: 'rows-{{.Task.Slot}}' });
const onePerNode = { deploy: { placement: { max_replicas_per_node: 1 } } };
const startFirst = { deploy: { replicas: 1, update_config: { order: 'start-first' } } };
const global = { mode: 'global', replicas: undefined };

const replicasInFile = table(
  inFiles(sharedData),
  [
    'a database has two replicas and one volume',
    server({ ...database, deploy: { replicas: 2 } }, declared({})),
    /^harm.*the 2 tasks/,
  ],
  ['it has one replica', server({ deploy: { replicas: 1 } })],
  ['the image isn’t a database', server({ image: 'acme/app' })],
  ['the volume has backups', server({ volumes: ['rows:/backups'] })],
  ['each slot has its own volume', server({}, slotVolumes)],
  ['each slot has its own folder', server({ environment: { PGDATA: '/var/lib/postgresql/data/{{.Task.Slot}}' } })],
  ['only another variable names the slot', server({ environment: { ID: '{{.Task.Slot}}' } }), 'harm'],
  ['each task has its own volume', server({}, declared({ name: 'rows-{{.Task.ID}}' }))],
  ['each node has one task', server(onePerNode)],
  ['each node has one task, but the storage is shared', server(onePerNode, onNfs), 'harm'],
  ['the service is global', server({ deploy: global })],
  ['one replica is updated with start-first', server(startFirst), /^harm at start-first.*order: stop-first/s],
  ['the old and the new task have the same slot', server(startFirst, slotVolumes), 'harm at start-first'],
  ['an unset variable has the source', server({ volumes: [`$DATA:${dataFolder}`] }), 'harm'],
);

const onFirstNode = { ...database, ...constrained('node.labels.db == 1') };
const second = (next: object, more: object = {}) => ({ stack: { services: { next }, ...more } });
const both = (db: object, next = db) => ({ stack: { services: { db, next } } });
const elsewhere = constrained('node.labels.db == 2');
const script = { command: '/start.sh' };
const subpath = (path: string) => ({
  volumes: [{ type: 'volume', source: 'rows', target: dataFolder, volume: { subpath: path } }],
});
const withoutFolders = (target: string) => both({ image: 'acme/postgres', volumes: [`rows:${target}`] });
const labelled = (...labels: object[]) => ({
  cluster: { nodes: labels.map((some, index) => ({ name: `n${index}`, role: 'manager', labels: some })) },
});

const servicesInFile = table(
  inFiles(sharedData),
  [
    'two databases mount one volume',
    { stack: { services: { db: onFirstNode, next: onFirstNode }, volumes: { rows: {}, same: {} } } },
    /^harm.*If "next" and "db" share/,
  ],
  ['the second has another volume', second({ volumes: [`same:${dataFolder}`] })],
  ['the second uses another folder of the volume', second({ environment: { PGDATA: `${dataFolder}/next` } })],
  ['they mount different subpaths', both(subpath('a'), subpath('b'))],
  ['the second only reads', second({ volumes: [`rows:${dataFolder}:ro`] })],
  [
    'the second has an unknown mount too',
    second({ volumes: [...database.volumes, '$UNSET_PATH/a.sql:/a.sql'] }),
    'harm',
  ],
  ['they share only a volume for backups', both({ volumes: ['rows:/backups'] })],
  ['each service has its own volume', second({}, declared({ name: 'rows-{{.Service.Name}}' }))],
  ['the images declare no data folder', withoutFolders('/srv/files'), 'harm'],
  ['such images share only a volume for backups', withoutFolders('/backups')],
  ['the second has no replica', second({ deploy: { replicas: 0 } })],
  ['the second is a job', second({ deploy: { mode: 'replicated-job' } })],

  ['the second has a flag', second({ command: '-N 50' }), 'harm'],
  ['the first runs a client', server({ command: 'pg_dump shop' })],
  ['the second runs a client', second({ command: 'pg_dump shop' })],
  ['the second’s command is a list that became one text', second({ command: '- sh - -c - pg_dump' })],
  ['the second runs an unknown command', second(script)],
  ['both run that command', both(script), 'harm'],
  ['both run it, but the first isn’t a database', both({ ...script, image: 'acme/backup' }, script)],
  ['both run it, but the second isn’t a database', both(script, { ...script, image: 'acme/backup' })],

  ['the second has another node', second(elsewhere)],
  ['the first may run anywhere', server(constrained()), 'harm'],
  ['the second may run anywhere', second(constrained()), 'harm'],
  [
    'one node has the labels of both',
    { ...second(constrained('node.labels.next == 1')), ...labelled({ db: '1', next: '1' }) },
    'harm',
  ],
  ['no node has the labels of both', { ...second(elsewhere), ...labelled({ db: '1' }, { db: '2' }) }],
  ['their nodes share the storage', second(elsewhere, onNfs), 'harm'],
  [
    'two volumes mount the same export',
    second({ volumes: [`same:${dataFolder}`] }, { volumes: { ...onNfs.volumes, same: onNfs.volumes.rows } }),
    'harm',
  ],
);

const onFolder = (path: string) => server({ image: 'postgres:17', volumes: [`${path}:${dataFolder}`] }).stack;
const inTwoStacks = (path: string) => ({ stack: onFolder(path), beside: [onFolder(path)] });

const stacksInProject = table(
  inFiles(sharedData),
  [
    'the databases of two stacks mount one folder',
    { ...inTwoStacks('/srv/rows'), isProject: true },
    '"db" and "other0_db"',
  ],
  ['the stacks aren’t deployed together', { isProject: false }],
  ['a variable may have another value in each stack', inTwoStacks('/srv/$STAGE')],
);

const application = (...Mounts: Mount[]) => ({ service: { Image: 'acme/app:1', Mounts } });

const overlapInChange = table(
  inChange(sharedData),
  [
    'a database is updated with start-first',
    { ...update, service: { ...postgres, order: 'start-first' } },
    /^harm: With start-first/,
  ],
  ['the order is stop-first', { edit: { order: 'stop-first' } }],
  ['no task is replaced', { isReplaced: false }],
  ['no task is running', { stopped: '' }],
  ['the service is new', asNewService],
  ['the swarm is unknown', { isInvented: true }],
  ['two tasks already use the volume on one node', { service: { replicas: 2 }, stopped: 'aa' }],
  ['each slot has its own volume', mounting(perSlot), 'harm'],
  ['two such slots run on one node', { service: { replicas: 2, Mounts: [perSlot] }, stopped: 'aa' }, 'harm'],
  ['the volume is anonymous', mounting(anonymous)],
  ['each node has one task', { service: { maxPerNode: 1 } }],
  ['each node has one task, but the storage is shared', { service: { maxPerNode: 1, Mounts: [onFileServer] } }, 'harm'],
  ['the only named volume has backups', mounting(volume('rows', '/backups')), 'doubt'],
  ['the image isn’t a database', application(rows), /^doubt: With start-first/],
  ['such a program is meant to share its storage', application(onFileServer)],
  ['such a program mounts a folder', application(folder('/srv/a', '/data')), 'doubt'],
  ['such a program mounts a single file', application(folder('/srv/a', '/data/a.json'))],
);

const growthInChange = table(
  inChange(sharedData),
  [
    'a service with a volume gets more replicas than there are nodes',
    { ...application(rows), edit: { replicas: 3 }, isReplaced: false, kept: 'a', started: 'ab' },
    /^doubt.*whether two tasks/,
  ],
  ['each replica has a node', { edit: { replicas: 2 } }],
  ['it had as many replicas before', { service: { replicas: 3 } }],
  ['each slot has its own volume', mounting(perSlot)],
);

const old = (shop_old: Settings) => ({ others: { shop_old } });

/** The deployed files have these services. The old service still exists afterwards, unless it is pruned. */
const deployed = (keys: readonly string[], remaining = ['shop_old']) => ({
  facts: {
    deployedStacks: new Map([['shop', { services: Object.fromEntries(keys.map((key) => [key, {}])) }]]),
    written: new Map(remaining.map((name) => [name, {}])) as unknown as ChangeFacts['written'],
  },
});
const apart = { service: only('b'), ...old(only('a')) };

const rivalInChange = table(
  inChange(sharedData),
  [
    'a renamed database starts beside its predecessor',
    { service: postgres, isNew: true, started: 'a', others: { shop_old: postgres } },
    /^harm.*while shop_old goes on running/,
  ],
  ['the old one has another volume', old({ Mounts: [volume('tables')] })],
  ['the old one has no mount', old({ Mounts: [] })],
  ['the old one is scaled to 0', old({ replicas: 0 })],
  ['the old one is a job', old({ mode: { ReplicatedJob: {} } })],
  ['the old one is a global job', old({ mode: { GlobalJob: {} } })],
  ['the new one is a job', { service: { mode: { ReplicatedJob: {} } } }],
  ['both already ran on the volume', { isNew: false }],
  ['the service was scaled to 0', { isNew: false, service: { replicas: 0 }, edit: { replicas: 1 } }, 'harm'],
  ['the files no longer have the old one', deployed(['db']), 'harm'],
  ['the deployment prunes it', deployed(['db'], [])],
  ['the files still have it, so their own check reports it', deployed(['db', 'old'])],
  ['they have different nodes', apart],
  ['different constraints choose the same node', { ...apart, service: { constraints: ['node.id == a'] } }, 'harm'],
  [
    'those nodes are only invented',
    { ...apart, service: { constraints: ['node.id == a'] }, facts: { isPresumedWorking: true } },
  ],
);

export const tables = [replicasInFile, servicesInFile, stacksInProject, overlapInChange, growthInChange, rivalInChange];
