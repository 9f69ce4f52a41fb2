import type { Example } from '../check/testing/example';
import { inFiles } from '../testing/finders';
import { table } from '../testing/table';
import { localPath } from './local-path';
import { db as app, constrained } from './testing/files';

const db = (more = '', mount = 'data:/var/lib/mysql', volume = '') =>
  `services:\n  db:\n    image: mysql\n    volumes: ["${mount}"]\n${more}volumes: {data: {${volume}}}\n`;

const deploy = (text: string) => `    deploy: {${text}}\n`;

const on = (constraint: string) => deploy(`placement: {constraints: [${constraint}]}`);

export const examples: readonly Example[] = [
  { bad: db('', './site:/site:ro'), marks: '"./site:/site:ro"', fine: db('', '/srv/site:/site:ro') },
  { bad: db('', './a.conf:/a.conf'), marks: '"./a.conf:/a.conf"', fine: db(on('node.id == a'), './a.conf:/a.conf') },
  { bad: db(deploy('mode: global'), './a:/a'), marks: '"./a:/a"', fine: db(deploy('mode: global'), '/srv/a:/a') },
];

const mounting = (mount: string | object, more: object = {}) => app({ volumes: [mount], ...more });
const settings = (source: string) => `${source}:/etc/app.conf`;
const uploads = './uploads:/uploads';
const global = { deploy: { mode: 'global' } };

/** Its placement shows that the swarm has several nodes. */
const worker = { image: 'acme/worker', ...constrained('node.role == worker') };
const manager = { name: 'm', role: 'manager' };

export const tables = [
  table(
    inFiles(localPath),
    [
      'a service mounts settings from the checkout',
      { stack: { services: { db: { image: 'acme/app', volumes: [settings('./app.conf')] }, worker } } },
      /^harm.*The path "\.\/app\.conf"/,
    ],
    ['the path is absolute', mounting(settings('/srv/app.conf'))],
    ['the path is in the home folder', mounting(settings('~/app.conf')), 'harm'],
    [
      'the mount has the long form',
      mounting({ type: 'bind', source: './app.conf', target: '/etc/app.conf' }),
      '"./app.conf"',
    ],
    ['the mount is a volume', app({ volumes: ['pages:/cache'] }, { volumes: { pages: {} } })],
    ['an unset variable has the file’s name', mounting(settings('./$NAME.conf')), 'harm'],
    ['an unset variable has the target', mounting('./app.conf:/etc/$NAME.conf')],
    ['the folder has data', mounting(uploads)],
    ['a global service needs the data on each node', mounting(uploads, global), 'harm'],
    ['a global service has its data in the home folder', mounting('~/uploads:/uploads', global)],
    [
      'a global service runs on one node',
      mounting(uploads, { deploy: { mode: 'global', ...constrained('node.id == a').deploy } }),
    ],
    ['only workers may run the service with the data', mounting(uploads, constrained('node.role == worker')), 'harm'],
    ['no manager may run the service with the data', mounting(uploads, constrained('node.role != manager')), 'harm'],
    ['only one worker may run it', app(constrained('node.role == worker', 'node.hostname == a'))],
    ['only managers may run it', app(constrained('node.role == manager')), 'note'],
    ['a label chooses its node', app(constrained('node.labels.app == 1'))],
    ['a constraint chooses only the system', app(constrained('node.platform.os == linux')), 'harm'],
    ['a constraint only excludes a node', app(constrained('node.hostname != a')), 'harm'],
    ['an unset variable has a constraint', app(constrained('node.role == $ROLE'))],
    ['nothing suggests a second node', { stack: { services: { worker: undefined } } }, 'warning'],
    ['the swarm has one node', { cluster: { nodes: [manager] } }],
    ['the swarm has two nodes', { cluster: { nodes: [manager, { name: 'w' }] } }, 'harm'],
    ['the service has no replica', app({ deploy: { replicas: 0 } })],
    ['the service is a job', app({ deploy: { mode: 'replicated-job' } })],
  ),
];
