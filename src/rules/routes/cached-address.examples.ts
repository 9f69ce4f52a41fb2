import type { Config } from '../../api';
import { serviceOf, taskOf } from '../../trials/connections/manager/testing/facts';
import type { Example } from '../check/testing/example';
import { services } from '../check/testing/example';
import { inProject } from '../syntax/testing/project';
import { table } from '../testing/table';
import { cachedAddress } from './cached-address';
import { inSymptom, overlay } from './testing/symptoms';
import { withServices } from './testing/traefik';

const withNginx = (file: string) =>
  services(
    `web: {image: nginx, ports: ["80:80"], volumes: ["./${file}.conf:/etc/nginx/nginx.conf"]}`,
    'api: {image: x}',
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

export const examples: readonly Example[] = [
  { files, bad: withNginx('tasks'), marks: 'web', fine: withNginx('vip') },
  { files, bad: withNginx('both'), marks: 'web', fine: withNginx('apart') },
];

const site = (text: string) => ({ files: { 'site.conf': text } });
const proxying = (api: object) =>
  withServices({
    web: { image: 'nginx', volumes: ['./site.conf:/etc/nginx/nginx.conf'] },
    api: { image: 'shop', ...api },
  });
const virtualIP = (more: object = {}) => withServices({ api: { deploy: undefined, ...more } });

const edge = overlay('edge');
const api = serviceOf('api');
const other = serviceOf('other');
const clientOf = (Image: string) => serviceOf('web', { Image, Configs: [{ ConfigID: 'site', ConfigName: 'site' }] });
const settings = (text: string) => ({
  swarm: { configs: [{ ID: 'site', Spec: { Name: 'site', Data: btoa(text) } } as Config] },
});
const attachable = { network: { Attachable: true } };
const heldBy = (server: typeof api) => ({ holder: { kind: 'near', servers: [server] } }) as const;

export const tables = [
  table(
    inProject(cachedAddress),
    [
      'nginx passes requests to a service with dnsrr',
      { ...proxying({ deploy: { endpoint_mode: 'dnsrr' } }), ...site('proxy_pass http://api;') },
      'harm at web: nginx looks up "api" once',
    ],
    ['the service has a virtual IP', virtualIP()],
    ['nginx asks for its tasks', { ...virtualIP(), ...site('proxy_pass http://tasks.api;') }, 'harm at web'],
    [
      'nginx asks for a task’s host name',
      { ...virtualIP({ hostname: 'one' }), ...site('proxy_pass http://one;') },
      'harm at web',
    ],
    ['the proxy is another program', withServices({ web: { image: 'haproxy' } })],
    ['the name is no service’s', site('proxy_pass http://example.com;')],
    ['the URL has a variable', site('proxy_pass http://api$request_uri;')],
    ['an upstream of that name resolves it again', site('upstream api { server api resolve; } proxy_pass http://api;')],
    ['that upstream resolves it once', site('upstream api { server api; } proxy_pass http://api;'), 'harm at web'],
  ),
  table(
    inProject(cachedAddress),
    [
      'one proxy_pass names the host that another has in a variable',
      { ...proxying({}), ...site('proxy_pass https://far; set $to far; proxy_pass https://$to:443;') },
      'warning at web: One proxy_pass uses the host name "far"',
    ],
    ['their ports differ', site('proxy_pass https://far; set $to far; proxy_pass http://$to;')],
    ['both have variables', site('proxy_pass http://far$uri; set $to far; proxy_pass http://$to;')],
    ['the host is an IP address', site('proxy_pass http://192.0.2.1; set $to 192.0.2.1; proxy_pass http://$to;')],
    ['the host is an upstream', site('upstream far { } proxy_pass http://far; set $to far; proxy_pass http://$to;')],
  ),
  table(
    inSymptom(cachedAddress),
    [
      'nginx calls an address that no task has',
      {
        answer: 'no-connection',
        client: clientOf('nginx'),
        address: '10.0.1.7',
        holder: { kind: 'vacant', network: edge, formerTask: undefined },
        clientNetworks: [edge],
        swarm: { services: [api, other], ...settings('proxy_pass http://api;').swarm },
      },
      'confirmed',
    ],
    ['the error has no address', { address: undefined }],
    ['the meant service has the address', heldBy(api)],
    ['another service has it now', heldBy(other), 'likely'],
    ['it isn’t known which service was meant', { ...heldBy(other), ...settings('') }],
    ['a standalone container may have it', { holder: attachable }, 'likely'],
    ['an ended task had it', { holder: { ...attachable, formerTask: taskOf(api, 'shutdown') } }, 'confirmed'],
    ['the error names the service', { holder: attachable, host: 'api' }, 'confirmed'],
    ['the client is another program', { client: clientOf('haproxy') }, 'undecided'],
    ['its settings are unknown', { host: 'api', ...settings('') }, 'likely'],
    ['they have a resolver', settings('resolver 127.0.0.11; proxy_pass http://api;'), 'likely'],
    ['they have the address itself', settings('proxy_pass http://api; proxy_pass http://10.0.1.7;'), 'likely'],
    ['they name no service', settings('proxy_pass http://example.com;'), 'likely'],
  ),
];
