import type { Mount } from '../../api';
import type { VolumeSummary } from '../../client/engine-client';
import { at } from '../../diagnosis/testing/timeline';
import { english, say } from '../../formats/message';
import type { UnseenNode } from '../../observation/observation';
import { withStackLabel } from '../../stack/convert/namespace';
import { problemsOnCopy } from '../testing/change-facts';
import { describeProblem } from '../testing/finders';
import { table } from '../testing/table';
import { dataLeftBehind, movedFromData } from './data-left-behind';
import { doubtPlace, isDataProblem } from './left-data';
import type { ChangeInput, ReportInput, Run, Settings } from './testing/swarm';
import {
  anonymous,
  asNewService,
  buildChange,
  buildReport,
  dataFolder,
  folder,
  inChange,
  inReport,
  localVolume,
  mayBeShared,
  mounting,
  nfsVolume,
  onFileServer,
  only,
  perSlot,
  postgres,
  rows,
  runningOn,
  update,
  volume,
} from './testing/swarm';

const inPlan = inChange(dataLeftBehind);

const mayMove = 'harm: shop_db may start on another node';
const moves = 'harm: The service shop_db moves away from a,';
const unused = (node: string) => `note: The service shop_db no longer runs on ${node}.`;
const exchanged = 'harm: The service shop_db now mounts tables';

const global = { mode: { Global: {} } };
const job = { mode: { ReplicatedJob: {} } };
const application = { Image: 'acme/app:1' };
const otherVolume = volume('tables');
const replacing = (stopped: string, started: string) => ({ stopped, started, service: { replicas: stopped.length } });
const presumed = { facts: { isPresumedWorking: true } };

const replacedTasks = table(
  inPlan,
  ['an update may start a database on another node', update, mayMove],
  ['the swarm is unknown', { isInvented: true }],
  ['a constraint keeps it on its node', { service: only('a') }],
  ['the other node is drained', { nodes: { b: { availability: 'drain' } } }],
  ['a new constraint excludes its node', { edit: only('b') }, moves],
  ['its node has left the swarm', { stopped: 'z' }, 'moves away from z,'],
  ['the storage is shared', mounting(onFileServer)],
  ['the storage may be shared', mounting(mayBeShared), /^doubt.*its folder \/mnt\/rows .*"findmnt -T \/mnt\/rows"/],
  [
    'the volume has an unfamiliar driver',
    mounting({ ...rows, VolumeOptions: { DriverConfig: { Name: 'acme' } } }),
    /^doubt.*its volume rows .*"docker volume inspect rows"/,
  ],
  ['the volume is anonymous', mounting(anonymous), 'harm: The service shop_db loses its data'],
  ['the service becomes a job', { edit: job }],
  ['the service becomes a global job', { edit: { mode: { GlobalJob: {} } } }],
  ['the service is scaled to 0', { started: '', isReplaced: false }, unused('a')],
  ['the task only restarts during a deployment', { isReplaced: false }],
  ['the task restarts after a change that isn’t a deployment', { isReplaced: false, facts: { stack: '' } }, mayMove],
  [
    'the folder has the repository’s own files',
    {
      ...mounting(folder('/repo/site')),
      facts: { earlier: { renamed: new Map(), stacks: [{ stack: 'shop', trackedMounts: ['/repo/site'] }] } },
    },
  ],

  ['every node has the data', replacing('ab', 'ab')],
  ['every node has the data, but each slot its own', { ...replacing('ab', 'ab'), ...mounting(perSlot) }, mayMove],
  ['one of those nodes is excluded', { ...replacing('ab', 'bb'), edit: only('b') }, moves],
  ['a global service is updated', { service: global }],
  ['a global service gives up one of its nodes', { stopped: 'ab', service: global, edit: only('b') }, unused('a')],
  ['a global service moves to another node', { service: global, edit: only('b') }, moves],
  ['fewer tasks start, on fewer nodes', replacing('ab', 'a'), unused('b')],
  ['fewer tasks start, on the same nodes', replacing('aab', 'ab')],
  ['another task stays on the node', { kept: 'a', started: '', isReplaced: false }],
  ['that task has its own volume', { kept: 'a', started: '', isReplaced: false, ...mounting(perSlot) }, unused('a')],
  ['another task stays on another node', { kept: 'b', started: '', isReplaced: false }, unused('a')],
);

const remounting = (before: Mount[], after: Mount[]) => ({ service: { Mounts: before }, edit: { Mounts: after } });
const files = (source: string, target = '/files') => folder(source, target);
const ofApplication = (before: Mount, after: Mount) => ({
  service: { ...application, Mounts: [before] },
  edit: { Mounts: [after] },
});

const changedMounts = table(
  inPlan,
  [
    'a database on one node gets another volume',
    { ...update, service: { ...postgres, ...only('a') }, edit: { Mounts: [otherVolume] } },
    /^harm.*now mounts tables.*FIX: Keep mounting rows/s,
  ],
  ['it gets no volume', remounting([rows], []), /^harm.*no longer mounts.*FIX: Keep mounting rows/s],
  ['it gets an anonymous volume', remounting([rows], [anonymous]), 'no longer mounts'],
  ['no task starts', { started: '' }, unused('a')],
  ['the old volume was shared', mounting(onFileServer), exchanged],
  ['the old folder may have been shared', mounting(mayBeShared), exchanged],
  ['the source only gains a slash', remounting([folder('/srv/rows')], [folder('/srv/rows/')])],
  ['the folder’s parent is mounted at another target', ofApplication(files('/srv/a/b', '/x/b'), files('/srv/a', '/x'))],
  [
    'the folder’s parent is mounted at the same target',
    ofApplication(files('/srv/a/b'), files('/srv/a')),
    'now mounts /srv/a',
  ],
  [
    'another folder is mounted at another target',
    ofApplication(files('/srv/a'), files('/srv/b', '/x')),
    'no longer mounts',
  ],
  [
    'the root folder is mounted at another target',
    ofApplication(files('/srv/a'), files('/', '/host')),
    'no longer mounts',
  ],
);

const mountedAt = (target: string, ...Env: string[]) => ({ Mounts: [volume('rows', target)], Env });
const retargeting = (Image: string, service: Settings, edit: Settings) => ({ service: { Image, ...service }, edit });
const startsEmpty = (path: string) =>
  `harm: The service shop_db starts empty, because its files are no longer mounted at ${path}.`;
const inSubfolder = mountedAt(dataFolder, `PGDATA=${dataFolder}/pg`);
const newParent = '/var/lib/postgresql';
const kafka = 'apache/kafka:3.9.0';
const grafana = 'grafana/grafana:11.1.0';
const redisConfig = { Configs: [{ ConfigID: 'a', ConfigName: 'a' }] };

const bypassedMounts = table(
  inPlan,
  [
    'a database’s volume gets a misspelt target',
    { ...update, service: { ...postgres, ...only('a') }, edit: mountedAt('/var/lib/postgres/data') },
    startsEmpty(dataFolder),
  ],
  ['no task starts', { started: '' }, unused('a')],
  ['the target only gains a slash', { edit: mountedAt(`${dataFolder}/`) }],
  [
    'the target was wrong, and is corrected',
    { service: mountedAt(newParent), edit: mountedAt(dataFolder) },
    'loses its data',
  ],
  ['PGDATA follows the target', { edit: mountedAt('/pg', 'PGDATA=/pg') }],
  [
    'an older version has its own volume inside the mount',
    retargeting('postgres:18', mountedAt(newParent), { ...postgres, ...mountedAt(newParent) }),
    startsEmpty(dataFolder),
  ],
  ['PGDATA gets a subfolder', { edit: inSubfolder }, startsEmpty(`${dataFolder}/pg`)],
  [
    'PGDATA with a subfolder is removed',
    { service: inSubfolder, edit: mountedAt(dataFolder) },
    startsEmpty(dataFolder),
  ],
  [
    'PGDATA gets its default',
    retargeting('postgres:18', mountedAt(newParent), mountedAt(newParent, `PGDATA=${newParent}/18/docker`)),
  ],
  [
    'PGDATA with its default is removed',
    retargeting('postgres:18', mountedAt(newParent, `PGDATA=${newParent}/18/docker`), mountedAt(newParent)),
  ],
  [
    'PGDATA leaves the volume',
    retargeting('postgres:18', mountedAt(newParent), mountedAt(newParent, 'PGDATA=/pg')),
    startsEmpty('/pg'),
  ],
  [
    'PGDATA moves to another volume',
    retargeting('postgres:18', mountedAt(newParent), {
      Mounts: [volume('rows', newParent), volume('tables', '/pg')],
      Env: ['PGDATA=/pg'],
    }),
    startsEmpty('/pg'),
  ],
  [
    'another program’s setting changes',
    { service: mountedAt(dataFolder, 'APP_DATA_DIR=/a'), edit: mountedAt(dataFolder, 'APP_DATA_DIR=/b') },
  ],
  [
    'a volume for backups stays as it is',
    remounting(
      [rows, volume('copies', '/backups')],
      [volume('rows', '/var/lib/postgres/data'), volume('copies', '/backups')],
    ),
    /starts empty.*volume rows/,
  ],

  ['Redis gets another target', retargeting('redis:7', mountedAt('/data'), mountedAt('/r')), startsEmpty('/data')],
  [
    'a new config may name that target',
    retargeting('redis:7', mountedAt('/data'), { ...mountedAt('/r'), ...redisConfig }),
  ],
  [
    'Grafana gets another target',
    retargeting(grafana, mountedAt('/var/lib/grafana'), mountedAt('/g')),
    startsEmpty('/var/lib/grafana'),
  ],
  [
    'a new variable names that target',
    retargeting(grafana, mountedAt('/var/lib/grafana'), mountedAt('/g', 'GF_PATHS_DATA=/g')),
  ],
  [
    'an old variable names that target',
    retargeting(grafana, mountedAt('/var/lib/grafana', 'GF_PATHS_PLUGINS=/g'), mountedAt('/g', 'GF_PATHS_PLUGINS=/g')),
    'starts empty',
  ],
  [
    'another image may expect the data elsewhere',
    retargeting(grafana, mountedAt('/var/lib/grafana'), { ...application, ...mountedAt('/g') }),
  ],
  ['a server’s second volume gets another target', retargeting(grafana, mountedAt('/exports'), mountedAt('/out'))],
  [
    'Kafka gets another folder',
    retargeting(kafka, mountedAt('/tmp/a', 'KAFKA_LOG_DIRS=/tmp/a'), mountedAt('/tmp/a', 'KAFKA_LOG_DIRS=/tmp/b')),
    startsEmpty('/tmp/b'),
  ],
  [
    'Kafka gets a further folder',
    retargeting(kafka, mountedAt('/a', 'KAFKA_LOG_DIRS=/a'), mountedAt('/a', 'KAFKA_LOG_DIRS=/b,/a')),
  ],
  ['an unknown program gets another target', retargeting(application.Image, mountedAt('/a'), mountedAt('/b'))],
  [
    'its variable still names the old target',
    retargeting(application.Image, mountedAt('/a', 'DATA_DIR=/a'), mountedAt('/b', 'DATA_DIR=/a')),
    startsEmpty('/a'),
  ],
  ['its variable is removed too', retargeting(application.Image, mountedAt('/a', 'DATA_DIR=/a'), mountedAt('/b'))],
);

const ended: Run = { node: 'a', stage: 'shutdown' };
const completed: Run = { node: 'a', stage: 0 };
const next = (stage: Run['stage'], node: string): Run => ({ node, stage, from: 600 });
const crashed = (from: number): Run => ({ node: 'b', stage: 1, from, to: from + 1 });

const stoppedService = table(
  inPlan,
  [
    'a database that is down starts again',
    { service: postgres, tasks: [ended], started: 'b', isReplaced: false },
    mayMove,
  ],
  ['no task starts', { started: '' }],
  ['its next task has a node already', { tasks: [ended, next('ready', 'b')] }],
  ['its next task waits for a node', { tasks: [ended, next('pending', '')] }, mayMove],
  ['the change replaces that next task', { tasks: [ended, next('ready', 'a')], isReplaced: true }, mayMove],
  ['the swarm’s tasks are unknown', { lacksTasks: true }],
  ['its last task has completed', { tasks: [completed] }, mayMove],
  ['another program has completed its periodic work', { service: application, tasks: [completed] }],
  ['its anonymous volume was lost before', mounting(anonymous)],
  [
    'a global service gives up one of its nodes',
    { service: global, edit: only('b'), tasks: [...'ab'].map((node) => ({ ...ended, node, slot: 0 })) },
    unused('a'),
  ],
  ['it has crashed ever since it was created', { tasks: [crashed(0)], previous: {} }],
  [
    'its history has only crashes of a later spec',
    { tasks: [crashed(600)], previous: {} },
    /^doubt.*no longer shows where/,
  ],
  ['its history has only crashes, and it had no other spec', { tasks: [crashed(600)] }],
  [
    'a simulated earlier version fails, but is presumed to work',
    { tasks: [crashed(0)], started: '', isReplaced: true, ...presumed },
    mayMove,
  ],
  ['that version’s tasks aren’t replaced', { tasks: [crashed(0)], started: '', ...presumed }],
  [
    'that version has fewer tasks afterwards',
    { tasks: [ended, { ...crashed(0), slot: 2 }], isReplaced: true, ...presumed },
    unused('a'),
  ],
);

const forgotten = 'The task history no longer shows where shop_db ran';
const answering = (a: VolumeSummary[], b: VolumeSummary[]) => ({ nodes: { a: { volumes: a }, b: { volumes: b } } });

function unseen(nodeID: string, more: Partial<UnseenNode> = {}) {
  const node: UnseenNode = {
    topic: 'volumes',
    serviceIDs: ['shop_db'],
    nodeID,
    reason: say('{0}', 'No route.'),
    hangs: false,
  };
  return { cluster: { unseen: [{ ...node, ...more }] } };
}

const scaledUp: ChangeInput = {
  service: { ...postgres, replicas: 0 },
  edit: { replicas: 1 },
  started: 'a',
  isReplaced: false,
};

const forgottenTasks = table(
  inPlan,
  ['a database is scaled up from 0', scaledUp, `harm: ${forgotten}`],
  ['it has always had one node', { service: only('a') }],
  ['it is now constrained to one node', { edit: only('a') }, `doubt: ${forgotten}`],
  ['the nodes show which of them has the volume', answering([localVolume], []), mayMove],
  ['no node has the volume', answering([], [])],
  ['the nodes can’t show a folder', { ...answering([], []), ...mounting(folder('/srv/rows')) }, forgotten],
);

const withoutAdvice = /^(?!.*FIX:)/s;

const unseenNodes = table(
  inPlan,
  [
    'the node with the data didn’t answer',
    { ...update, ...unseen('a') },
    "FIX: Swarmscope didn't see the volumes of a.",
  ],
  ['another node didn’t answer', unseen('b'), withoutAdvice],
  ['the question was about another service', unseen('a', { serviceIDs: ['shop_web'] }), withoutAdvice],
  ['the data is in a folder', mounting(folder('/srv/rows')), withoutAdvice],
  ['the place doesn’t matter', { edit: mountedAt('/var/lib/postgres/data') }, withoutAdvice],
);

const sharedStorage = table(
  inPlan,
  [
    'only the old task’s node has the volume on a file server',
    { ...update, ...answering([nfsVolume], [localVolume]) },
    'harm: shop_db may start on b without its data',
  ],
  ['the other node would create a local volume', answering([nfsVolume], []), 'may start on b'],
  ['the other node has the same volume', answering([nfsVolume], [nfsVolume])],
  ['the other node didn’t answer', { nodes: { b: { volumes: undefined } } }],
  ['no task starts', { started: '' }],
);

const ofStack: Mount = { ...rows, VolumeOptions: { Labels: withStackLabel('shop', {}) } };

const orphanedVolumes = table(
  inPlan,
  [
    'a removed stack has left its volume on one node',
    { service: { ...postgres, Mounts: [ofStack] }, isNew: true, started: 'b', ...answering([localVolume], []) },
    mayMove,
  ],
  ['a constraint chooses that node', { service: only('a') }],
  ['no node has the volume', answering([], [])],
  ['two nodes have it', { nodes: { c: { volumes: [localVolume] } } }],
  ['a node didn’t answer', { nodes: { b: { volumes: undefined } } }],
  ['the volume is external', mounting(rows)],
  ['another stack’s service mounts it', { others: { blog_db: { ...postgres, stack: 'blog' } } }],
);

const oldStack = {
  others: { shop_old: undefined, store_db: { ...postgres, stack: 'store' } },
  ...mounting(otherVolume),
};
const fromOtherStack = { ...oldStack, facts: { deployedStacks: new Map([['store', { services: {} }]]) } };

const renamedServices = table(
  inPlan,
  [
    'a database gets a new name, and may start on another node',
    { ...update, ...asNewService, others: { shop_old: postgres } },
    mayMove,
  ],
  ['the deployment prunes the old service', { others: { shop_old: { isRemoved: true } } }, mayMove],
  ['the files still have the old service', { keepsOthers: true }],
  ['the new service has another volume', mounting(otherVolume)],
  ['the old service belongs to another stack', { others: { shop_old: { stack: 'blog' } } }],
  ['the change isn’t a deployment', { facts: { stack: '' }, others: { shop_old: { stack: '' } } }],
  ['the service is only updated, and the other one stays', { isNew: false, stopped: 'b', service: only('b') }],
  [
    'the whole stack is renamed',
    { ...oldStack, facts: { earlier: { renamed: new Map([['shop', 'store']]), stacks: [] } } },
    exchanged,
  ],
  ['the service moves here from another stack', fromOtherStack, exchanged],
  ['the other stack isn’t deployed with this one', oldStack],
  [
    'the service comes from another stack, and a node has an unused volume of the new name',
    {
      ...fromOtherStack,
      ...mounting({ ...ofStack, Source: 'tables' }),
      ...answering([], [{ ...localVolume, Name: 'tables' }]),
    },
    exchanged,
  ],
);

const removing = (settings: Settings) => ({ others: { shop_old: settings } });

const removedServices = table(
  inPlan,
  [
    'a database is removed',
    { service: application, isNew: true, others: { shop_old: { ...postgres, isRemoved: true } } },
    'note: The service shop_old no longer runs on a',
  ],
  ['its volume is anonymous', removing({ Mounts: [anonymous] }), 'note: The service shop_old loses its data'],
  ['its storage is shared', removing({ Mounts: [onFileServer] })],
  ['it is a job', removing(job)],
  ['another service takes over its volume', { started: 'a', service: { Mounts: [rows], ...only('a') } }],
);

const secondDatabase = 'A new replica of shop_db may start as a second, empty database';
const grown: ChangeInput = { service: postgres, edit: { replicas: 2 }, kept: 'a', started: 'b', isReplaced: false };

const secondReplica = table(
  inPlan,
  ['a database gets a second replica', grown, `harm: ${secondDatabase}`],
  ['the image isn’t a database', { service: application }],
  ['the earlier version is only simulated', presumed, secondDatabase],
  ['it had two replicas before', { kept: 'ab', edit: { replicas: 3 } }],
  ['no second task starts', { started: '' }],
  ['the service wants one replica', { edit: { replicas: 1 } }],
  ['both use one volume on one node', { service: only('a') }],
  ['each slot on that node has its own volume', { service: { ...only('a'), Mounts: [perSlot] } }, secondDatabase],
  [
    'each task on that node has an anonymous volume',
    { service: { ...only('a'), Mounts: [anonymous] } },
    secondDatabase,
  ],
  ['the storage may be shared', mounting(mayBeShared), 'doubt'],
);

/** Each text is `CLAUSE (STORAGE): SUMMARY`. After it, `IF INVENTED:` has the words for a swarm with unknown nodes. */
const summarize = (input: ChangeInput): string[] =>
  problemsOnCopy(buildChange(input), dataLeftBehind)
    .filter(isDataProblem)
    .map((problem) => {
      const { clause, storage, summary } = problem;
      const doubted = doubtPlace(problem).clause;
      return `${clause} (${storage}): ${english(summary)}${doubted ? `\nIF INVENTED: ${doubted}` : ''}`;
    });

const summaries = table(
  summarize,
  [
    'a plan sums up a possible move',
    update,
    /^data may stay behind \(node\): volume rows on a, if shop_db starts on another node$/,
  ],
  [
    'the move is certain',
    { edit: only('b') },
    'data stays behind (node): volume rows on a\nIF INVENTED: data may stay',
  ],
  [
    'the storage may be shared',
    { edit: only('b'), ...mounting(mayBeShared) },
    /^data may stay.*unless the nodes share/,
  ],
  [
    'the service no longer mounts such a folder',
    remounting([mayBeShared], []),
    /^data stays behind \(unknown\): folder \S+ on a$/,
  ],
  ['the service no longer mounts a shared volume', remounting([onFileServer], []), /\(shared\): volume rows$/],
  ['the volume is anonymous', mounting(anonymous), /\(anonymous\): the data .* is lost/],
  ['the node is forgotten', { ...scaledUp, stopped: '' }, 'on one of several nodes (a, b), if shop_db starts'],
  ['a second replica starts', { ...grown, stopped: '' }, secondDatabase],
);

const day = 86_400;
const successor: Run = { node: 'b', from: 100 };
const history = (first: Partial<Run>, last: Partial<Run> = {}) => ({
  tasks: [
    { ...ended, ...first },
    { ...successor, ...last },
  ],
});
const neighbourOn = (node: string) => ({ tasks: [ended, successor, { node, slot: 2 }], service: { replicas: 2 } });
const moved: ReportInput = { service: postgres, ...history({}) };

const movesInSwarm = table(
  inReport(dataLeftBehind),
  [
    'a database has moved to another node',
    moved,
    /^harm: The service shop_db has moved from a to b, and.*FIX: Constrain/s,
  ],
  ['it has restarted on its node', history({ node: 'b' })],
  ['it has returned', { tasks: [ended, { ...successor, stage: 'shutdown' }, { node: 'a', from: 200 }] }],
  [
    'it crashed on the other node, and is returning',
    { ...mounting(perSlot), tasks: [ended, crashed(100), { node: 'a', stage: 'preparing', from: 200 }] },
  ],
  ['each slot has stayed with its own volume', { service: { replicas: 2, Mounts: [perSlot] }, tasks: runningOn('ab') }],
  [
    'it got the volume before the move',
    { tasks: [{ ...ended, node: 'b', spec: { Mounts: [] } }, { ...ended, from: 50 }, successor] },
    'from a to b',
  ],
  ['the new task has ended too', history({}, { stage: 'shutdown' })],
  ['the old task crashed at its start', history({ stage: 1, to: 1 })],
  ['the old task didn’t mount the volume yet', history({ spec: { Mounts: [] } })],
  [
    'a later task was rejected on the old node',
    { tasks: [ended, successor, { node: 'a', stage: 'rejected', from: 200 }, { node: 'b', from: 300 }] },
    'harm',
  ],
  ['the old node has left the swarm', history({ node: 'z' })],
  ['the service is global', { service: global }],
  ['the service is a job', { service: job }],
  ['the storage is shared', mounting(onFileServer)],
  ['the storage may be shared', mounting(mayBeShared), /^note.*unless the nodes share/],
  ['only one of two mounts may be shared', mounting(rows, folder('/mnt/a', '/files')), 'its data in rows stayed'],
  ['the move is older than a week', { now: 8 * day }, 'note'],
  ['another replica uses the volume on the old node', neighbourOn('a')],
  ['that replica has its own volume', { ...neighbourOn('a'), service: { replicas: 2, Mounts: [perSlot] } }, 'harm'],
  ['another replica runs on the new node', neighbourOn('b'), 'FIX: Copy the data from a'],
  ['the old node is drained', { nodes: { a: { availability: 'drain' } } }, 'FIX: First set the availability of a'],
  ['the old node is down', { nodes: { a: { state: 'down' } } }, 'and its engine. Constrain'],
  [
    'the old node is down and drained',
    { nodes: { a: { state: 'down', availability: 'drain' } } },
    'Then set its availability',
  ],
  ['a constraint excludes the old node', { service: only('b') }, 'constraints now exclude the node a'],
);

/** Each mount has had one task on the same node, for 100 seconds. The last one runs. */
const mountedInTurn = (...mounts: Mount[]) => ({
  tasks: mounts.map(
    (mount, index): Run => ({
      node: 'a',
      stage: index === mounts.length - 1 ? 'running' : 'shutdown',
      from: 100 * index,
      spec: { Mounts: [mount] },
    }),
  ),
  service: { ...postgres, Mounts: mounts.slice(-1) },
});
const remounted = mountedInTurn(rows, otherVolume);

const mountsInSwarm = table(
  inReport(dataLeftBehind),
  ['a database has got another volume', remounted, /^harm.*now mounts tables .* volume rows\./],
  ['it has restarted since', mountedInTurn(rows, otherVolume, otherVolume), 'harm'],
  ['it has no named volume now', mountedInTurn(rows, anonymous), 'no longer mounts the volume rows'],
  ['it has kept its volume', mountedInTurn(rows, rows)],
  ['it has returned to its volume', mountedInTurn(rows, otherVolume, rows)],
  ['its spec has returned to the volume', mounting(rows)],
  [
    'its running task has returned to the volume',
    { ...mountedInTurn(rows, otherVolume, rows), ...mounting(otherVolume) },
  ],
  ['the old volume was anonymous', mountedInTurn(anonymous, otherVolume)],
  ['no task runs', { tasks: remounted.tasks.map((run) => ({ ...run, ...ended })) }],
  ['the service is a job', { service: job }],
  ['the change is older than a week', { now: 8 * day }, 'note'],
);

/** `since` is the time of a change, after which the editor looks for its effects. */
function findSince({ since, ...input }: ReportInput & { readonly since: number }): string[] {
  const [swarm, { services }] = buildReport(input);
  return movedFromData(swarm, services, Date.parse(at(since))).map(describeProblem);
}

const effectsOfChange = [moved, remounted].map((input) =>
  table(
    findSince,
    [`a change has ${input === moved ? 'moved' : 'remounted'} a database`, { ...input, since: 50 }, 'harm'],
    ['that happened before the change', { since: 200 }],
  ),
);

export const tables = [
  replacedTasks,
  changedMounts,
  bypassedMounts,
  stoppedService,
  forgottenTasks,
  unseenNodes,
  sharedStorage,
  orphanedVolumes,
  renamedServices,
  removedServices,
  secondReplica,
  summaries,
  movesInSwarm,
  mountsInSwarm,
  ...effectsOfChange,
];
