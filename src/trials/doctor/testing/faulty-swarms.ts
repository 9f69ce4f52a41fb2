// Builds a sound client and server from a seed, and gives them one fault whose cause is known.
import type { ContainerSpec, LabFaultRequest } from '../../../api';
import type { ServiceOptions, TestSwarm } from '../../../diagnosis/testing/swarm';
import { testSwarm } from '../../../diagnosis/testing/swarm';
import '../../../imitations/guests/install';
import { LogReader } from '../../../observation/logs';
import { codesOf } from '../../../problems/problem';
import { symptoms } from '../../../rules/symptoms';
import { nodeTimers as host } from '../../../simulation/engine/listeners/host-timers';
import { fullReport, readForReport } from '../examine';
import type { Examination } from '../report';
import { asJudged } from './problems';

interface Setup {
  readonly swarm: TestSwarm;
  readonly server: string;
  readonly serverNode: string;
  readonly clientNode: string;
  /** Creates the server, which listens on port 80. */
  serve(more?: ServiceOptions): Promise<unknown>;
  /** Creates the client, which keeps requesting this host. */
  call(host?: string, more?: ServiceOptions): Promise<unknown>;
  /** Creates an nginx with these settings. */
  nginx(name: string, settings: string, more?: ServiceOptions): Promise<unknown>;
}

const breakLater =
  (fault: (node: string) => LabFaultRequest, path = '') =>
  async ({ swarm, server, serverNode, nginx, call }: Setup) => {
    await nginx(server, `server { listen 80; return 200 "${'x'.repeat(path ? 3_000 : 1)}"; }`, { on: serverNode });
    await swarm.pass(10);
    await call(server + path);
    await swarm.pass(10);
    await swarm.client.lab.addFault(fault(serverNode));
  };

/** The faults by the code of their cause. */
export const faults = {
  'data-port-closed': breakLater((node) => ({ kind: 'cut', node, plane: 'data' })),
  'gossip-port-closed': breakLater((node) => ({ kind: 'cut', node, plane: 'gossip' })),
  'esp-blocked': breakLater((node) => ({ kind: 'cut', node, plane: 'esp' })),
  'advertised-address': breakLater((node) => ({ kind: 'wrong address', node, place: 'nat' })),
  'checksum-offload': breakLater((node) => ({ kind: 'checksum offload', node })),
  'large-packets': breakLater((node) => ({ kind: 'large packets', node, largest: 1_300 }), '/large'),
  async 'no-ipvs'({ swarm, clientNode, serve, call }) {
    await swarm.client.lab.addFault({ kind: 'no ipvs', node: clientNode });
    await serve();
    await call();
  },
  async 'stale-record'({ swarm, server, serve, call }) {
    await serve({ EndpointSpec: { Mode: 'dnsrr' } });
    await swarm.pass(10);
    await call();
    await swarm.pass(10);
    await swarm.client.lab.addFault({ kind: 'stale record', container: `${server}.1` });
  },
  async 'no-shared-network'({ swarm, serve, call }) {
    await swarm.network('other');
    await serve({ network: 'other' });
    await call();
  },
  async 'unknown-name'({ server, serve, call }) {
    await serve();
    await call(`${server}x`);
  },
  async 'no-task'({ serve, call }) {
    await serve({ replicas: 0 });
    await call();
  },
  async 'own-name-too-late'({ server, nginx }) {
    const Healthcheck = { Test: ['CMD', 'curl', '-f', 'http://127.0.0.1/'], Interval: 5e9 };
    const settings = `server { listen 80; location / { proxy_pass http://${server}:81; } } server { listen 81; return 200; }`;
    await nginx(server, settings, { container: { Healthcheck } });
  },
  async 'own-localhost'({ serve, call }) {
    await serve();
    await call('localhost');
  },
  async 'port-not-served'({ server, serve, call }) {
    await serve({ EndpointSpec: { Ports: [{ PublishedPort: 8080, TargetPort: 80 }] } });
    await call(`${server}:8080`);
  },
  async 'loopback-only'({ server, serverNode, nginx, call }) {
    await nginx(server, 'server { listen 127.0.0.1:80; return 200; }', { on: serverNode });
    await call();
  },
  async 'cached-address'({ swarm, server, clientNode, serve, nginx, call }) {
    await serve();
    await swarm.pass(10);
    await nginx('gate', `server { listen 80; location / { proxy_pass http://${server}; } }`, { on: clientNode });
    await swarm.pass(10);
    await call('gate');
    await swarm.client.services.remove(server);
    await swarm.pass(15);
    await serve();
  },
  async 'no-way-out'({ swarm, call }) {
    await swarm.network('closed', undefined, { Internal: true });
    await call('example.com', { network: 'closed' });
  },
  async 'search-skipped'({ swarm, serve, call }) {
    await serve({ task: { Networks: [{ Target: 'inner', Aliases: ['files.corp.test'] }] } });
    await swarm.pass(10);
    await call('files', { container: { DNSConfig: { Search: ['corp.test'] } } });
  },
} satisfies Record<string, (setup: Setup) => Promise<void>>;

async function leaveSound({ swarm, serve, call }: Setup): Promise<void> {
  await serve();
  await swarm.pass(10);
  await call();
}

export type Fault = keyof typeof faults;

const requests = [
  { Image: 'nicolaka/netshoot', request: 'curl -sS -m 4 -o /dev/null' },
  { Image: 'alpine', request: 'wget -q -T 4 -O /dev/null' },
];

/** The seed's bits choose the client's program, whether it crashes, whether its spec names the host, and the nodes. */
export async function buildFaultySwarm(fault: Fault | 'none', seed: number): Promise<TestSwarm> {
  const swarm = await testSwarm({ seed });
  const { Image, request } = requests[seed % 2]!;
  // A client that restarts gets past one stale address of several.
  const crashes = Boolean(seed & 2) && fault !== 'stale-record';
  const hidesHost = Boolean(seed & 4);
  const server = ['orders', 'billing', 'catalog'][seed % 3]!;
  const clientNode = `swarm-${1 + (seed % 3)}`;
  const serverNode = `swarm-${1 + ((seed + 1) % 3)}`;

  const create = (name: string, container: Partial<ContainerSpec>, more: ServiceOptions = {}) =>
    swarm.create(name, { network: 'inner', ...more, container: { ...container, ...more.container } });

  function call(host = server, more?: ServiceOptions) {
    const url = `http://${host}`;
    const written = hidesHost ? `$(echo ${btoa(url)} | base64 -d)` : url;
    const script = `while sleep 3; do ${request} ${written}${crashes ? ' || exit 1' : ''}; done`;
    return create('client', { Image, Command: ['sh', '-c', script] }, { on: clientNode, ...more });
  }

  async function nginx(name: string, settings: string, more?: ServiceOptions) {
    const { ID } = await swarm.client.configs.create({ Name: name, Data: btoa(settings) });
    const File = { Name: '/etc/nginx/conf.d/default.conf', UID: '0', GID: '0', Mode: 0o444 };
    return create(name, { Image: 'nginx:1.27', Configs: [{ ConfigID: ID, ConfigName: name, File }] }, more);
  }

  const serve = (more?: ServiceOptions) => create(server, { Image: 'nginx:1.27' }, { on: serverNode, ...more });

  await swarm.network('inner', undefined, fault === 'esp-blocked' ? { Options: { encrypted: '' } } : {});
  await (fault === 'none' ? leaveSound : faults[fault])({ swarm, server, serverNode, clientNode, serve, call, nginx });
  await swarm.pass(100);
  return swarm;
}

export async function examineFaults({ client }: TestSwarm) {
  const swarm = await readForReport(client);
  const options = { swarm, host, readLogs: new LogReader(client).readAll };
  return { ...options, report: await fullReport(options) };
}

const ofSymptoms = new Set(symptoms.flatMap(({ causes }) => causes.map(({ code }) => code)));

/** Returns the causes of failed connections that a report names, in its order. */
export function listNamedCauses(report: Examination) {
  const shown = asJudged(report).problems.filter(({ level, task }) => level !== 'note' || task);
  const confirmed = shown.flatMap((problem) => [...codesOf(problem), problem.confirmed?.code ?? '']);
  return {
    confirmed: [...new Set(confirmed.filter((code) => ofSymptoms.has(code)))],
    possible: shown.flatMap(({ suspects = [] }) => suspects.map(({ code }) => code)),
  };
}
