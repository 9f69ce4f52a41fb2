import type { Example } from '../check/testing/example';
import { services } from '../check/testing/example';
import { inProject } from '../syntax/testing/project';
import { table } from '../testing/table';
import { needsManager } from './needs-manager';
import { traefik, withFlags, withProxy, withServices } from './testing/traefik';

export const examples: readonly Example[] = [
  {
    bad: services(
      'proxy: {image: "traefik:v3", command: --providers.swarm=true, volumes: ["/var/run/docker.sock:/var/run/docker.sock"]}',
    ),
    marks: 'proxy',
    fine: services(
      'proxy: {image: "traefik:v3", command: --providers.docker=true, volumes: ["/var/run/docker.sock:/var/run/docker.sock"]}',
    ),
  },
  {
    bad: services(
      'see: {image: dockersamples/visualizer, volumes: ["/var/run/docker.sock:/var/run/docker.sock"], deploy: {replicas: 1}}',
    ),
    marks: 'see',
    fine: services(
      'see: {image: dockersamples/visualizer, volumes: ["/var/run/docker.sock:/var/run/docker.sock"], deploy: {placement: {constraints: [node.role==manager]}}}',
    ),
  },
];

const volumes = ['/var/run/docker.sock:/var/run/docker.sock'];
const placed = (constraint: string) => withProxy({ deploy: { placement: { constraints: [constraint] } } });
const asking = (host: string) => [`--providers.swarm.endpoint=tcp://${host}:2375`];

export const tables = [
  table(
    inProject(needsManager),
    [
      'a proxy that lists services may run on a worker',
      { ...withProxy(traefik('v3.6', { volumes })), isOneNode: false },
      /^harm at proxy: .* On a worker.*node.role == manager/s,
    ],
    ['it is constrained to managers', placed('node.role == manager')],
    ['its constraint is an unset variable', placed('$WHERE')],
    ['its constraint allows workers', placed('node.platform.os == linux'), 'harm at'],
    ['it doesn’t mount the socket', withProxy({ volumes: undefined })],
    ['it lists only containers', withFlags('--providers.docker')],
    ['all nodes are managers', { cluster: { nodes: [{ name: 'a', role: 'manager' }] } }],
    ['the swarm seems to have one node', { isOneNode: true }, 'warning at'],
    [
      'the change has removed the constraint',
      { isOneNode: true, earlier: placed('node.role == manager').stack },
      'harm at',
    ],
    [
      'the project states that there is one node',
      { isOneNode: true, isOneNodeStated: true, earlier: placed('node.role == manager').stack },
      'warning at',
    ],
  ),
  table(
    inProject(needsManager),
    [
      'a proxy lists services through a socket proxy',
      withServices({
        socket: { image: 'tecnativa/docker-socket-proxy', volumes },
        proxy: traefik('v3.6', { command: asking('socket') }),
      }),
      'through "socket"',
    ],
    ['it asks another engine', withFlags(...asking('manager.test'))],
    [
      'the client lists no services',
      withProxy({ image: 'shop', command: undefined, environment: { DOCKER_HOST: 'tcp://socket:2375' } }),
    ],
  ),
];
