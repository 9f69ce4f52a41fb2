import type { Trouble } from '../api';
import type { Message } from '../formats/message';
import { say } from '../formats/message';

type Kind = Trouble['kind'];

/** The codes that `doctor` and `check` print for a cause of failure, and the manual's page about that cause. */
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

/**
 * The causes of failure that a network trace can show, keyed by their code in `lab` and in scenarios. `doctor` uses the
 * same fixes.
 */
export const traceCauses = {
  'node-unreachable': {
    page: pages.nodes,
    explain: ({ from, to }) => say('The node {0} can’t reach the node {1} at all.', from, to),
    fix: () => say('Check the power, the engine and the network link of both nodes.'),
  },
  'data-port-closed': {
    doctor: ['vxlan-blocked'],
    page: pages.nodes,
    explain: ({ from, to, port }) =>
      say(
        'Port {2}/udp (VXLAN) is closed between {0} and {1}. Names resolve, but requests hang. A ping to a virtual IP still works, because {0} answers the ping locally.',
        from,
        to,
        port,
      ),
    fix: ({ port }: { port: number }) => say('Open {0}/udp between all nodes, for example: ufw allow {0}/udp', port),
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
        'The network {2} is encrypted, and its ESP packets don’t pass between {0} and {1}. A ping to a virtual IP still works, because {0} answers the ping locally.',
        from,
        to,
        network,
      ),
    fix: () =>
      say(
        "Allow IP protocol 50 (ESP) between all nodes, also in the provider's firewall. For example: ufw allow proto esp from any",
      ),
  },
  'large-packets': {
    doctor: ['mtu-too-large'],
    page: pages.nodes,
    explain: ({ from, to, largest }) =>
      say(
        'The path from {0} to {1} drops packets above {2} bytes. Small responses arrive, but large ones hang.',
        from,
        to,
        largest,
      ),
    fix: ({ network, largest }: { network: string; largest: number }) =>
      say('Recreate the network {0} with the option com.docker.network.driver.mtu={1}', network, largest),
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
    fix: ({ node }: { node: string }) =>
      say(
        'Load the kernel modules on {0} with modprobe -a ip_vs ip_vs_rr xt_ipvs. If the node is an LXC container, load them on its host. Then restart the engine, which stops its containers. To work without IPVS, use endpoint_mode: dnsrr, and publish ports with mode: host.',
        node,
      ),
  },
  'idle-timeout': {
    check: ['idle-connection'],
    page: pages.balancers,
    explain: ({ service, seconds }) =>
      say('The virtual IP of {0} drops a connection that is idle for {1} s.', service, seconds),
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
        'The client {0} keeps its connection to the virtual IP {1} open. A virtual IP balances connections, not requests, so the task at {2} gets all requests.',
        proxy,
        address,
        backend,
      ),
    fix: ({ proxy, setting }) =>
      say('To spread the requests over all tasks, change the settings of {0}: {1}', proxy, setting),
  },
  'outdated-task-list': {
    page: pages.proxies,
    explain: ({ proxy, seconds, address }) =>
      say(
        'The proxy {0} refreshes its list of tasks only every {1} s, and the task at {2} has stopped since then.',
        proxy,
        seconds,
        address,
      ),
    fix: ({ proxy, setting }) =>
      say('Update with order: start-first, and let the proxy {0} use the virtual IP: {1}', proxy, setting),
  },
  'wrong-network': {
    check: ['proxy-network', 'wrong-network-label'],
    page: pages.proxies,
    explain: ({ proxy, service, network }) =>
      say(
        'The proxy {0} chose the address of {1} on the network {2}, but isn’t on that network.',
        proxy,
        service,
        network,
      ),
    fix: ({ setting }) =>
      say(
        "Put the proxy and the service on the same network, and give the proxy that network's full name: {0}",
        setting,
      ),
  },
  'cached-address': {
    check: ['stale-upstream'],
    page: pages.proxies,
    explain: ({ proxy, name, address }) =>
      say(
        '{0} resolved {1} at startup and still uses {2}, but the name no longer resolves to this address.',
        proxy,
        name,
        address,
      ),
    fix: ({ proxy, setting }) =>
      say("Reload the proxy {0}, or let it look up the backend's name again at run time: {1}", proxy, setting),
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
    fix: () =>
      say('Connect to an IPv4 address such as 127.0.0.1, publish the port with mode: host, or upgrade to Docker 29.9.'),
  },
  'subnet-hides-address': {
    doctor: ['subnet-overlap'],
    check: ['hidden-address'],
    page: pages.addresses,
    explain: ({ address, subnet, network }) =>
      say(
        'The address {0} is in the subnet {1} of the network {2}, but no container has this address. Packets to this address never leave that network.',
        address,
        subnet,
        network,
      ),
    fix: ({ network }: { network: string }) =>
      say(
        'To reach a machine in that subnet, recreate the network {0} with a subnet that your LAN doesn’t use.',
        network,
      ),
  },
  'subnet-overlap': {
    check: ['subnet-overlap'],
    page: pages.addresses,
    explain: ({ node, service, network, bridge }) =>
      say(
        'The node {0} rejects tasks of {1}: the subnet of {2} overlaps its local network {3}.',
        node,
        service,
        network,
        bridge,
      ),
    fix: ({ network, bridge }) => say('Recreate the network {0} or {1} with a different subnet.', network, bridge),
  },
  'subnet-full': {
    doctor: ['subnet-full', 'subnet-nearly-full'],
    check: ['subnet-too-small'],
    page: pages.addresses,
    explain: ({ network, service }) =>
      say('The network {0} has no free address, so tasks of {1} don’t start.', network, service),
    fix: ({ network }: { network: string }) =>
      say("A subnet can't grow. Recreate the network {0} with a larger subnet, or run fewer tasks on it.", network),
  },
  'ambiguous-name': {
    doctor: ['ambiguous-name'],
    check: ['shared-name'],
    page: pages.addresses,
    explain: ({ name, network, services }) =>
      say(
        'Several services have the name {0} on the network {1}: {2}. A client may reach any of them.',
        name,
        network,
        services.join(', '),
      ),
    fix: ({ name, services }) =>
      say(
        'Use a full name such as {0}, or rename one of the services. If the target service refuses underscores in host names, as Tomcat and Django do, give that service a unique alias instead.',
        services.find((service) => service !== name) ?? name,
      ),
  },
  'no-registry-auth': {
    page: pages.addresses,
    explain: ({ node, image, service }) =>
      say(
        '{0} can’t pull {1}: the registry requires a login, and the service {2} has no valid login.',
        node,
        image,
        service,
      ),
    fix: () => say('Run docker login, then deploy or update with --with-registry-auth.'),
  },
  'stale-record': {
    doctor: ['stale-name'],
    page: pages.nodes,
    explain: ({ node, service, address }) =>
      say(
        "The node {0} didn't learn that a task of {1} has stopped, and its DNS still returns the task's address {2}.",
        node,
        service,
        address,
      ),
    fix: ({ node }: { node: string }) =>
      say(
        'If the stale DNS record stays for minutes, restart the engine of {0}. That stops all its containers, and a task that moves leaves its local volumes behind: systemctl restart docker',
        node,
      ),
  },
  'search-skipped': {
    check: ['search-domain'],
    page: pages.addresses,
    explain: ({ fullName, name, ndots }) =>
      say(
        "The name {0} exists, but Alpine's resolver (musl) doesn't add a search domain to {1} when the option ndots:{2} is set. Debian's resolver (glibc) does.",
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

function entry<Facts extends unknown[]>(
  explain: (...facts: Facts) => Message,
  fix: Message | NoInfer<(...facts: Facts) => Message>,
  codes?: Partial<Codes>,
) {
  return { page: pages.doctor, ...codes, explain, fix };
}

const readOutput = say("Look for the error in the service's logs.");
const tryAgain = say('Fix the error, and try again.');
const addManagers = say(
  'Run three managers. Promote only nodes that you trust, because a manager controls the swarm and holds all its secrets. Tasks that are constrained to workers leave a promoted node.',
);
const startNode = (node: string) =>
  say(
    'Start the node {0} and its engine, and check that it reaches the managers on 2377/tcp. If it is gone for good, remove it from the swarm.',
    node,
  );

/** The causes that only `doctor` reports, keyed by their code. */
const observed = {
  'crash-loop': entry(
    (service: string, status: number, count: number) =>
      say('{0} keeps crashing: it exited with {1} at least {2} times.', service, status, count),
    readOutput,
  ),
  'task-failed': entry(
    (service: string, status: number) => say('A task of {0} exited with {1}.', service, status),
    readOutput,
  ),
  'exit-loop': entry(
    (service: string) =>
      say(
        "{0} keeps exiting with 0: either its command finishes, or the image's health check fails and Docker stops the task.",
        service,
      ),
    say(
      'A server needs a command that stays in the foreground. A periodic job needs a longer restart delay, and a one-time job needs the restart condition on-failure.',
    ),
  ),
  unhealthy: entry(
    (service: string) => say('The health check of {0} fails, so the engine stops its tasks.', service),
    say("Read the health check's output on the task's node. Correct the check, or give it a longer start period."),
  ),
  'image-missing': entry(
    (image: string, service: string, nodes: string) =>
      say("The image {0} of {1} can't be pulled on {2}.", image, service, nodes),
    say(
      'Check the name and the tag of the image. For a private registry, log in and deploy with --with-registry-auth.',
    ),
    { check: ['gone-image', 'local-image'] },
  ),
  'disk-full': entry(
    (nodes: string, service: string) =>
      say("The containers of {0} can't start on {1}, because the disk is full.", service, nodes),
    (nodes) => say('Free some disk space on {0}. Check on that node how much space Docker uses.', nodes),
  ),
  'bind-path-missing': entry(
    (nodes: string, service: string, path: string) =>
      say("The service {0} has a bind mount of {1}, which doesn't exist on {2}.", service, path, nodes),
    (nodes) =>
      say(
        'Copy the missing file or folder to {0}, or constrain the service to the nodes that have it. Or use a Docker config, which is available on all nodes.',
        nodes,
      ),
  ),
  'start-failed': entry(
    (service: string, nodes: string) => say("The containers of {0} can't start on {1}.", service, nodes),
    say("Read the task's error message, and fix its cause."),
  ),
  'start-stalled': entry(
    (_node: string, service: string, state: string, minutes: number) =>
      minutes < 120
        ? say('A task of {0} has been in the state "{1}" for {2} minutes.', service, state, minutes)
        : say('A task of {0} has been in the state "{1}" for {2} hours.', service, state, Math.floor(minutes / 60)),
    (node) => say("Check the engine's log on {0} for an image pull or a mount that hangs.", node),
  ),
  'no-suitable-node': entry(
    (service: string, count: number, reason: Message) =>
      count > 1
        ? say('{0} tasks of {1} are pending: {2}.', count, service, [reason])
        : say('A task of {0} is pending: {1}.', service, [reason]),
    say("Add a node that meets the task's requirements."),
    { check: ['no-suitable-node', 'impossible-constraint', 'too-many-replicas'] },
  ),
  'no-address': entry(
    (service: string, count: number) =>
      say('The service {0} gets no network address for {1} of its tasks.', service, count),
    say("Look for a full or overlapping subnet. The engine's log on the leader shows why no address was assigned."),
  ),
  'tasks-missing': entry(
    (service: string, count: number) =>
      say('The service {0} is missing {1} of the tasks that it should have.', service, count),
    say('Restart the service. If it should always run, give it the restart condition "any".'),
  ),
  'mutual-wait': entry(
    (services: string) => say('These services wait for each other, and none becomes ready: {0}.', services),
    say(
      "A service's name resolves only while one of its tasks runs and is healthy. Let one of the two services start and pass its health check without the other.",
    ),
    { check: ['health-check-cycle'] },
  ),
  'data-left-behind': entry(
    (service: string, volumes: string, home: string, node: string) =>
      say(
        'The service {0} has moved from {2} to {3}, and its data in {1} stayed behind. On {3} the volume or folder was empty, or had other data.',
        service,
        volumes,
        home,
        node,
      ),
    (_service, _volumes, home, node) =>
      say(
        'Constrain the service to {0}, or copy the data to {1}. If you move the service back, the data that it has written on {1} stays there.',
        home,
        node,
      ),
  ),
  'split-data': entry(
    (service: string, nodes: string) =>
      say(
        'The service {0} runs several database servers under one name, on {1}, and each has its own data. Clients get different answers, because nothing in its spec sets up replication.',
        service,
        nodes,
      ),
    say(
      'Back up the data of each task, and merge it. Then run one replica, constrained to the node with the merged data.',
    ),
    { check: ['split-data'] },
  ),
  'split-volume': entry(
    (services: string, volume: string) =>
      say(
        'The services {0} mount the volume {1} on different nodes, so they don’t see each other’s files.',
        services,
        volume,
      ),
    say('Copy the files to one node, and constrain all these services to it. Or use storage that all nodes share.'),
    { check: ['split-volume'] },
  ),
  'broken-connection': entry(
    (connection: Message, cause: Message) => say('{0} fails. {1}', [connection], [cause]),
    say('Correct the host name, the port or the networks.'),
  ),
  'old-task': entry(
    (service: string, node: string) =>
      say('An old task of {0} still runs on {1} beside its replacement, so both may answer requests.', service, node),
    say('Update the service without a change. The swarm then stops the old task.'),
  ),
  'proxy-stopped': entry(
    (container: string) =>
      say("The proxy {0} isn't running, and no other proxy runs. The sites behind it don't answer.", container),
    say('Start the container on the manager. If it stops again, read its log.'),
  ),
  'runs-nowhere': entry(
    (service: string) => say('The global service {0} runs nowhere: no node meets its constraints.', service),
    say('Change the constraint, or add a node that meets it.'),
  ),
  'update-paused': entry(
    (service: string) => say('The update of {0} is paused, because a new task failed.', service),
    say('Roll back the service, or correct the cause of the failure and update again.'),
  ),
  'update-stuck': entry(
    (service: string, reason?: Message) =>
      reason
        ? say('The update of {0} is stuck: {1}.', service, [reason])
        : say('The update of {0} makes no progress.', service),
    say("Look for the cause in the log of the leader's engine."),
    { check: ['update-deadlock'] },
  ),
  'rolled-back': entry(
    (service: string) => say('The last update of {0} was rolled back, so it runs the previous version.', service),
    say('Find out why the update failed before you deploy it again.'),
  ),
  'node-down': entry((node: string) => say('The node {0} is down.', node), startNode),
  'node-replaced': entry(
    (node: string) =>
      say('The node {0} has joined the swarm again, and its old entry is still in the node list.', node),
    say("Remove the node's old entry from the node list."),
  ),
  'labels-lost': entry(
    (node: string, labels: string) =>
      say('The node {0} has left the swarm and joined again, so it has lost its labels: {1}.', node, labels),
    say('Add the labels to the rejoined node again. Then remove its old entry from the node list.'),
  ),
  'manager-down': entry(
    (node: string, isDown: boolean) =>
      isDown ? say('The manager {0} is down.', node) : say('The manager {0} is unreachable.', node),
    startNode,
  ),
  'quorum-lost': entry(
    () =>
      say(
        "The managers have lost their quorum. Tasks keep running, but the swarm can't replace failed tasks or accept changes.",
      ),
    say(
      'Bring managers back until more than half of them reach each other on 2377/tcp. If they are gone for good, back up /var/lib/docker/swarm, and as a last resort make this manager the only one.',
    ),
  ),
  'single-manager': entry(
    () => say('The swarm has a single manager. While it is down, no task is replaced.'),
    addManagers,
  ),
  'two-managers': entry(
    () => say('The swarm has two managers, so it loses its quorum when either one fails.'),
    addManagers,
  ),
  'no-manager': entry(
    () => say('This node has no connection to its swarm.'),
    say("Check that the managers run, and read this engine's log."),
  ),
  'swarm-locked': entry(() => say('This manager is locked.'), say('Unlock the manager with the unlock key.')),
  'certificate-expiry': entry(
    (day: string, hasExpired: boolean) =>
      hasExpired
        ? say("The swarm's root certificate has expired, so nodes can't connect.")
        : say("The swarm's root certificate expires on {0}. After that, nodes can't connect.", day),
    say('Rotate the certificate while all nodes are up. This changes the join tokens.'),
  ),
  'no-ingress': entry(
    () => say('The swarm has no ingress network, so Docker refuses services that publish a port on the routing mesh.'),
    say('Create the ingress network again, unless you publish all ports in host mode.'),
  ),
  // The message and the fix come from the engine bug's own entry in `rules/engine-faults.ts`.
  'engine-fault': entry(
    (fault: { message(networks: string): Message; fix: Message }, networks: string) => fault.message(networks),
    ({ fix }) => fix,
    { page: 'upgrade-29.md#engines-with-known-faults' },
  ),
  'vip-failed': entry(
    (nodes: string) => say('Requests from {0} to a virtual IP get lost.', nodes),
    say(
      "There are three likely causes: net.ipv4.ip_forward is off in the network's load balancer, the kernel lacks the module xt_ipvs, or a DNS record is stale. To avoid the virtual IP, use endpoint_mode: dnsrr.",
    ),
  ),
  'mesh-failed': entry(
    (nodes: string) => say('The routing mesh fails on {0}.', nodes),
    say(
      'There are three likely causes: a firewall removed Docker’s rules for published ports, your LAN overlaps the ingress subnet, or net.ipv4.ip_forward is off in the network namespace ingress_sbox.',
    ),
  ),
  'probe-leftovers': entry(
    (names: string) => say('An earlier network probe has left these objects in the swarm: {0}.', names),
    say('Remove the leftover objects, unless the network probe that created them is still running.'),
  ),
  'probe-failed': entry(() => say("The network probe didn't finish."), tryAgain),
  'wait-timeout': entry(
    (service: string, progress: Message) => say("{0} isn't ready yet: {1}.", service, [progress]),
    say("Look at the service's tasks. If the service only needs more time, raise --timeout."),
  ),
  'site-failed': entry(
    (url: string, answer: string) => say('Requests to {0} still fail, with {1}.', url, answer),
    say("Read the logs of the site and its proxy. After a 404, check the route's host name and path."),
  ),
  'what-if-failed': entry(() => say("Swarmscope couldn't make a simulated copy of the swarm."), tryAgain),
};

type Observed = typeof observed;

/**
 * Returns a finding's code, explanation and default fix. A rule overrides these texts only if its evidence is more
 * specific.
 */
export function causeOf<Code extends keyof Observed>(code: Code, ...facts: Parameters<Observed[Code]['explain']>) {
  const { explain, fix } = observed[code] as unknown as ReturnType<typeof entry<typeof facts>>;
  return { code, message: explain(...facts), fix: typeof fix === 'function' ? fix(...facts) : fix };
}

export type FindingCode =
  | keyof typeof observed
  | Extract<(typeof traceCauses)[Kind], { doctor: unknown }>['doctor'][number];

export type Tool = 'lab' | 'doctor' | 'check';

/** Every known cause of failure, with its codes in each tool and its page in the manual. */
export const causes: readonly (Readonly<Record<Tool, readonly string[]>> & Pick<Codes, 'page'>)[] = [
  ...Object.entries<Codes>(traceCauses).map(([code, { doctor = [], check = [], page }]) => ({
    lab: [code],
    doctor,
    check,
    page,
  })),
  ...Object.entries<Codes>(observed).map(([code, { check = [], page }]) => ({ lab: [], doctor: [code], check, page })),
];

/**
 * Translates a cause's code from any tool into the codes of `tool`. That tool's own codes and unknown codes are
 * returned unchanged.
 */
export function causeCodesFor(tool: Tool, spelling: string): readonly string[] {
  const codes = causes
    .filter(({ lab, doctor, check }) => [...lab, ...doctor, ...check].includes(spelling))
    .flatMap((cause) => cause[tool]);
  return codes.length === 0 || codes.includes(spelling) ? [spelling] : codes;
}

/** Returns the manual's page for a code of `doctor`. */
export const manualPageOfCode = (code: string): string | undefined =>
  causes.find(({ doctor }) => doctor.includes(code))?.page;

/** Returns the explanation and the fix for a problem that a network trace found. */
export function describeTrouble(trouble: Trouble): { readonly cause: Message; readonly fix: Message } {
  const { explain, fix } = traceCauses[trouble.kind] as Texts<Trouble>;
  return { cause: explain(trouble), fix: fix(trouble) };
}
