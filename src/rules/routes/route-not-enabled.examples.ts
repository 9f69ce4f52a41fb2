import type { Example } from '../check/testing/example';
import { services } from '../check/testing/example';
import { inProject } from '../syntax/testing/project';
import { table } from '../testing/table';
import { routeNotEnabled } from './route-not-enabled';
import {
  elsewhere,
  enable,
  onlyEnabled,
  routedWith,
  rule,
  swarmProvider,
  unreadFile,
  withFlags,
  withLabels,
  withProxy,
  withServices,
} from './testing/traefik';

const traefik = (tag: string, flags = '', more = '') =>
  `proxy: {image: "traefik:${tag}", command: [--entrypoints.web.address=:80, ${flags}], ${more}}`;

const labelled = (label: string, name = 'web') =>
  `${name}: {image: nginx, deploy: {labels: [${JSON.stringify(label)}]}}`;

const router = (name: string, host: string) => `traefik.http.routers.${name}.rule=Host(\`${host}\`)`;

export const examples: readonly Example[] = [
  {
    bad: services(traefik('v3.6', '--providers.swarm.exposedByDefault=false'), labelled(router('web', 'a'))),
    marks: JSON.stringify(router('web', 'a')),
    fine: services(traefik('v3.6', '--providers.swarm'), labelled(router('web', 'a'))),
  },
];

const strict = { command: [onlyEnabled] };
const edge = { networks: { default: { external: true, name: 'edge' } } };

export const tables = [
  table(
    inProject(routeNotEnabled),
    [
      'Traefik reads only enabled services, and a route lacks the label',
      routedWith([rule], strict),
      /^harm at traefik.*- traefik.enable=true/s,
    ],
    ['it has the label', withLabels(rule, enable)],
    ['the label is on the containers', withServices({ web: { labels: [enable] } })],
    ['the service is scaled to 0', withServices({ web: { deploy: { replicas: 0 } } })],
    ['the service has no rule', withLabels('traefik.http.routers.web.tls=true')],
    ['its rule is one of Traefik 1', withLabels('traefik.frontend.rule=Host:a.test')],
    ['no Traefik is known', withProxy(undefined)],
    ['Traefik reads all services', withFlags(swarmProvider)],
    ['it reads only containers', withFlags('--providers.docker.exposedByDefault=false')],
    ['a file may replace its flags', withProxy(unreadFile)],
    ['it is on another network', withProxy(elsewhere)],
    [
      'it is in another stack',
      {
        ...withServices({ proxy: undefined }, edge),
        beside: [{ services: { proxy: { image: 'traefik:v3.6', ...strict } }, ...edge }],
      },
      'harm at',
    ],
  ),
];
