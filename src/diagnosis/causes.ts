import type { Trouble } from '../api';
import type { Message } from '../formats/message';
import { say } from '../formats/message';

type Kind = Trouble['kind'];

/** The codes that `doctor` and `check` print for a cause, and the page of the manual that describes it. */
interface Codes {
  readonly doctor?: readonly string[];
  readonly check?: readonly string[];
  readonly page: string;
}

interface Texts<Facts> {
  readonly explain: (facts: Facts) => Message;
  readonly fix: (facts: Facts) => Message;
}

type Traced = { readonly [K in Kind]: Codes & Texts<Extract<Trouble, { kind: K }>> };

const pages = {
  nodes: 'network-troubles.md#between-nodes',
  balancers: 'network-troubles.md#virtual-ips-and-the-routing-mesh',
  proxies: 'network-troubles.md#proxies',
  addresses: 'network-troubles.md#subnets-names-and-logins',
  doctor: 'doctor.md#findings',
};

/** The causes that a trace can show, by the code that `lab` and scenarios use. */
const traced = {
  'node-unreachable': {
    page: pages.nodes,
    explain: ({ from, to }) => say('{0} can’t reach {1} at all.', from, to),
    fix: () => say('Check the power, the engine and the network link of both nodes.'),
  },
  'data-port-closed': {
    doctor: ['vxlan-blocked'],
    page: pages.nodes,
    explain: ({ from, to, port }) =>
      say(
        'Port {2}/udp (VXLAN) is closed between {0} and {1}. Names resolve, but requests hang. A ping to a virtual IP proves nothing: {0} answers it itself.',
        from,
        to,
        port,
      ),
    fix: ({ port }) => say('Open {0}/udp between all nodes, for example: ufw allow {0}/udp', port),
  },
  'gossip-port-closed': {
    doctor: ['gossip-blocked', 'name-missing'],
    page: pages.nodes,
    explain: ({ from, to }) =>
      say(
        'Port 7946 (gossip) is closed between {0} and {1}, so {0} doesn’t learn the names and addresses of tasks on {1}.',
        from,
        to,
      ),
    fix: () => say('Open 7946/tcp and 7946/udp between all nodes, for example: ufw allow 7946'),
  },
  'esp-blocked': {
    doctor: ['esp-blocked'],
    page: pages.nodes,
    explain: ({ from, to, network }) =>
      say(
        'The network {2} is encrypted, and its ESP packets don’t pass between {0} and {1}. A ping to a virtual IP proves nothing: {0} answers it itself.',
        from,
        to,
        network,
      ),
    fix: () => say('Allow IP protocol 50 between all nodes, for example: ufw allow proto esp from any'),
  },
  'large-packets': {
    doctor: ['mtu-too-large'],
    page: pages.nodes,
    explain: ({ from, to, largest }) =>
      say(
        'The path from {0} to {1} drops packets above {2} bytes. Short answers arrive, and long ones hang.',
        from,
        to,
        largest,
      ),
    fix: ({ network, largest }) =>
      say('Create the network {0} again with the option com.docker.network.driver.mtu={1}', network, largest),
  },
  'checksum-offload': {
    page: pages.nodes,
    explain: ({ node }) =>
      say('The network card of {0} writes wrong checksums into VXLAN packets. Ping works, but TCP doesn’t.', node),
    fix: ({ node }) => say('Run this on {0} after each boot: ethtool -K eth0 tx-checksum-ip-generic off', node),
  },
  'no-ipvs': {
    doctor: ['no-ipvs'],
    page: pages.balancers,
    explain: ({ node }) =>
      say(
        'The kernel of {0} has no IPVS. Names resolve, but virtual IPs and the routing mesh refuse connections there.',
        node,
      ),
    fix: ({ node }) =>
      say(
        'Load the modules on {0} (for an LXC container, on its host) with modprobe -a ip_vs ip_vs_rr xt_ipvs, and restart the engine. Or use endpoint_mode: dnsrr, and publish ports with mode: host.',
        node,
      ),
  },
  'idle-timeout': {
    check: ['idle-connection'],
    page: pages.balancers,
    explain: ({ service, seconds }) =>
      say('The virtual IP of {0} drops a connection that is silent for {1} s.', service, seconds),
    fix: ({ service, seconds }) =>
      say(
        'Connect to tasks.{0}, use endpoint_mode: dnsrr, or set the sysctl net.ipv4.tcp_keepalive_time below {1}.',
        service,
        seconds,
      ),
  },
  'kept-connection': {
    page: pages.proxies,
    explain: ({ proxy, address, backend }) =>
      say(
        '{0} keeps its connection to the virtual IP {1} open. A virtual IP balances connections, not requests, so the task at {2} gets them all.',
        proxy,
        address,
        backend,
      ),
    fix: ({ proxy, setting }) => say('To spread the requests, change the settings of {0}: {1}', proxy, setting),
  },
  'outdated-task-list': {
    page: pages.proxies,
    explain: ({ proxy, seconds, address }) =>
      say('{0} lists tasks only every {1} s, and the task at {2} has stopped since then.', proxy, seconds, address),
    fix: ({ proxy, setting }) =>
      say('Update with order: start-first, and let {0} use the virtual IP: {1}', proxy, setting),
  },
  'wrong-network': {
    check: ['proxy-network', 'wrong-network-label'],
    page: pages.proxies,
    explain: ({ proxy, service, network }) =>
      say('{0} took the address of {1} on the network {2}, but isn’t on that network.', proxy, service, network),
    fix: ({ setting }) => say('Put both on one network, and give its full name: {0}', setting),
  },
  'cached-address': {
    check: ['stale-upstream'],
    page: pages.proxies,
    explain: ({ proxy, name, address }) =>
      say(
        '{0} resolved {1} at its start and still uses {2}. The name no longer has this address.',
        proxy,
        name,
        address,
      ),
    fix: ({ proxy, setting }) => say('Reload {0}, or let it resolve the name while it runs: {1}', proxy, setting),
  },
  'hidden-client': {
    check: ['hidden-client'],
    page: pages.balancers,
    explain: ({ address }) => say('The routing mesh hides the client’s address: the task sees {0}.', address),
    fix: () => say('If logs or allow lists need the client’s address, publish the port with mode: host.'),
  },
  'mesh-without-ipv6': {
    page: pages.balancers,
    explain: ({ port }) =>
      say('The engine accepts IPv6 connections on port {0}, but the routing mesh carries only IPv4.', port),
    fix: () => say('Connect to an IPv4 address such as 127.0.0.1, or publish the port with mode: host.'),
  },
  'subnet-hides-address': {
    doctor: ['subnet-overlap'],
    check: ['hidden-address'],
    page: pages.addresses,
    explain: ({ address, subnet, network }) =>
      say(
        '{0} is in the subnet {1} of the network {2}, where no container has it. Packets to it never leave that network.',
        address,
        subnet,
        network,
      ),
    fix: ({ network }) =>
      say('To reach a machine with this address, create {0} again with a subnet that your LAN doesn’t use.', network),
  },
  'subnet-overlap': {
    check: ['subnet-overlap'],
    page: pages.addresses,
    explain: ({ node, service, network, bridge }) =>
      say(
        '{0} rejects tasks of {1}: the subnet of {2} overlaps its local network {3}.',
        node,
        service,
        network,
        bridge,
      ),
    fix: ({ network, bridge }) => say('Create {0} or {1} again with another subnet.', network, bridge),
  },
  'subnet-full': {
    doctor: ['subnet-full', 'subnet-nearly-full'],
    check: ['subnet-too-small'],
    page: pages.addresses,
    explain: ({ network, service }) =>
      say('The network {0} has no free address, so tasks of {1} don’t start.', network, service),
    fix: ({ network }) => say('Create {0} again with a larger subnet, or run fewer tasks on it.', network),
  },
  'ambiguous-name': {
    doctor: ['ambiguous-name'],
    check: ['shared-name'],
    page: pages.addresses,
    explain: ({ name, network, services }) =>
      say(
        'Several services have the name {0} on the network {1}: {2}. Clients reach any of them.',
        name,
        network,
        services.join(', '),
      ),
    fix: ({ services }) =>
      say('Use a full name such as {0}, or take these services off the shared network.', services[0]!),
  },
  'no-registry-auth': {
    page: pages.addresses,
    explain: ({ node, image, service }) =>
      say('{0} can’t pull {1}: the registry asks for a login, and {2} has none that it accepts.', node, image, service),
    fix: () => say('Run docker login, then deploy or update with --with-registry-auth.'),
  },
  'stale-record': {
    doctor: ['stale-name'],
    page: pages.nodes,
    explain: ({ node, service, address }) =>
      say('{0} missed the end of a task of {1}, and still gives out its address {2}.', node, service, address),
    fix: ({ node }) => say('Restart the engine of {0}: systemctl restart docker', node),
  },
  'search-skipped': {
    check: ['search-domain'],
    page: pages.addresses,
    explain: ({ fullName, name, ndots }) =>
      say(
        '{0} exists, but musl (Alpine) tries no search domain for {1} with ndots:{2}. glibc (Debian) does.',
        fullName,
        name,
        ndots,
      ),
    fix: ({ fullName, name }) =>
      say(
        'Use the full name {0}, or update the service with --dns-option-add ndots:{1}',
        fullName,
        name.split('.').length,
      ),
  },
} as const satisfies Traced;

/** The other causes, by the code that `doctor` prints. Their rules choose the words, which depend on the evidence. */
const observed = {
  'crash-loop': { page: pages.doctor },
  'task-failed': { page: pages.doctor },
  'exit-loop': { page: pages.doctor },
  unhealthy: { page: pages.doctor },
  'image-missing': { check: ['gone-image'], page: pages.doctor },
  'disk-full': { page: pages.doctor },
  'bind-path-missing': { page: pages.doctor },
  'start-failed': { page: pages.doctor },
  'start-stalled': { page: pages.doctor },
  'no-suitable-node': { check: ['no-suitable-node', 'impossible-constraint', 'too-many-replicas'], page: pages.doctor },
  'no-address': { page: pages.doctor },
  'tasks-missing': { page: pages.doctor },
  'runs-nowhere': { page: pages.doctor },
  'update-paused': { page: pages.doctor },
  'update-stuck': { check: ['update-deadlock'], page: pages.doctor },
  'rolled-back': { page: pages.doctor },
  'node-down': { page: pages.doctor },
  'node-replaced': { page: pages.doctor },
  'labels-lost': { page: pages.doctor },
  'manager-down': { page: pages.doctor },
  'quorum-lost': { page: pages.doctor },
  'single-manager': { page: pages.doctor },
  'two-managers': { page: pages.doctor },
  'no-manager': { page: pages.doctor },
  'swarm-locked': { page: pages.doctor },
  'certificate-expiry': { page: pages.doctor },
  'no-ingress': { page: pages.doctor },
  'engine-fault': { page: 'upgrade-29.md#engines-with-known-faults' },
  'vip-failed': { page: pages.doctor },
  'mesh-failed': { page: pages.doctor },
  'probe-leftovers': { page: pages.doctor },
  'probe-failed': { page: pages.doctor },
  'wait-timeout': { page: pages.doctor },
  'what-if-failed': { page: pages.doctor },
} as const satisfies Readonly<Record<string, Codes>>;

/** The codes of the doctor's findings. */
export type FindingCode = keyof typeof observed | Extract<(typeof traced)[Kind], { doctor: unknown }>['doctor'][number];

export type Tool = 'lab' | 'doctor' | 'check';

/** Every cause with its codes in each tool, and its page. */
export const causes: readonly (Readonly<Record<Tool, readonly string[]>> & Pick<Codes, 'page'>)[] = [
  ...Object.entries<Codes>(traced).map(([code, { doctor = [], check = [], page }]) => ({
    lab: [code],
    doctor,
    check,
    page,
  })),
  ...Object.entries<Codes>(observed).map(([code, { check = [], page }]) => ({ lab: [], doctor: [code], check, page })),
];

/** Translates any spelling of a cause into a tool's codes. The tool's own codes and unknown ones stay as they are. */
export function codesIn(tool: Tool, spelling: string): readonly string[] {
  const codes = causes
    .filter(({ lab, doctor, check }) => [...lab, ...doctor, ...check].includes(spelling))
    .flatMap((cause) => cause[tool]);
  return codes.length === 0 || codes.includes(spelling) ? [spelling] : codes;
}

/** The explanation and the fix of a trouble that a trace has met. */
export function describeTrouble(trouble: Trouble): { readonly cause: Message; readonly fix: Message } {
  const { explain, fix } = traced[trouble.kind] as Texts<Trouble>;
  return { cause: explain(trouble), fix: fix(trouble) };
}
