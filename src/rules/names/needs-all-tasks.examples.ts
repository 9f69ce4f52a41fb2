import type { Example } from '../check/testing/example';
import { services } from '../check/testing/example';
import { inFiles } from '../testing/finders';
import { table } from '../testing/table';
import { needsAllTasks } from './needs-all-tasks';
import { stackWith, variables, web } from './testing/stacks';

export const examples: readonly Example[] = [
  {
    bad: services(
      'web: {image: x, environment: {SCRAPE_TARGETS: "node:9100"}}',
      'node: {image: x, deploy: {mode: global}}',
    ),
    marks: 'node',
    fine: services('web: {image: x, environment: {SCRAPE_TARGETS: "node:9100"}}', 'node: {image: x}'),
  },
  {
    bad: services('es: {image: x, environment: [discovery.seed_hosts=es], deploy: {replicas: 3}}'),
    marks: 'es',
    fine: services('es: {image: x, environment: [discovery.seed_hosts=tasks.es], deploy: {replicas: 3}}'),
  },
  {
    bad: services('consul: {image: x, command: agent -retry-join consul, deploy: {mode: global}}'),
    marks: 'consul',
    fine: services(
      'consul: {image: x, command: agent -retry-join consul, deploy: {mode: global, endpoint_mode: dnsrr}}',
    ),
  },
];

const chat = (settings: object) => stackWith({ chat: settings });
const global = chat({ deploy: { replicas: undefined, mode: 'global' } });
const instead = (environment: object, more: object = {}) =>
  web({ environment: { SEEDS: undefined, ...environment }, ...more });

const behind = (image: string, site: string, command = ['/site']) => ({
  ...stackWith(
    { front: { image, command, configs: ['site'] }, chat: { image: 'acme/chat', deploy: { replicas: 2 } } },
    { configs: { site: { file: 'site' } } },
  ),
  files: { site },
});
const scraping = (job: string) => behind('prom/prometheus', `scrape_configs: [{${job}}]`, ['--config.file=/site']);
const target = (host: string) => `static_configs: [{targets: ["${host}:80"]}]`;
const discovery = (host: string) => `dns_sd_configs: [{names: [${host}], type: A, port: 80}]`;

const pinningProxies = [
  ['nginx', 'upstream app { PIN server HOST:80; }', 'ip_hash;'],
  ['haproxy', 'backend other\n  cookie a\nbackend app\n  PIN\n  server one HOST:80\n', 'cookie SERVER insert'],
  ['caddy', ':80 {\n  reverse_proxy /chat/* http://HOST:80 {\n    PIN\n  }\n}', 'lb_policy cookie'],
  ['traefik', 'app:\n  loadBalancer:\n    PIN\n    servers: [{url: "http://HOST"}]', 'sticky: {cookie: {}}'],
] as const;

const sticky = 'traefik.http.services.web.loadbalancer.sticky.cookie';
const labelled = (labels: object) => web({ deploy: { labels } });

export const tables = [
  table(
    inFiles(needsAllTasks),
    [
      'a service with several tasks has its own name as its seed',
      web({ image: 'shop', environment: { SEEDS: 'web' }, deploy: { replicas: 3 } }),
      /^warning at web.*SEEDS: tasks\.web/s,
    ],
    ['it looks up all tasks', variables({ SEEDS: 'tasks.web' })],
    ['the seed is also its hostname, which leads to the task itself', web({ hostname: 'web' })],
    ['it has one task', web({ deploy: { replicas: 1 } })],
    ['it has no virtual IP', web({ deploy: { endpoint_mode: 'dnsrr' } })],
    [
      'the seed is its tasks’ hostname',
      stackWith({ web: { hostname: 'web{{.Task.Slot}}', environment: { SEEDS: 'web1' } } }),
    ],
    ['the setting isn’t about members', instead({ PEER_HOST: 'web' })],
    [
      'any setting of Portainer’s agent has the name',
      instead({ PEER_HOST: 'web' }, { image: 'portainer/agent:2' }),
      'warning at web',
    ],
    ['a setting for discovery by DNS has the name', instead({ CLUSTER__DNS__NAME: 'web' }), 'warning at web'],
    ['an option of Java has it', instead({ JAVA_OPTS: '-Xmx1g -Djgroups.dns.query=web' }), 'warning at web'],
    ['a flag looks it up in the DNS', instead({}, { command: '--memberlist.join=dns+web:7946' }), 'warning at web'],
    ['the name is the cluster’s', instead({ GOSSIP_CLUSTER_NAME: 'web' })],
    ['the service registers under it', instead({ CONSUL_DISCOVERY_SERVICE_NAME: 'web' })],
    ['a flag joins the name', instead({}, { command: 'serve --join web:7946' }), 'warning at web'],
    ['only its health check has that flag', instead({}, { healthcheck: { test: 'probe --join web:7946' } })],
    ['Galera’s address has the name', instead({ ADDRESS: 'gcomm://web' }), 'warning at web'],
    [
      'another service has the name as its seed',
      stackWith({ web: { environment: undefined }, job: { image: 'shop', environment: { SEEDS: 'web' } } }),
    ],
  ),
  table(
    inFiles(needsAllTasks),
    ['Prometheus scrapes the virtual IP of several tasks', scraping(target('chat')), 'harm at front'],
    ['it discovers that address by DNS', scraping(discovery('chat')), 'harm at front'],
    ['it discovers all tasks', scraping(discovery('tasks.chat'))],
    ['it doesn’t read that file', stackWith({ front: { command: [] } })],
    ['the target is outside the stack', scraping(target('chat.example.com'))],
    ['the target is the tasks’ hostname', { ...chat({ hostname: 'room' }), files: scraping(target('room')).files }],
    ['the service has one task', chat({ deploy: { replicas: 1 } })],
    ['the service is global, and the nodes are unknown', global, 'warning at front'],
    ['the service is global on one node', { ...global, cluster: { nodes: 1 } }, 'warning at front'],
    ['the service is global on two nodes', { ...global, cluster: { nodes: 2 } }, 'harm at front'],
  ),
  ...pinningProxies.map(([image, settings, pinning]) => {
    const site = (host: string, pin: string = pinning) => settings.replace('HOST', host).replace('PIN', pin);
    return table(
      inFiles(needsAllTasks),
      [`${image} pins clients to the virtual IP of several tasks`, behind(image, site('chat')), 'harm at front'],
      ['it pins no clients', { files: { site: site('chat', '') } }],
      ['it looks up all tasks', { files: { site: site('tasks.chat') } }],
      ['it calls the tasks’ hostname', { ...chat({ hostname: 'room' }), files: { site: site('room') } }],
      ['the service has one task', chat({ deploy: { replicas: 1 } })],
      ['the service has no virtual IP', chat({ deploy: { endpoint_mode: 'dnsrr' } })],
      ['the service is global, and the nodes are unknown', global, 'warning at front'],
    );
  }),
  table(
    inFiles(needsAllTasks),
    [
      'labels choose the virtual IP and a sticky cookie',
      web({ image: 'shop', deploy: { replicas: 2, labels: { 'traefik.swarm.lbswarm': 'true', [sticky]: 'true' } } }),
      /^harm.*sticky cookie/,
    ],
    ['the cookie only has a name', labelled({ [sticky]: undefined, [`${sticky}.name`]: 'server' }), /^harm/],
    ['the cookie is off', labelled({ [sticky]: 'false' })],
    ['Traefik calls the tasks', labelled({ 'traefik.swarm.lbswarm': 'false' })],
    ['Traefik skips the service', labelled({ 'traefik.enable': 'false' })],
    ['the service has one task', web({ deploy: { replicas: 1 } })],
    [
      'the service is global, and the nodes are unknown',
      web({ deploy: { replicas: undefined, mode: 'global' } }),
      /^warning/,
    ],
  ),
];
