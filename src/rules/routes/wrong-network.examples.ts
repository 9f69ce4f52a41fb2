import { serviceOf } from '../../trials/connections/manager/testing/facts';
import type { Example } from '../check/testing/example';
import { services } from '../check/testing/example';
import { inProject } from '../syntax/testing/project';
import { table } from '../testing/table';
import { inSymptom, overlay } from './testing/symptoms';
import {
  disable,
  enable,
  rule,
  swarmProvider,
  traefik,
  unreadFile,
  withFlags,
  withLabels,
  withProxy,
  withServices,
} from './testing/traefik';
import { wrongNetwork } from './wrong-network';

const behindTraefik = (labels: string, more = '') =>
  services(
    'proxy: {image: "traefik:v3", command: --providers.swarm, deploy: {placement: {constraints: [node.role == manager]}}}',
    `web: {image: nginx, deploy: {labels: [${labels}]}${more}}`,
  );

const route = '"traefik.http.routers.w.rule=Path(`/`)"';

const twoNetworks = (labels: string) => `${behindTraefik(labels, ', networks: [back, default]')}networks: {back: {}}\n`;

const configured = (mount: string, folder: string) =>
  `${twoNetworks(route).replace('command: --providers.swarm', mount)}configs: {main: {file: DIR/traefik.yml}}\n`.replaceAll(
    'DIR',
    folder,
  );

const files = {
  '/stack/plain/traefik.yml': btoa('providers:\n  swarm:\n    # network: s_default\n    network: ""\n'),
  '/stack/named/traefik.yml': btoa('providers:\r\n  swarm:\r\n    network: s_default\r\n'),
  '/stack/named/own.toml': btoa('[providers.swarm]\nnetwork = "s_default"\n'),
  '/stack/tasks.conf': btoa('allow 192.0.2.1; proxy_pass http://tasks.api:80;'),
  '/stack/both.conf': btoa('proxy_pass http://api/a; set $to "http://api:80"; proxy_pass $to$request_uri;'),
  '/stack/apart.conf': btoa(
    'proxy_pass http://api; set $to api; proxy_pass http://$to:81; set $to other; proxy_pass http://$to;',
  ),
  '/stack/vip.conf': btoa('allow 127.0.0.1; proxy_pass http://api; server tasks.api resolve; # server tasks.api;'),
};

const named = (labels: string) => twoNetworks(labels).replace('{back: {}}', '{back: {}, default: {name: edge}}');

export const examples: readonly Example[] = [
  { bad: named(route), marks: 'networks', fine: named(`${route}, "traefik.swarm.network=edge"`), repairs: true },
  { bad: twoNetworks(route), marks: 'networks', fine: twoNetworks(`${route}, traefik.swarm.network=s_default`) },
  {
    bad: twoNetworks(route),
    marks: 'networks',
    fine: twoNetworks(route).replace('.swarm', '.swarm.network=s_default'),
  },
  ...[
    'volumes: ["./DIR/traefik.yml:/etc/traefik/traefik.yml:ro"]',
    'volumes: ["./DIR:/etc/traefik/"]',
    'volumes: ["./DIR/own.toml:/own.toml"], command: --configFile=/own.toml',
    'configs: [{source: main, target: /traefik.yml}]',
  ].map((mount) => ({ files, bad: configured(mount, 'plain'), marks: 'networks', fine: configured(mount, 'named') })),
];

const onTwoNetworks = (labels: object, flag: string) =>
  withServices(
    {
      web: { image: 'nginx', networks: ['edge', 'back'], ...labels },
      proxy: traefik('v3.6', { command: [flag], networks: ['edge'] }),
    },
    { networks: { edge: {}, back: {} } },
  );
const staticFile = (text: string) => ({
  ...withProxy({ command: undefined, volumes: ['./traefik.yml:/traefik.yml'] }),
  files: { 'traefik.yml': text },
});
const forDocker = /^harm .*"traefik.docker.network=shop_edge"/;

export const tables = [
  table(
    inProject(wrongNetwork),
    [
      'Traefik is on one of a routed service’s two networks',
      onTwoNetworks({ deploy: { labels: [rule] } }, swarmProvider),
      /^harm at networks: .*FIXED:.*- traefik.swarm.network=shop_edge/s,
    ],
    ['it is on both', withProxy({ networks: ['edge', 'back'] })],
    ['it is on neither', withProxy({ networks: undefined })],
    ['a variable names the second network', withServices({ web: { networks: ['edge', '$BACK'] } })],
    ['a label names the network', withLabels(rule, 'traefik.swarm.network=shop_edge')],
    ['the labels define no router', withLabels(enable)],
    ['they turn the route off', withLabels(rule, disable)],
    ['a flag names the network', withFlags('--providers.swarm.network=shop_edge')],
    ['Traefik’s file names it', staticFile('providers: {swarm: {network: shop_edge}}')],
    ['that file names none', staticFile('providers: {swarm: {}}'), 'at networks'],
    ['an unread file may name it', withProxy(unreadFile), 'warning at'],
    ['Traefik has the swarm mode of version 2', withFlags('--providers.docker.swarmmode'), forDocker],
    ['its flags have no provider', withFlags('--api'), /^note .*traefik.swarm.network/],
    ['no Traefik is known', withProxy(undefined)],
    [
      'no Traefik is known, but a network is external',
      withServices({ proxy: undefined }, { networks: { edge: { external: true } } }),
      'note at',
    ],
    ['the stack’s name is unknown', { isUnnamed: true }, /STACK_edge.*NO FIX/s],
  ),
  table(
    inProject(wrongNetwork),
    [
      'Traefik reads the labels of containers on two networks',
      onTwoNetworks({ labels: [rule] }, '--providers.docker'),
      /^harm .*FIXED:.*`\)\n +- traefik.docker.network=shop_edge/s,
    ],
    ['that provider has a default network', withFlags('--providers.docker.network=shop_edge')],
    [
      'only the swarm’s provider has one',
      withFlags('--providers.docker', '--providers.swarm.network=shop_edge'),
      forDocker,
    ],
    ['the provider is off', withFlags('--providers.docker=false')],
    ['it is in swarm mode', withFlags('--providers.docker.swarmmode=true')],
    ['Traefik reads only services', withFlags(swarmProvider)],
    ['a file may replace its flags', withProxy(unreadFile)],
    ['it is Traefik 1', withProxy({ image: 'traefik:1.7', command: ['--docker'] })],
  ),
  table(
    inSymptom(wrongNetwork),
    [
      'a proxy calls a service on a network that they don’t share',
      {
        answer: 'gateway-timeout',
        client: serviceOf('proxy'),
        address: '10.0.2.7',
        holder: { kind: 'far', server: serviceOf('web'), network: overlay('back') },
        clientNetworks: [overlay('edge')],
      },
      /^confirmed: .*traefik.swarm.network=edge/s,
    ],
    ['it calls a name, and no address', { holder: { network: undefined } }],
    ['they share no network at all', { clientNetworks: [overlay('other')] }],
    ['the address is outside the swarm', { holder: { kind: 'outside' } }],
  ),
];
