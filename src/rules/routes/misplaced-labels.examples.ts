import type { Example } from '../check/testing/example';
import { service, services } from '../check/testing/example';
import { inProject } from '../syntax/testing/project';
import { table } from '../testing/table';
import { misplacedLabels } from './misplaced-labels';
import {
  disable,
  enable,
  rule,
  swarmProvider,
  traefik,
  unreadFile,
  withFlags,
  withProxy,
  withServices,
} from './testing/traefik';

const behindTraefik = (labels: string, more = '') =>
  services(
    'proxy: {image: "traefik:v3", command: --providers.swarm, deploy: {placement: {constraints: [node.role == manager]}}}',
    `web: {image: nginx, deploy: {labels: [${labels}]}${more}}`,
  );

const route = '"traefik.http.routers.w.rule=Path(`/`)"';

export const examples: readonly Example[] = [
  {
    bad: behindTraefik('', `, labels: [${route}]`),
    marks: 'labels',
    fine: behindTraefik('', `, labels: [${route}]`).replace('.swarm', '.docker'),
    reveals: 'missing-port-label',
  },
  {
    bad: service('labels: [com.df.notify=true]'),
    marks: 'labels',
    fine: service('deploy: {labels: [com.df.notify=true]}, labels: [x=y]'),
  },
];

const deployed = (labels: string[]) => withServices({ web: { deploy: { labels } } });
const ofContainers = (...labels: string[]) => withServices({ web: { labels } });

export const tables = [
  table(
    inProject(misplacedLabels),
    [
      'a router’s labels are on the containers',
      withServices({ web: { image: 'nginx', labels: [rule] }, proxy: traefik() }),
      /^harm at labels: .*deploy:\n +labels:/s,
    ],
    ['the labels aren’t for a proxy', ofContainers('team=shop')],
    ['the service has labels for Traefik too', deployed([enable])],
    ['the service has only other labels', deployed(['team=shop']), 'harm at'],
    ['Traefik reads containers too', withFlags(swarmProvider, '--providers.docker')],
    ['no Traefik is known', withProxy(undefined)],
    [
      'no Traefik is known, but the service is meant for a swarm',
      withServices({ proxy: undefined, web: { deploy: { replicas: 2 } } }),
      'note at',
    ],
    ['a file may replace Traefik’s flags', withProxy(unreadFile), 'warning at'],
    ['a shell starts Traefik', withFlags('sh', '-c', `traefik ${swarmProvider}`), 'harm at'],
    [
      'a known file has the swarm’s provider',
      { ...withProxy({ volumes: ['./traefik.yml:/traefik.yml'] }), files: { 'traefik.yml': 'providers: {swarm: {}}' } },
      'harm at',
    ],
    ['the labels define no router', ofContainers(enable), 'warning at'],
    ['they turn the route off', ofContainers(rule, disable), 'warning at'],
    [
      'they are for Docker Flow',
      withServices({ proxy: undefined, web: { labels: ['com.df.notify=true'] } }),
      'warning at',
    ],
  ),
];
