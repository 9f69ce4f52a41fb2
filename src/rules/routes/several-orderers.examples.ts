import type { Example } from '../check/testing/example';
import { services } from '../check/testing/example';
import { inProject } from '../syntax/testing/project';
import { table } from '../testing/table';
import { severalOrderers } from './several-orderers';
import { withFlags, withProxy } from './testing/traefik';

const traefik = (tag: string, flags = '', more = '') =>
  `proxy: {image: "traefik:${tag}", command: [--entrypoints.web.address=:80, ${flags}], ${more}}`;

const acme = '--certificatesresolvers.le.acme.tlschallenge';

export const examples: readonly Example[] = [
  {
    bad: services(traefik('v3.6', acme, 'deploy: {replicas: 3}')),
    marks: '3',
    fine: services(traefik('v3.6', '', 'deploy: {replicas: 3}')),
  },
];

const everywhere = (...constraints: string[]) =>
  withProxy({ deploy: { replicas: undefined, mode: 'global', placement: { constraints } } });
const ordering = { image: 'traefik:v3.6', command: [acme], deploy: { replicas: 2 } };
const cluster = {
  nodes: [
    { name: 'm', role: 'manager' },
    { name: 'w', role: 'worker' },
  ],
};

export const tables = [
  table(
    inProject(severalOrderers),
    ['two tasks of Traefik order certificates', withProxy(ordering), /^harm at 2: .* didn’t order it/],
    ['it has one task', withProxy({ deploy: undefined })],
    ['it orders none', withFlags('--api')],
    [
      'it uses the HTTP challenge',
      withFlags('--certificatesresolvers.le.acme.httpchallenge.entrypoint=web'),
      'harm at 2',
    ],
    [
      'it uses the DNS challenge',
      withFlags('--certificatesresolvers.le.acme.dnschallenge.provider=manual'),
      /^warning .* several times/,
    ],
    ['it runs on each node of an unknown swarm', everywhere(), 'note at global'],
    ['the swarm is known, but not its nodes', { ...everywhere(), cluster: { networks: [] } }, 'note at global'],
    ['it runs on one named node', everywhere('node.hostname == m')],
    ['it runs on each of two nodes', { ...everywhere(), cluster }, 'harm at global'],
    ['it runs on the only manager', { ...everywhere('node.role == manager'), cluster }],
    [
      'it is in another stack, under the name of a service here',
      { ...withProxy({ image: 'nginx' }), beside: [withProxy(ordering).stack] },
    ],
  ),
];
