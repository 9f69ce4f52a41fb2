import type { Example } from '../check/testing/example';
import { services } from '../check/testing/example';
import { inProject } from '../syntax/testing/project';
import { table } from '../testing/table';
import {
  elsewhere,
  enable,
  onlyEnabled,
  routedWith,
  unreadFile,
  withFlags,
  withLabels,
  withProxy,
  withServices,
} from './testing/traefik';
import { badTraefikSetting } from './traefik-setting';

const traefik = (tag: string, flags = '', more = '') =>
  `proxy: {image: "traefik:${tag}", command: [--entrypoints.web.address=:80, ${flags}], ${more}}`;

const labelled = (label: string, name = 'web') =>
  `${name}: {image: nginx, deploy: {labels: [${JSON.stringify(label)}]}}`;

export const examples: readonly Example[] = [
  {
    bad: services(labelled('traefik.http.routers.web.entrypoint=web')),
    marks: 'entrypoint',
    fine: services(labelled('traefik.http.routers.web.entryPoints=web')),
  },
  {
    bad: services(labelled('traefik.htp.routers.web.tls=true')),
    marks: 'htp',
    fine: services(labelled('traefik.constraint-label=public')),
  },
  {
    bad: services(traefik('v2.11', '--providers.swarm')),
    marks: 'swarm',
    fine: services(traefik('v3.6', '--providers.swarm')),
  },
];

const misspelt = 'traefik.http.routers.a.entrypoint=web';
const ofVersion3 = 'traefik.http.routers.a.rulesyntax=v2';
const second = (tag: string) => withServices({ second: { image: `traefik:${tag}`, command: ['--api'] } });
const version2 = { image: 'traefik:v2.11', command: ['--providers.docker'] };

const flag = '--log.levl=INFO';
const variable = (environment: object) => withProxy({ command: undefined, environment });
const successor = /^failure .* Use --providers.swarm /;
const swarmMode = { 'traefik.yml': 'providers: {docker: {swarmMode: true}}' };

export const tables = [
  table(
    inProject(badTraefikSetting),
    ['a label is misspelt', routedWith([misspelt]), /^harm at entrypoint: .*a.entrypoints=web/s],
    ['it is in mixed case', withLabels('traefik.http.routers.a.entryPoint=web'), 'a.entryPoints=web'],
    ['it is in upper case', withLabels('traefik.http.routers.a.ENTRYPOINT=web'), 'a.ENTRYPOINTS=web'],
    ['no name is similar', withLabels('traefik.http.routers.a.novelty=1'), 'NO FIX'],
    ['it is on the containers', withServices({ web: { deploy: undefined, labels: [misspelt] } }), 'harm at entrypoint'],
    ['the service is enabled', withLabels(enable, misspelt), 'harm at entrypoint'],
    ['the service is disabled', withLabels('traefik.enable=False', misspelt)],
    ['another label is false', withLabels('traefik.http.routers.a.tls=false', misspelt), 'harm at entrypoint'],
    ['Traefik doesn’t read the service', withFlags(onlyEnabled), 'warning at entrypoint'],
    ['no Traefik is known, but no version has it', withProxy(undefined), 'harm at entrypoint'],
    ['Traefik is on another network, but no version has it', withProxy(elsewhere), 'harm at entrypoint'],
    ['Traefik is newer than the table', withProxy({ image: 'traefik:v3.99' }), 'warning at entrypoint'],
    ['a variable names the setting', withLabels('traefik.http.routers.a.$SETTING=web')],
    ['a template names the router', withLabels('traefik.http.routers.{{.Name}}.rule=Host(`a`)')],
    ['its value is wrong instead', withLabels('traefik.http.routers.a.priority=high'), /^harm at priority.*NO FIX/s],
    ['a template fills in that value', withLabels('traefik.http.routers.a.priority={{ .Rank }}')],
    ['a variable does', withLabels('traefik.http.routers.a.priority=$RANK')],
  ),
  table(
    inProject(badTraefikSetting),
    ['Traefik 2 gets a label of version 3', routedWith([ofVersion3], version2), 'harm at rulesyntax'],
    ['it is on another network', withProxy(elsewhere), 'warning at rulesyntax'],
    ['a second Traefik has the setting', second('v3.6')],
    ['a second Traefik lacks it too', second('v2.10'), 'harm at rulesyntax'],
  ),
  table(
    inProject(badTraefikSetting),
    [
      'a label’s second word is misspelt',
      routedWith(['traefik.htp.routers.a.tls=true']),
      /^warning at htp: .*- traefik.http.routers.a.tls=true/s,
    ],
    ['it is traefik.enabled', withLabels('traefik.enabled=true'), '- traefik.enable=true'],
    [
      'its first word is misspelt',
      withLabels('traefic.http.routers.a.tls=true'),
      /^warning at traefic: .*- traefik.http.routers/s,
    ],
    ['it has only one word', withLabels('traefic=true')],
    ['its prefix is for a second Traefik', withLabels('traefik2.enable=true')],
    ['its second word is like none of Traefik’s', withLabels('traefik.tags=public')],
    ['its rest isn’t Traefik’s', withLabels('traffic.limit=10')],
    ['Traefik would refuse the corrected label', withLabels('traffik.http.limit=10')],
    ['it belongs to another tool', withLabels('com.example.team=shop')],
  ),
  table(
    inProject(badTraefikSetting),
    [
      'a flag is misspelt',
      withProxy({ image: 'traefik:v3.6', command: ['--api', flag] }),
      /^failure at levl: .*--log.level=INFO/s,
    ],
    ['the command is one line', withProxy({ command: `traefik --api ${flag}` }), 'failure at levl'],
    ['a file may replace the flags', withProxy(unreadFile), 'warning at levl'],
    ['an entrypoint comes first', withProxy({ entrypoint: '/entrypoint.sh' }), 'warning at levl'],
    ['the entrypoint is another program', withProxy({ entrypoint: '/watch' })],
    ['it is Traefik 1', withProxy({ image: 'traefik:1.7', command: ['--docker.swarmmode'] })],
    [
      'Traefik is in another stack',
      { ...withProxy({ image: 'nginx' }), beside: [withProxy({ image: 'traefik:v3.6', command: [flag] }).stack] },
    ],
    ['a variable is misspelt instead', variable({ TRAEFIK_LOG_LEVL: 'INFO' }), 'failure at LEVL'],
    ['that variable has no value', variable(['TRAEFIK_LOG_LEVL'])],
    ['flags replace that variable', withProxy({ command: ['--api'], environment: { TRAEFIK_LOG_LEVL: 'INFO' } })],
  ),
  table(
    inProject(badTraefikSetting),
    [
      'Traefik 3 gets swarmMode',
      withProxy({ image: 'traefik:v3.1', command: ['--providers.docker.swarmMode=true'] }),
      successor,
    ],
    ['it is Traefik 2', withProxy({ image: 'traefik:v2.11' })],
    ['it is the latest Traefik', withProxy({ image: 'traefik:latest' }), /^warning .* Use --providers.swarm /],
    ['it gets the interval of that mode', withFlags('--providers.docker.swarmModeRefreshSeconds=5'), successor],
    ['a variable has the setting', variable({ TRAEFIK_PROVIDERS_DOCKER_SWARMMODE: 'true' }), successor],
    [
      'a file has it',
      { ...withProxy({ command: undefined, volumes: ['./traefik.yml:/traefik.yml'] }), files: swarmMode },
      successor,
    ],
    [
      'Traefik 2 gets that file',
      {
        ...withProxy({ image: 'traefik:v2.11', command: undefined, volumes: ['./traefik.yml:/traefik.yml'] }),
        files: swarmMode,
      },
    ],
    [
      'Traefik 2 gets it misspelt',
      withProxy({ image: 'traefik:v2.11', command: ['--providers.docker.swarmModee=true'] }),
      'Did you mean "swarmMode"?',
    ],
  ),
];
