// biome-ignore-all lint/suspicious/noTemplateCurlyInString: stack files have variables of their own

import type { Example } from '../check/testing/example';
import { services } from '../check/testing/example';
import { inProject } from '../syntax/testing/project';
import { table } from '../testing/table';
import {
  disable,
  elsewhere,
  routedWith,
  swarmProvider,
  traefik,
  unreadFile,
  withFlags,
  withLabels,
  withProxy,
  withServices,
} from './testing/traefik';
import { unknownEntryPoint } from './unknown-entry-point';

const behindTraefik = (labels: string, more = '') =>
  services(
    'proxy: {image: "traefik:v3", command: --providers.swarm, deploy: {placement: {constraints: [node.role == manager]}}}',
    `web: {image: nginx, deploy: {labels: [${labels}]}${more}}`,
  );

const routedBy = (entryPoints: string) =>
  behindTraefik(
    `"traefik.http.routers.w.rule=Path(\`/\`)", "traefik.http.routers.w.entrypoints=${entryPoints}", traefik.http.services.w.loadbalancer.server.port=80`,
  ).replace('--providers.swarm', '--providers.swarm --entryPoints.web.address=:80');

export const examples: readonly Example[] = [
  {
    bad: routedBy('web,websecure'),
    marks: 'websecure',
    fine: routedBy('Web,traefik'),
  },
  { bad: routedBy('public'), marks: 'public', fine: routedBy('web'), repairs: true },
];

const entering = (names: string) => `traefik.http.routers.web.entrypoints=${names}`;
const entryPoints = (...names: string[]) => ({ command: names.map((name) => `--entrypoints.${name}.address=:443`) });
const edge = { networks: { default: { external: true, name: 'edge' } } };
const inOtherStack = (more: object, own: object = edge) => ({
  ...withServices({ proxy: undefined }, own),
  beside: [{ services: { proxy: traefik('v3.6', { ...entryPoints('mail'), ...more }) }, ...edge }],
});

export const tables = [
  table(
    inProject(unknownEntryPoint),
    [
      'a router names an entry point that Traefik lacks',
      routedWith([entering('https')], entryPoints('mail')),
      /^harm at https: .*entrypoints=mail\n/s,
    ],
    ['Traefik has it', withProxy(entryPoints('https'))],
    ['its name differs only in case', withProxy(entryPoints('HTTPS'))],
    ['it is the dashboard’s', withLabels(entering('traefik'))],
    ['the route is off', withLabels(entering('https'), disable)],
    ['a variable names it', withLabels(entering('$ENTRY'))],
    ['a template names it', withLabels(entering('{{ .Entry }}'))],
    ['a variable names Traefik’s entry point', withProxy(entryPoints('${ENTRY}'))],
    ['a shell in the container names it', withProxy(entryPoints('$$ENTRY'))],
    ['Traefik’s flags define none', withFlags(swarmProvider)],
    ['Traefik has its other usual name', withProxy(entryPoints('mail', 'websecure')), 'entrypoints=websecure'],
    ['Traefik has two others', withProxy(entryPoints('mail', 'news')), 'NO FIX'],
    ['the router has a known one too', withLabels(entering('mail,https')), /^warning at https: .*entrypoints=mail\n/s],
    ['a variable may name a known one too', withLabels(entering('$ENTRY,https')), 'warning at https'],
    ['a file may replace Traefik’s flags', withProxy(unreadFile), 'warning at https'],
    ['Traefik is in the stack, on another network', withProxy(elsewhere), 'harm at https'],
    ['it is in another stack', inOtherStack({}), 'harm at https'],
    ['it is in another stack, on another network', inOtherStack({}, {})],
    ['it is in another stack, and a file may replace its flags', inOtherStack(unreadFile)],
  ),
];
