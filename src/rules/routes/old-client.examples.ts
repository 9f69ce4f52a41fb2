import type { Example } from '../check/testing/example';
import { service, services } from '../check/testing/example';
import { inProject, web } from '../syntax/testing/project';
import { table } from '../testing/table';
import { oldClient } from './old-client';

const asking = (image: string) =>
  service(`image: ${image}, volumes: ["/var/run/docker.sock:/var/run/docker.sock"]`).replace('image: nginx, ', '');

export const examples: readonly Example[] = [
  { engine: '29', bad: asking('traefik:v3.5'), marks: 'traefik:v3.5', fine: asking('traefik:v3.6') },
  { engine: '29', bad: asking('traefik:1.7.34'), marks: 'traefik:1.7.34', fine: asking('traefik:2.11.31') },
  { engine: '29', bad: asking('traefik:v3.6.0'), marks: 'traefik:v3.6.0', fine: asking('traefik') },
  { engine: '29', bad: asking('containrrr/watchtower'), marks: 'containrrr/watchtower', fine: asking('traefik:v4') },
  {
    engine: '29',
    bad: services('ui: {image: portainer/portainer-ce:2.18.4}'),
    marks: 'portainer/portainer-ce:2.18.4',
    fine: services('ui: {image: portainer/portainer-ce:2.19.0}'),
  },
  {
    engine: '29',
    bad: service('environment: [DOCKER_API_VERSION=1.39]'),
    marks: 'DOCKER_API_VERSION=1.39',
    fine: service('environment: {DOCKER_API_VERSION: "1.40"}'),
  },
];

const image = (name: string) => web({ image: name });
const asks = (version: string) => web({ image: 'shop', environment: { DOCKER_API_VERSION: version } });
const swarm = (more: object) => ({ engine: undefined, cluster: { snapshot: 1, ...more } });

export const tables = [
  table(
    inProject(oldClient),
    [
      'Traefik 3.5 asks Docker 29',
      { ...web({ image: 'traefik:v3.5', volumes: ['/var/run/docker.sock:/var/run/docker.sock'] }), engine: '29' },
      /^harm at traefik:v3.5: Docker 29 refuses .* 1.24 .* 1.40\.\n/,
    ],
    ['the engine is Docker 28', { engine: '28.5' }],
    ['Traefik has no socket', web({ volumes: undefined })],
    ['it is the last old release', image('traefik:v3.6.0'), 'harm at'],
    ['it is the first mended one', image('traefik:v3.6.1')],
    ['its tag means the newest patch', image('traefik:v3.6')],
    ['the program isn’t known to be old', image('shop')],
    ['no release of the program is mended', image('containrrr/watchtower'), 'version 1.25'],
    [
      'the program may ask through an agent',
      web({ image: 'portainer/portainer-ce:2.18.4', volumes: undefined }),
      'version 1.37',
    ],
    ['a variable asks for an old version', asks('v1.39'), /^harm at v1.39: .* version 1.39/],
    ['it asks for the oldest supported one', asks('1.40')],
    ['the engine’s version is unknown', { engine: undefined }, /^doubt .* --engine/],
    ['the swarm shows its version', swarm({ engine: '29.1.3' }), /^harm .* Docker 29.1.3 .* 1.44/],
    ['the swarm shows only its oldest API version', swarm({ minApiVersion: '1.44' }), 'harm at'],
    ['the manager accepts old clients', swarm({ engine: '29.1.3', minApiVersion: '1.24' })],
    [
      'a chosen engine outweighs the manager',
      { cluster: { snapshot: 1, engine: '29.1.3', minApiVersion: '1.24' } },
      'harm at',
    ],
    ['the manager shows both', swarm({ engine: '29.1.3', minApiVersion: '1.41' }), /Docker 29.1.3 refuses .* is 1.41/],
  ),
];
