import type { Example } from '../check/testing/example';
import { service } from '../check/testing/example';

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
