import type { Neighbours } from '../../simulation/daemon/containers/network/neighbours';
import { envToRecord } from '../../simulation/daemon/containers/network/neighbours';
import type { Guest } from '../../simulation/daemon/guest';
import { stripPrefixLength } from '../../simulation/network/address';
import { second } from '../../simulation/runtime';
import type { Store } from '../../simulation/swarm/store';
import type { Process, Wait } from '../../simulation/unix';
import { sleep } from '../../simulation/unix';
import { Haproxy } from '../haproxy/haproxy';

const listOf = (text = ''): string[] =>
  text.split(/(?<!\\),/).flatMap((one) => one.replaceAll('\\,', ',').trim() || []);
const section = (title: string, lines: readonly string[]): string => `${[title, ...lines].join('\n  ')}\n`;
const patternOf = (text: string): string => text.replaceAll('.', '[.]').replaceAll('*', '.*');

/** Returns the ID of the service that the proxy's container belongs to. */
function ownService({ sandbox }: Process, neighbours: Neighbours): string | undefined {
  const own = neighbours.settings().find(({ endpoints }) => endpoints[0]?.id === sandbox?.endpoints[0]?.id);
  return own?.labels['com.docker.swarm.service.id'];
}

/** Returns the swarm that is visible through the mounted Docker socket. Only a manager's socket shows it. */
const seenSwarm = ({ machine }: Process, neighbours: Neighbours) =>
  machine?.mounts.some(({ target }) => target.endsWith('docker.sock')) && neighbours.swarm('here');

/**
 * Builds the haproxy.cfg that `dockercloud/haproxy` generates from the tasks that have `SERVICE_PORTS` and share a
 * network with it.
 */
function haproxyOfServices(process: Process, neighbours: Neighbours): string {
  const { env, sandbox } = process;
  const own = ownService(process, neighbours);
  const store = seenSwarm(process, neighbours);
  const networks = sandbox?.endpoints.filter((one) => one.networkName !== 'ingress').map((one) => one.networkID);
  const services = (store ? [...store.all('service')] : []).flatMap(({ ID, Spec }) => {
    const given = envToRecord(Spec.TaskTemplate.ContainerSpec?.Env);
    const check = given.HEALTH_CHECK || env.get('HEALTH_CHECK') || 'check inter 2000 rise 2 fall 3';
    const servers = (store ? [...store.tasksOfService(ID).values()] : []).flatMap((task) => {
      const address = task.NetworksAttachments?.find(({ Network }) => networks?.includes(Network.ID))?.Addresses?.[0];
      const name = `${Spec.Name}.${task.Slot ?? 0}.${task.ID}`;
      const words = given.COOKIE ? `cookie ${name} ${check}` : check;
      return address && task.DesiredState === 'running'
        ? listOf(given.SERVICE_PORTS).map((port) => `server ${name} ${stripPrefixLength(address)}:${port} ${words}`)
        : [];
    });
    const hosts = listOf(given.VIRTUAL_HOST).map((text) => /^(?:(\w+):\/\/)?([^:/]*)(?::(\d+))?(.*)/.exec(text)!);
    return ID !== own && servers.length > 0 ? [{ name: Spec.Name, given, servers, hosts }] : [];
  });
  const backend = (name: string, all: typeof services) => {
    const value = (key: string) => all.find(({ given }) => given[key])?.given[key];
    return section(`backend ${name}`, [
      ...listOf(value('BALANCE')).map((one) => `balance ${one}`),
      ...listOf(value('COOKIE')).map((one) => `cookie ${one}`),
      ...(value('FORCE_SSL') ? ['redirect scheme https code 301 if !{ ssl_fc }'] : []),
      ...listOf(value('EXTRA_SETTINGS')),
      ...all.flatMap(({ servers }) => servers).sort(),
    ]);
  };
  const rules = services
    .sort((a, b) => Number(b.given.VIRTUAL_HOST_WEIGHT ?? 0) - Number(a.given.VIRTUAL_HOST_WEIGHT ?? 0))
    .flatMap(({ name, hosts }) =>
      hosts.map(([, scheme = '', host, port = /^(?:https|wss)$/.test(scheme) ? '443' : '80', path]) => {
        const tests = [
          host ? `{ hdr_reg(host) -i ^${patternOf(host)}(:${port})?$ }` : '',
          path ? `{ path_reg -i ^${patternOf(path)}$ }` : '',
          scheme.startsWith('ws') ? '{ hdr(upgrade) -i websocket }' : '',
        ];
        return { port, line: `use_backend SERVICE_${name} if ${tests.join(' ')}` };
      }),
    );
  const isPlain = rules.length === 0 && services.length > 0;
  const ports = isPlain ? ['80', ...(env.get('DEFAULT_SSL_CERT') ? ['443'] : [])] : rules.map(({ port }) => port);
  const frontends = [...new Set(ports)].map((port) =>
    section(`frontend ${isPlain ? 'default_' : ''}port_${port}`, [
      `bind :${port}${port === '443' ? ' ssl' : ''}`,
      `reqadd X-Forwarded-Proto:\\ ${port === '443' ? 'https' : 'http'}`,
      ...(isPlain ? ['default_backend default_service'] : rules.flatMap((one) => (one.port === port ? one.line : []))),
    ]),
  );
  const ofTcp = services.flatMap(({ name, given, servers }) =>
    listOf(given.TCP_PORTS).map((text) => {
      const port = Number.parseInt(text, 10);
      const lines = servers.filter((line) => line.includes(`:${port} `));
      return section(`listen ${name}_${port}`, [`bind :${port}`, 'mode tcp', ...lines]);
    }),
  );
  return [
    section('defaults', [
      `balance ${env.get('BALANCE')}`,
      `mode ${env.get('MODE')}`,
      'option redispatch',
      'option forwardfor',
    ]),
    section('listen stats', [`bind :${env.get('STATS_PORT')}`, 'stats uri /', `stats auth ${env.get('STATS_AUTH')}`]),
    ...ofTcp,
    ...frontends,
    ...(isPlain
      ? [backend('default_service', services)]
      : services.map((one) => backend(`SERVICE_${one.name}`, [one]))),
  ].join('');
}

const file = '/haproxy.cfg';

const changeIn =
  (store: Store): Wait =>
  (resume) => {
    const watch = store.watch(['node', 'service', 'task'], () => {
      watch.stop();
      resume();
    });
    return () => watch.stop();
  };

/**
 * Imitates `dockercloud/haproxy` running as a service. Requests always use the current tasks; its file and log are
 * updated five seconds after a change.
 */
class HaproxyOfServices extends Haproxy {
  constructor(
    private readonly own: Process,
    private readonly neighbours: Neighbours,
  ) {
    super(own, () => haproxyOfServices(own, neighbours));
  }

  *work(): Generator<Wait, undefined, void> {
    const { own, neighbours } = this;
    for (; !own.fs.isReadOnly?.(file) && !own.fs.denies?.('/', 2); yield sleep(own.sim, 5 * second)) {
      const [before, text] = [own.fs.read(file), haproxyOfServices(own, neighbours)];
      if (text !== before && seenSwarm(own, neighbours)) {
        own.fs.write(file, text);
        own.stdout(logOf(text, before === undefined));
      }
      const store = neighbours.swarm('a manager');
      if (store) yield changeIn(store);
      else if (ownService(own, neighbours) === undefined) return;
    }
  }
}

/** Returns the lines that `dockercloud/haproxy` logs for a new configuration. */
function logOf(text: string, isFirst: boolean): string {
  const tasks = [...new Set(text.match(/(?<=^ {2}server )\S+/gm))].sort();
  const reason = isFirst ? 'Initial start - Swarm Mode' : 'Tasks are updated';
  const start = [
    'dockercloud/haproxy 1.6.7 is running outside Docker Cloud',
    'Haproxy is running in SwarmMode, loading HAProxy definition through docker api',
    'dockercloud/haproxy PID: 7',
  ];
  return [
    ...(isFirst ? start : []),
    `=> Add task: ${reason}`,
    `=> Executing task: ${reason}`,
    '==========BEGIN==========',
    `Linked service: ${[...new Set(tasks.map((name) => name.split('.')[0]))].join(', ')}`,
    `Linked container: ${tasks.join(', ')}`,
    `HAProxy configuration:\n${text.trimEnd()}`,
    ...(isFirst
      ? ['Launching HAProxy', 'HAProxy has been launched(PID: 10)']
      : ['Config check passed', 'Reloading HAProxy', 'Restarting HAProxy gracefully']),
    '===========END===========',
  ]
    .map((line) => `INFO:haproxy:${line}\n`)
    .join('');
}

export const dockercloudHaproxy: Guest = {
  servers: {
    'dockercloud-haproxy': {
      open: ({ process, neighbours }) =>
        ownService(process, neighbours) ? new HaproxyOfServices(process, neighbours) : undefined,
      works: () => true,
    },
  },
};
