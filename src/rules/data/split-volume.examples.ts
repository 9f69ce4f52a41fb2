import type { Example } from '../check/testing/example';
import { services } from '../check/testing/example';
import { inFiles } from '../testing/finders';
import { table } from '../testing/table';
import { splitVolume } from './split-volume';
import { constrained, nfsOptions } from './testing/files';
import { inReport, runningOn, volume } from './testing/swarm';

const sharing = (first: string, second: string, image = 'acme/app', volume = '') =>
  `${services(
    `a: {image: ${image}, volumes: ["data:/data"], deploy: {placement: {constraints: [${first}]}}}`,
    `b: {image: ${image}, volumes: ["data:/data:ro"], deploy: {placement: {constraints: [${second}]}}}`,
  )}volumes: {data: {${volume}}}\n`;

const apart = ['node.hostname==a', 'node.hostname==b'] as const;

export const examples: readonly Example[] = [
  {
    bad: sharing('node.labels.a==1', ''),
    marks: '"data:/data:ro"',
    fine: sharing('node.labels.a==1', 'node.labels.a == 1'),
  },
  { bad: sharing(...apart), marks: '"data:/data:ro"', fine: sharing(...apart, 'zookeeper') },
  {
    bad: sharing(...apart, 'n8nio/n8n'),
    marks: '"data:/data:ro"',
    fine: sharing(...apart, 'n8nio/n8n', 'driver_opts: {type: nfs}'),
  },
];

const app = { image: 'acme/app', volumes: ['uploads:/uploads'] };
const placed = (web: object, worker = web) => ({ stack: { services: { web, worker } } });
const running = { Image: 'acme/app:1', Mounts: [volume('uploads', '/uploads')] };

export const tables = [
  table(
    inFiles(splitVolume),
    [
      'two services of a volume may run anywhere',
      { stack: { services: { web: app, worker: app }, volumes: { uploads: {} } } },
      /^warning.*"web", "worker" mount "uploads"/,
    ],
    ['both are constrained to one node', placed(constrained('node.hostname == a'))],
    ['only one is constrained', placed(constrained('node.hostname == a'), {}), 'warning'],
    ['both run on managers', placed(constrained('node.role == manager')), 'note'],
    ['one is global', placed({ deploy: { mode: 'global' } }, {})],
    ['an unset variable has a constraint', placed(constrained('node.hostname == $NODE'), {})],
    ['the storage is shared', { stack: { volumes: { uploads: { driver_opts: nfsOptions } } } }],
  ),
  table(
    inReport(splitVolume),
    [
      'two services of a volume run on different nodes',
      { service: running, tasks: runningOn('a'), others: { shop_worker: { ...running, on: 'b' } } },
      'warning: The services shop_db, shop_worker mount',
    ],
    ['they run on one node', { tasks: runningOn('b') }],
    ['one is global', { service: { mode: { Global: {} } } }],
    ['neither is examined', { scope: { services: [] } }],
  ),
];
