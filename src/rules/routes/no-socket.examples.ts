import type { Example } from '../check/testing/example';
import { services } from '../check/testing/example';
import { inProject } from '../syntax/testing/project';
import { table } from '../testing/table';
import { noSocket } from './no-socket';
import { traefik, withFlags, withProxy } from './testing/traefik';

export const examples: readonly Example[] = [
  {
    bad: services(
      'proxy: {image: "traefik:v3", command: --providers.swarm=true, deploy: {placement: {constraints: [node.role==manager]}}}',
    ),
    marks: 'proxy',
    fine: services(
      'proxy: {image: "traefik:v3", command: "--providers.swarm=true --providers.swarm.endpoint=tcp://socket:2375"}',
    ),
  },
  {
    bad: services(
      'see: {image: dockersamples/visualizer, volumes: ["/etc/localtime:/etc/localtime:ro"], deploy: {placement: {constraints: [node.role==manager]}}}',
    ),
    marks: 'see',
    fine: services('see: {image: dockersamples/visualizer, environment: {DOCKER_HOST: "tcp://socket:2375"}}'),
  },
];

const mounting = (mount: string) => withProxy({ volumes: [mount] });

export const tables = [
  table(
    inProject(noSocket),
    [
      'a proxy that lists services has no socket',
      withProxy(traefik()),
      /^harm at proxy: .*volumes:\n +- \/var\/run\/docker.sock:/s,
    ],
    ['it mounts the socket', mounting('/var/run/docker.sock:/var/run/docker.sock')],
    ['it asks another engine', withFlags('--providers.swarm.endpoint=tcp://socket:2375')],
    ['it lists no services', withFlags('--api')],
    ['a variable names the socket’s source', mounting('$SOCKET:/var/run/docker.sock')],
    ['a variable names another mount', mounting('$CERTS:/certs'), 'harm at'],
    ['the source is a wrong path', mounting('/var/run/docker:/var/run/docker.sock'), 'harm at'],
  ),
];
