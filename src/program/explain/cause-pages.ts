// The pages of the causes that `doctor` and `lab` report. Their examples and fixes are the words of `causes.ts`.
import type { Trouble } from '../../api';
import { causeOf, describeTrouble } from '../../diagnosis/causes';
import type { Message } from '../../formats/message';
import { english } from '../../formats/message';

export interface ShortPage {
  readonly title: string;
  readonly what: string;
  readonly fix: string;
}

type ObservedCode = Parameters<typeof causeOf>[0];

function page(title: string, { message, fix }: { message: Message; fix: Message }): ShortPage {
  return { title, what: `For example: ${english(message)}`, fix: english(fix) };
}

function traced(title: string, trouble: Trouble): ShortPage {
  const { cause, fix } = describeTrouble(trouble);
  return page(title, { message: cause, fix });
}

/** Makes a message that isn't translated. */
const words = (text: string): Message => ({ text, values: [] });

const service = 'shop_web';
const network = 'shop_default';
const node = 'node-2';
const address = '10.0.1.7';
const image = 'registry.example.com/web:2';
const nodes = { from: 'node-1', to: node };

export const causePages: Readonly<Record<ObservedCode | Trouble['kind'], ShortPage>> = {
  'node-unreachable': traced('Two nodes can’t reach each other', { kind: 'node-unreachable', ...nodes }),
  'data-port-closed': traced('The port for overlay traffic is closed', {
    kind: 'data-port-closed',
    ...nodes,
    port: 4789,
  }),
  'gossip-port-closed': traced('A node doesn’t learn the names of other nodes’ tasks', {
    kind: 'gossip-port-closed',
    ...nodes,
  }),
  'esp-blocked': traced('Encrypted overlay traffic is blocked', { kind: 'esp-blocked', ...nodes, network }),
  'large-packets': traced('Large packets get lost between nodes', {
    kind: 'large-packets',
    ...nodes,
    network,
    largest: 1350,
  }),
  'checksum-offload': traced('A network card damages overlay packets', { kind: 'checksum-offload', node }),
  'no-ipvs': traced('A node can’t balance connections', { kind: 'no-ipvs', node }),
  'idle-timeout': traced('A virtual IP drops idle connections', { kind: 'idle-timeout', service, seconds: 900 }),
  'kept-connection': traced('One task gets all requests of a proxy', {
    kind: 'kept-connection',
    proxy: 'Traefik',
    address: '10.0.1.2',
    backend: address,
    setting: 'traefik.swarm.lbswarm=false',
  }),
  'outdated-task-list': traced('A proxy sends requests to a stopped task', {
    kind: 'outdated-task-list',
    proxy: 'Traefik',
    address,
    seconds: 15,
    setting: 'traefik.swarm.lbswarm=true',
  }),
  'wrong-network': traced('A proxy uses an address on the wrong network', {
    kind: 'wrong-network',
    proxy: 'Traefik',
    service,
    network,
    setting: 'traefik.swarm.network=edge',
  }),
  'cached-address': traced('A proxy keeps an old address', {
    kind: 'cached-address',
    proxy: 'nginx',
    name: 'web',
    address,
    setting: 'resolver 127.0.0.11, and a variable in proxy_pass',
  }),
  'hidden-client': traced('A task doesn’t see its client’s address', { kind: 'hidden-client', address: '10.0.0.2' }),
  'mesh-without-ipv6': traced('The routing mesh doesn’t carry IPv6', { kind: 'mesh-without-ipv6', port: 80 }),
  'subnet-hides-address': traced('A network’s subnet hides a machine outside the swarm', {
    kind: 'subnet-hides-address',
    address,
    subnet: '10.0.1.0/24',
    network,
  }),
  'subnet-overlap': traced('Two networks on a node have the same addresses', {
    kind: 'subnet-overlap',
    node,
    service,
    network,
    bridge: 'docker_gwbridge',
  }),
  'subnet-full': traced('A network runs out of addresses', { kind: 'subnet-full', network, service }),
  'ambiguous-name': traced('Several services answer to one name', {
    kind: 'ambiguous-name',
    name: 'db',
    network: 'edge',
    services: ['blog_db', 'shop_db'],
  }),
  'no-registry-auth': traced('The nodes have no login for a registry', {
    kind: 'no-registry-auth',
    node,
    image,
    service,
  }),
  'stale-record': traced('A name resolves to a task that has ended', { kind: 'stale-record', node, service, address }),
  'search-skipped': traced('A resolver skips the search domains', {
    kind: 'search-skipped',
    name: 'db.eu',
    fullName: 'db.eu.example.com',
    ndots: 0,
  }),

  'crash-loop': page('A service keeps crashing', causeOf('crash-loop', service, 1, 3)),
  'task-failed': page('A task has failed', causeOf('task-failed', service, 1)),
  'exit-loop': page('A service keeps ending without an error', causeOf('exit-loop', service)),
  unhealthy: page('A health check fails', causeOf('unhealthy', service)),
  'image-missing': page('A node can’t pull an image', causeOf('image-missing', image, service, node)),
  'disk-full': page('A node’s disk is full', causeOf('disk-full', node, service)),
  'bind-path-missing': page(
    'A node lacks the path of a bind mount',
    causeOf('bind-path-missing', node, service, '/srv/shop'),
  ),
  'start-failed': page('A container can’t start', causeOf('start-failed', service, node)),
  'start-stalled': page('A task doesn’t finish starting', causeOf('start-stalled', node, service, 'preparing', 20)),
  'no-suitable-node': page(
    'A task fits on no node',
    causeOf('no-suitable-node', service, 1, words('no node has enough memory')),
  ),
  'no-address': page('A task gets no address', causeOf('no-address', service, 2)),
  'tasks-missing': page('A service has too few tasks', causeOf('tasks-missing', service, 1)),
  'mutual-wait': page('Services wait for each other', causeOf('mutual-wait', 'shop_api, shop_web')),
  'data-left-behind': page(
    'A task moves away from its data',
    causeOf('data-left-behind', 'shop_db', 'shop_data', 'node-1', node),
  ),
  'split-data': page(
    'The replicas of a database have separate data',
    causeOf('split-data', 'shop_db', 'node-1, node-2'),
  ),
  'broken-connection': page(
    'A declared connection fails',
    causeOf('broken-connection', words('shop_web → db:5432'), words('They share no network.')),
  ),
  'runs-nowhere': page('A global service has no task', causeOf('runs-nowhere', service)),
  'update-paused': page('An update is paused', causeOf('update-paused', service)),
  'update-stuck': page('An update makes no progress', causeOf('update-stuck', service)),
  'rolled-back': page('An update was rolled back', causeOf('rolled-back', service)),
  'node-down': page('A node is down', causeOf('node-down', node)),
  'node-replaced': page('A node is listed twice', causeOf('node-replaced', node)),
  'labels-lost': page('A node has lost its labels', causeOf('labels-lost', node, 'disk=ssd')),
  'manager-down': page('A manager is down or unreachable', causeOf('manager-down', node, true)),
  'quorum-lost': page('Too few managers reach each other', causeOf('quorum-lost')),
  'single-manager': page('The swarm depends on one manager', causeOf('single-manager')),
  'two-managers': page('Two managers tolerate no failure', causeOf('two-managers')),
  'no-manager': page('A node reaches no manager', causeOf('no-manager')),
  'swarm-locked': page('A manager waits for its unlock key', causeOf('swarm-locked')),
  'certificate-expiry': page('The root certificate expires', causeOf('certificate-expiry', '2040-01-31', false)),
  'no-ingress': page('The ingress network is missing', causeOf('no-ingress')),
  'vip-failed': page('The probe’s requests to a virtual IP fail', causeOf('vip-failed', node)),
  'mesh-failed': page('The probe’s requests to a published port fail', causeOf('mesh-failed', node)),
  'probe-leftovers': page('A probe didn’t clean up', causeOf('probe-leftovers', 'swarmscope-probe')),
  'wait-timeout': page(
    'The wait ended before a service was ready',
    causeOf('wait-timeout', service, words('1 of 3 tasks run')),
  ),
  'engine-fault': {
    title: 'An engine has a known fault',
    what: 'A node runs a version of Docker with a known fault in its networking.',
    fix: 'Follow the finding, which names the fault and the way around it.',
  },
  'probe-failed': {
    title: 'The probe didn’t finish',
    what: 'The test that --probe asked for has no result, so the traffic between the nodes isn’t checked.',
    fix: 'Correct the cause that the finding quotes, and try again.',
  },
  'what-if-failed': {
    title: 'The swarm couldn’t be copied',
    what: 'The test that --what-if asked for has no result, so the loss of a node isn’t checked.',
    fix: 'Correct the cause that the finding quotes, and try again.',
  },
};
