import type { NetworkResource, Node, Task } from '../../api';
import type { Message } from '../../formats/message';
import { say } from '../../formats/message';
import { compareNatural } from '../../formats/natural';
import { joinSentences } from '../../observation/fixes';
import type { Observation } from '../../observation/observation';
import {
  addressesOf,
  byID,
  isDown,
  isEncrypted,
  isRunning,
  tasksByNode,
  tasksByService,
} from '../../observation/observation';
import type { ProbedNetwork } from '../../observation/probed';
import { hostnameOf, shortList, theSwarm } from '../../observation/swarm-problem';
import type { Cause } from '../cause';
import { pullErrorIn } from '../images/image-missing';
import type { Sign } from '../in-swarm';
import { describePaths } from '../networks/probe-signs';

export const engineFault: Cause = {
  code: 'engine-fault',
  page: {
    title: 'An engine has a known bug',
    what: 'A node runs a version of Docker that has a known bug, which affects this swarm.',
    fix: 'Follow the report, which names the bug and the way to avoid it.',
    manual: 'upgrade-29.md#engines-with-known-faults',
  },
  layer: 'engines',
  inSwarm: (swarm) => [...networkFaults(swarm), ...pullFaults(swarm), ...ownNodeFaults(swarm)],
  inProbe: findUnreadablePackets,
};

/** The earliest release without any of the known faults. Each advice to upgrade to Docker 29 names it. */
export const soundRelease = '29.10.1';

/** A bug in some releases of the engine. */
interface EngineFault {
  /** The issue in Docker's bug tracker. */
  readonly report: string;
  /** The ranges of engine releases with the bug, each as its first and last release. */
  readonly releases: readonly (readonly [first: string, last: string])[];
  /** True if the bug affects a network, given the numbers of its nodes with and without the bug. */
  affects(network: NetworkResource, faulty: number, others: number): boolean;
  message(networks: string): Message;
  readonly fix: Message;
}

/**
 * These engine releases derive different IPsec parameters from all others, but agree with each other. Fixed by
 * moby/moby#51951 and #51963.
 */
const otherEncryption: EngineFault = {
  report: 'moby/moby#51798',
  releases: [
    ['25.0.13', '25.0.14'],
    ['28.2.2', '28.2.2'],
    ['29.0.0', '29.2.0'],
  ],
  affects: (network, faulty, others) => isEncrypted(network) && faulty > 0 && others > 0,
  message: (networks) =>
    say('Encrypted networks carry no traffic between some of these engine versions: {0}.', networks),
  fix: say('Run the same engine version on all nodes, preferably {0} or later.', soundRelease),
};

/** These engine releases lose overlay peers after updates. Fixed by reverts in 28.3.0, and by moby/moby#50230. */
const lostPeers: EngineFault = {
  report: 'moby/moby#50129',
  releases: [
    ['25.0.11', '25.0.11'],
    ['28.2.0', '28.2.2'],
  ],
  affects: ({ Driver }, faulty, others) => Driver === 'overlay' && faulty > 0 && faulty + others > 1,
  message: (networks) =>
    say(
      'After a service update, some engine versions lose track of tasks on other nodes. Affected networks: {0}.',
      networks,
    ),
  fix: say('Upgrade these engines to 28.3.0 or later. If an engine runs 25.0.11, you can also upgrade it to 25.0.15.'),
};

/** This engine release resolves no names on local networks. Fixed by moby/moby#51515. */
const noLocalNames: EngineFault = {
  report: 'moby/moby#51491',
  releases: [['29.0.0', '29.0.0']],
  affects: ({ Driver }, faulty) => /^(?:bridge|macvlan|ipvlan)$/.test(Driver) && faulty > 0,
  message: (networks) => say("Engine 29.0.0 doesn't resolve container names on local networks: {0}.", networks),
  fix: say('Upgrade these engines to {0} or later.', soundRelease),
};

/** After a restart, this engine release has its iptables rules in the wrong order. Fixed by moby/moby#49538. */
const droppedMesh: EngineFault = {
  report: 'moby/moby#49536',
  releases: [['28.0.0', '28.0.0']],
  affects: ({ Ingress }, faulty) => Ingress && faulty > 0,
  message: (networks) =>
    say('On engine 28.0.0, the firewall can drop requests to the published ports of the network {0}.', networks),
  fix: say('Upgrade these engines to 28.0.1 or later.'),
};

/** These engine releases reject a task if the registry refuses its pull. Fixed by moby/moby#53212. */
const ignoredLocalImage: Omit<EngineFault, 'affects'> = {
  report: 'moby/moby#53212',
  releases: [['29.6.0', '29.6.99']],
  message: (services) =>
    say(
      'Engine 29.6 rejects a task if the registry refuses its pull, even if the node has the image. Affected services: {0}.',
      services,
    ),
  fix: say('Deploy with --with-registry-auth, or upgrade these engines to {0} or later.', soundRelease),
};

/**
 * On these engine releases, a task may not reach the routing mesh at its own node's address: behind a firewall that drops
 * input, and on 29.8 also without the userland proxy (moby/moby#53713). The API shows neither. Fixed by moby/moby#54006.
 */
const closedOwnNode: Omit<EngineFault, 'affects'> = {
  report: 'moby/moby#53962',
  releases: [['29.8.0', '29.9.99']],
  message: (services) =>
    say(
      "On the engines 29.8 and 29.9, a task can't reach a published port at its own node's address if the node has a firewall such as ufw. On 29.8, it also can't without the userland proxy. These services use such an address: {0}.",
      services,
    ),
  fix: say(
    "Use the service's name on a shared network instead, or upgrade these engines to {0} or later. Until then, let the firewall accept that port on docker_gwbridge.",
    soundRelease,
  ),
};

/** These engine releases lose DNS records. Fixed by moby/moby#53142 and #53437 in 29.8.0, and by #53688 in 29.9.0. */
const lostNames: Pick<EngineFault, 'releases'> = { releases: [['1.12.0', '29.8.99']] };

const versionOf = (node: Node): string | undefined =>
  /^v?(\d+\.\d+\.\d+)/.exec(node.Description?.Engine?.EngineVersion ?? '')?.[1];

function has(node: Node, { releases }: Pick<EngineFault, 'releases'>): boolean {
  const version = versionOf(node) ?? '';
  return releases.some(([first, last]) => compareNatural(first, version) <= 0 && compareNatural(version, last) <= 0);
}

/** False if the engines of two nodes have versions that can't read each other's encrypted packets. */
export const agreeOnEncryption = (a: Node, b: Node): boolean =>
  !versionOf(a) || !versionOf(b) || has(a, otherEncryption) === has(b, otherEncryption);

const problemOf = (fault: Omit<EngineFault, 'affects'>, networks = '') => ({
  message: fault.message(networks),
  fix: fault.fix,
  cause: fault.report,
});

/** Its `cause` is that of the rule about the engines' versions, so that the two merge. */
function findUnreadablePackets(probed: ProbedNetwork): Sign[] {
  return describePaths(probed, 'engines', ({ where }) => ({
    ...problemOf(otherEncryption),
    message: say(
      'An unencrypted network works {0}, but the encrypted one carries no traffic: the engine versions differ.',
      where,
    ),
  }));
}

/** Adds the engines' own bug to the fix of a problem about missing DNS records, if one of the nodes has that bug. */
export function withLostNames(problem: Sign, nodes: readonly Node[]): Sign {
  const faulty = nodes.filter((node) => has(node, lostNames));
  if (faulty.length === 0) return problem;

  const advice = say(
    'If the port is open, upgrade {0} to Docker {1} or later. Engines before 29.9.0 can lose names after a node has restarted or was briefly unreachable.',
    shortList(faulty.map(hostnameOf)),
    soundRelease,
  );
  return { ...problem, fix: joinSentences(problem.fix, advice) };
}

const evidenceOf = ({ report }: Pick<EngineFault, 'report'>, nodes: readonly Node[]): Message[] => [
  ...[...Map.groupBy(nodes, versionOf)].map(([version = '', group]) =>
    say('Engine {0} runs on {1}.', version, shortList(group.map(hostnameOf))),
  ),
  say('Known Docker bug: {0}', report),
];

/** Finds the services whose tasks engine 29.6 has rejected, unless a later task of theirs runs. */
function pullFaults(swarm: Observation): Sign[] {
  const { nodes = [], services } = swarm;
  const isOvertaken = ({ ServiceID, CreatedAt }: Task) =>
    tasksByService(swarm)
      .get(ServiceID)
      ?.some((other) => isRunning(other) && Date.parse(other.CreatedAt) > Date.parse(CreatedAt));
  const refusedOn = (node: Node) =>
    (tasksByNode(swarm).get(node.ID) ?? []).filter(
      (task) => pullErrorIn(task.Status.Err ?? '')?.endsWith('login') && !isOvertaken(task),
    );

  const faulty = nodes.filter((node) => has(node, ignoredLocalImage) && refusedOn(node).length > 0);
  const hit = [...new Set(faulty.flatMap(refusedOn).flatMap(({ ServiceID }) => byID(services, ServiceID) ?? []))];
  if (hit.length === 0) return [];

  return [
    {
      ...problemOf(ignoredLocalImage, shortList(hit.map(({ Spec }) => Spec.Name))),
      level: 'warning',
      subject: theSwarm,
      evidence: evidenceOf(ignoredLocalImage, faulty),
      serviceIDs: hit.map(({ ID }) => ID),
    },
  ];
}

const addressWithPort = /(?<![\w.])\d+\.\d+\.\d+\.\d+:\d+\b/g;

/** Finds the services whose settings name a port of the routing mesh at the address of a node on which they run. */
function ownNodeFaults(swarm: Observation): Sign[] {
  const { nodes = [], services = [] } = swarm;
  const ports = services
    .flatMap(({ Endpoint }) => Endpoint?.Ports ?? [])
    .flatMap(({ PublishMode, PublishedPort }) => (PublishMode === 'host' ? [] : PublishedPort));

  const uses = nodes
    .filter((node) => has(node, closedOwnNode))
    .flatMap((node) => {
      const own = new Set(addressesOf(node).flatMap((address) => ports.map((port) => `${address}:${port}`)));
      const namesOwn = ({ Spec: { ContainerSpec } }: Task) =>
        [ContainerSpec?.Env, ContainerSpec?.Command, ContainerSpec?.Args]
          .join(' ')
          .match(addressWithPort)
          ?.some((text) => own.has(text));
      const tasks = (tasksByNode(swarm).get(node.ID) ?? []).filter((task) => isRunning(task) && namesOwn(task));
      return tasks.flatMap(({ ServiceID }) => byID(services, ServiceID) ?? []).map((service) => ({ node, service }));
    });
  if (uses.length === 0) return [];

  return [
    {
      ...problemOf(closedOwnNode, shortList(uses.map(({ service }) => service.Spec.Name))),
      level: 'note',
      subject: theSwarm,
      evidence: evidenceOf(
        closedOwnNode,
        uses.map(({ node }) => node),
      ),
      serviceIDs: [...new Set(uses.map(({ service }) => service.ID))],
    },
  ];
}

/** Finds networks whose use is known to break on the engine versions of their nodes. */
function networkFaults({ nodes = [], networks = [], tasks = [] }: Observation): Sign[] {
  const faults = [otherEncryption, lostPeers, noLocalNames, droppedMesh].filter((fault) =>
    nodes.some((node) => has(node, fault)),
  );
  if (faults.length === 0) return [];
  const uses = tasks.filter(isRunning).flatMap(({ NodeID, ServiceID = '', NetworksAttachments }) => {
    const node = byID(nodes, NodeID);
    if (!node || isDown(node) || !versionOf(node)) return [];
    return (NetworksAttachments ?? []).map(({ Network }) => ({ node, service: ServiceID, network: Network.ID }));
  });
  const usesOf = Map.groupBy(uses, ({ network }) => network);
  // If the ingress network is in use, every live node counts as being on it, because all take part in the routing mesh.
  const nodesOn = ({ Id, Ingress }: NetworkResource): Node[] =>
    Ingress && usesOf.has(Id)
      ? nodes.filter((node) => !isDown(node) && versionOf(node))
      : [...new Set(usesOf.get(Id)?.map(({ node }) => node))];
  return faults.flatMap((fault): Sign[] => {
    const hit = networks.filter((network) => {
      const members = nodesOn(network);
      const faulty = members.filter((node) => has(node, fault)).length;
      return fault.affects(network, faulty, members.length - faulty);
    });
    if (hit.length === 0) return [];
    const shown = hit.flatMap(nodesOn).filter((node) => fault === otherEncryption || has(node, fault));
    return [
      {
        ...problemOf(fault, shortList(hit.map(({ Name }) => Name))),
        level: 'warning',
        subject: theSwarm,
        evidence: evidenceOf(fault, shown),
        serviceIDs: [...new Set(hit.flatMap(({ Id }) => usesOf.get(Id)!.map(({ service }) => service)))],
      },
    ];
  });
}

/** Reports engine 29.0.0 as unchecked, because a manager doesn't list the local networks of other nodes. */
export function uncheckedEngines({ nodes = [] }: Observation): Message[] {
  const names = shortList(nodes.filter((node) => has(node, noLocalNames)).map(hostnameOf));
  return names
    ? [
        say(
          "Local networks on {0} weren't checked. Engine 29.0.0 doesn't resolve names on local networks, so upgrade the engine.",
          names,
        ),
      ]
    : [];
}
