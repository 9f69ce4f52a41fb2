import type { NetworkResource, Node, Task } from '../../api';
import { isTerminal } from '../../api';
import type { EngineClient } from '../../client/engine-client';
import type { Message } from '../../formats/message';
import { english, orInEditor, say } from '../../formats/message';
import { compareNatural } from '../../formats/natural';
import type { AdvertisedAddresses } from '../../observation/advertised';
import { findAdvertisedAddresses } from '../../observation/advertised';
import { LogReader, logRequestOf, textsOf } from '../../observation/logs';
import { restartLosesQuorum } from '../../observation/nodes';
import type { Observation } from '../../observation/observation';
import { isEncrypted, isRunning, takesTasks } from '../../observation/observation';
import { probeLifetime } from '../../observation/probed';
import { forEachConcurrently } from '../../observation/requests';
import { subnetUses } from '../../observation/subnets';
import type { Diagnosis } from '../../observation/swarm-problem';
import { hostnameOf, shortList, verbatim } from '../../observation/swarm-problem';
import { stripPrefixLength } from '../../simulation/network/address';
import type { ServerSearch } from './listeners';
import { announceSearch, chooseServers, findListeners } from './listeners';
import type { Pings } from './ping';
import { pingTargets } from './ping';
import type { Cell } from './problems';
import { judgeProbe } from './problems';
import type { Balancer, BalancerOutcome, Round } from './script';
import { lastRound, probeScript, serverPort } from './script';
import type { RunOptions } from './temporary';
import { newRunName, probeImage, TemporaryRun, whileTimePasses } from './temporary';

/** The objects that a probe will create. */
export interface ProbePlan {
  readonly name: string;
  readonly image: string;
  readonly nodes: readonly Node[];
  /** An existing network to probe. By default, the probe creates its own. */
  readonly network?: NetworkResource | undefined;
  /** The UDP port of VXLAN. */
  readonly port: number;
  /** The TCP port that the probe publishes to test the routing mesh. */
  readonly published?: number | undefined;
  /** The names of the nodes that can't run the probe. */
  readonly leftOut: readonly string[];
  /** True if the swarm loses its quorum when a manager restarts. */
  readonly needsEveryManager: boolean;
  readonly advertised: AdvertisedAddresses;
  readonly search: ServerSearch;
}

export interface Matrix {
  readonly network: string;
  readonly nodes: readonly string[];
  /** One row for each sending node, with one cell for each answering node. */
  readonly cells: readonly (readonly Cell[])[];
  /** For each node, the outcome of its requests to the probe's virtual IP. */
  readonly virtualIP: readonly BalancerOutcome[];
  /** For each node, the outcome of the requests to its published port. Absent when the probe published none. */
  readonly mesh?: { readonly port: number; readonly nodes: readonly BalancerOutcome[] } | undefined;
}

export interface ProbeResult extends Diagnosis, Pick<Observation, 'listeners' | 'unseen'> {
  readonly matrix: Matrix;
}

/** The most nodes that a probe supports: each needs two addresses of a /24 subnet. */
const maxNodes = 125;

export interface ProbeChoice {
  /** Name or ID of an existing overlay network. */
  readonly network?: string | undefined;
  readonly image?: string | undefined;
  readonly published?: number | undefined;
  /** The names of the services whose ports the probe finds. */
  readonly servers?: readonly string[];
}

/** Plans a probe without sending a request. Throws if the swarm or network can't be probed. */
export function planProbe(
  swarm: Observation,
  { network: wanted, image = probeImage, published, servers = [] }: ProbeChoice = {},
): ProbePlan {
  if (!swarm.nodes) throw new Error("the swarm's nodes can't be listed");
  const fits = (node: Node) => takesTasks(node) && node.Description?.Platform?.OS === 'linux';
  const nodes = swarm.nodes.filter(fits).sort((a, b) => compareNatural(hostnameOf(a), hostnameOf(b)));
  if (nodes.length === 0) throw new Error('no Linux node takes tasks');
  if (nodes.length > maxNodes) throw new Error(`it takes ${maxNodes} nodes at most, and the swarm has ${nodes.length}`);
  const overlays = probeableNetworks(swarm);
  const network = overlays.find(({ Name, Id }) => wanted === Name || wanted === Id);
  if (wanted !== undefined && !network) {
    throw new Error(
      `${wanted} isn't an overlay network that services can join. These are: ${
        shortList(
          overlays.map(({ Name }) => Name),
          20,
        ) || 'none'
      }`,
    );
  }
  const ingress = published === undefined ? undefined : swarm.networks?.find(({ Ingress }) => Ingress);
  for (const joined of [network, ingress]) if (joined) checkRoom(swarm, joined, nodes.length);
  const leftOut = swarm.nodes.filter((node) => !fits(node)).map(hostnameOf);
  const port = swarm.self?.Cluster?.DataPathPort || 4789;
  const needsEveryManager = restartLosesQuorum(swarm);
  const advertised = findAdvertisedAddresses(swarm);
  const search = chooseServers(swarm, servers);
  return { name: newRunName(), image, nodes, network, port, published, leftOut, needsEveryManager, advertised, search };
}

/** Throws unless a network has addresses for the tasks, for the balancers of new nodes, and for the virtual IP. */
function checkRoom(swarm: Observation, { Id, Name }: NetworkResource, tasks: number): void {
  const use = subnetUses(swarm).get(Id);
  if (!use) return;
  const [needed, left] = [tasks + Math.max(0, tasks - use.nodes) + 1, Math.max(0, use.size - use.used)];
  if (left < needed) throw new Error(`it needs ${needed} addresses, and ${Name} has ${left} left`);
}

export const probeableNetworks = ({ networks = [] }: Observation): NetworkResource[] =>
  networks.filter(({ Driver, Ingress }) => Driver === 'overlay' && !Ingress);

/** Returns the sentences that the user reads before agreeing to a probe. */
export const announcementOf = ({ name, image, nodes, network, published, search }: ProbePlan): Message[] => [
  network
    ? say('The network probe creates the global service {0} on the existing network {1}.', name, network.Name)
    : say('The network probe creates an overlay network and a global service, both named {0}.', name),
  ...(isEncrypted(network) ? [say('For comparison, the network probe also creates an unencrypted network.')] : []),
  published === undefined
    ? say('The network probe publishes no port.')
    : say(
        'The network probe publishes port {0}/tcp on all nodes. Any other server on that port is unreachable while the probe runs.',
        published,
      ),
  say(
    'The network probe runs the image {0} on {1}, without root, capabilities or mounts.',
    image,
    shortList(nodes.map(hostnameOf)),
  ),
  say('If requests get lost, a second service pings its tasks. It runs as root, with the one capability NET_RAW.'),
  ...announceSearch(search),
  say(
    'The network probe removes the service and networks that it created. If the probe is killed, its tasks exit by themselves after {0} minutes.',
    probeLifetime / 60,
  ),
];

/** The state of one node during a probe. */
interface Member {
  readonly node: Node;
  readonly task: Task | undefined;
  readonly address: string;
  /** The task's address on the probe's own, unencrypted network. */
  readonly plainAddress: string;
  round?: Round | undefined;
  /** The reason why the probe has no result for this node. */
  trouble?: Message;
}

export type ProbeOptions = Omit<RunOptions, 'image'> & { readonly progress?: ((step: Message) => void) | undefined };

/** Tests names, traffic and balancers between all nodes. Writes to the swarm, and always cleans up. */
export async function probe(client: EngineClient, plan: ProbePlan, options: ProbeOptions = {}): Promise<ProbeResult> {
  const result = await probeNetwork(client, plan, options);
  if (plan.search.servers.length === 0) return result;

  options.progress?.(say('Listing the ports of the servers'));
  const search = findListeners(client, plan.search, { ...options, image: plan.image });
  return { ...result, ...(await whileTimePasses(search, options)) };
}

async function probeNetwork(client: EngineClient, plan: ProbePlan, options: ProbeOptions): Promise<ProbeResult> {
  const run = new TemporaryRun(client, plan.name, { ...options, image: plan.image });
  try {
    options.progress?.(say('Starting a test task on each node'));
    const service = await deploy(run, plan);
    const members = await awaitTasks(client, run, plan, service);
    options.progress?.(say('Testing the network between the nodes'));
    await collectRounds(client, run, plan, members, options.signal);
    // Ignore tasks that have ended in the meantime, because they would look like a blocked port.
    const running = new Set((await client.tasks.list({ service: [service] })).filter(isRunning).map(({ ID }) => ID));
    for (const member of members)
      if (!running.has(member.task?.ID ?? ''))
        member.trouble ??= say('the test task exited before the network test ended');

    const peers = members.filter(({ trouble }) => !trouble);
    const losesPackets = peers.some(({ round }) => peers.some(({ address }) => round?.failedStep(address) === 'small'));
    if (!losesPackets) return resultOf(plan, members);

    options.progress?.(say('Sending pings between the nodes'));
    const place = { name: `${plan.name}-ping`, network: plan.network?.Id ?? plan.name };
    return resultOf(plan, members, await pingTargets(client, place, peers, { ...options, image: plan.image }));
  } finally {
    options.progress?.(say("Removing the network probe's service and networks"));
    await run.remove();
  }
}

/** Creates the probe's objects, and returns the ID of its service. */
async function deploy(run: TemporaryRun, { name, nodes, network, published }: ProbePlan): Promise<string> {
  // A name resolves only on the first network that has it, so the service gets a different alias on each network.
  const targets = [
    { variable: 'SERVICE', Target: network?.Id ?? (await run.createNetwork()), alias: `${name}-net` },
    ...(isEncrypted(network) ? [{ variable: 'PLAIN', Target: await run.createNetwork(), alias: `${name}-plain` }] : []),
  ];
  const Env = [
    ...targets.map(({ variable, alias }) => `${variable}=${alias}`),
    `NODES=${nodes.length}`,
    `PORT=${published ?? ''}`,
  ];
  const Networks = targets.map(({ Target, alias }) => ({ Target, Aliases: [alias] }));
  const Ports = published === undefined ? [] : [{ TargetPort: serverPort, PublishedPort: published }];
  const task = { Networks, Placement: { Constraints: ['node.platform.os==linux'] } };
  return run.createService({ Global: {} }, probeScript, { Env }, task, { Mode: 'vip', Ports });
}

const addressOn = (task: Task | undefined, network: string): string =>
  stripPrefixLength(
    task?.NetworksAttachments?.find(({ Network }) => Network.Spec.Name === network)?.Addresses?.[0] ?? '',
  );

/** Each look gets a new reader, because the probe tries a silent node again. */
const readLastLines = async (client: EngineClient, task: Task, lines: number, stop?: AbortSignal) =>
  (await new LogReader(client, stop).read(logRequestOf(task, { lines }), 5_000)).lines;

/** Waits up to a minute until each node's task runs or has failed. */
async function awaitTasks(
  client: EngineClient,
  run: TemporaryRun,
  { name, nodes, network }: ProbePlan,
  service: string,
): Promise<Member[]> {
  let tasks: (Task | undefined)[] = [];
  for (let second = 0; second < 60; second++) {
    await run.pause(1_000);
    const listed = await client.tasks.list({ service: [service] });
    tasks = nodes.map(({ ID }) => listed.find(({ NodeID }) => NodeID === ID));
    if (tasks.every((task) => task && (isRunning(task) || isTerminal(task.Status.State)))) break;
  }
  const members = nodes.map(
    (node, index): Member => ({
      node,
      task: tasks[index],
      address: addressOn(tasks[index], network?.Name ?? name),
      plainAddress: addressOn(tasks[index], name),
    }),
  );
  await forEachConcurrently(members, async (member) => {
    const { task } = member;
    if (task && isRunning(task)) return;
    const log = task?.Status.State === 'failed' ? await readLastLines(client, task, 1).catch(() => []) : [];
    const said = log[0]?.text ?? task?.Status.Err;
    member.trouble = said ? verbatim(said) : say("the task that tests the network didn't start within a minute");
  });
  return members;
}

/**
 * Reads the probe tasks' logs until each task has reached all others and both load balancers, or has tried for ten
 * seconds and two whole rounds.
 */
async function collectRounds(
  client: EngineClient,
  run: TemporaryRun,
  { published }: ProbePlan,
  members: readonly Member[],
  stop?: AbortSignal,
): Promise<void> {
  const peers = members.filter(({ trouble }) => !trouble);
  const balancers: Balancer[] = published === undefined ? ['vip'] : ['vip', 'mesh'];
  const passes = (round: Round) =>
    peers.every(({ address }) => !round.failedStep(address)) &&
    balancers.every((balancer) => round.through(balancer) === 'ok');
  const waiting = new Map(
    peers.map((member) => [member, { firstRound: Number.POSITIVE_INFINITY, firstTime: 0, errors: 0 }]),
  );
  for (let second = 1; second <= 40 && waiting.size > 0; second++) {
    await run.pause(1_000);
    await forEachConcurrently([...waiting], async ([member, seen]) => {
      try {
        // A real shell reports each request that `timeout` has ended.
        const log = (await readLastLines(client, member.task!, 200, stop)).filter(({ text }) => text !== 'Terminated');
        const round = lastRound(textsOf(log));
        if (!round && log.length > 0) throw new Error(log.at(-1)?.text);
        if (!round) return;
        member.round = round;
        seen.firstRound = Math.min(seen.firstRound, round.number);
        // The clock of a simulated swarm may run faster, and its tasks end by that clock.
        const time = log.at(-1)?.time ?? 0;
        seen.firstTime ||= time;
        const hasTried = (second >= 10 || time - seen.firstTime >= 15_000) && round.number > seen.firstRound + 2;
        if (hasTried || passes(round)) waiting.delete(member);
      } catch (error) {
        stop?.throwIfAborted();
        if (++seen.errors < 3) return;
        member.trouble = verbatim((error as Error).message);
        waiting.delete(member);
      }
    });
  }
  for (const member of peers) {
    if (waiting.has(member)) member.trouble = say('the task that tests the network logged no result');
    else if (member.round?.failedStep(member.address))
      member.trouble ??= say("the task that tests the network can't connect to its own address");
  }
}

function resultOf(plan: ProbePlan, members: readonly Member[], pings?: Pings): ProbeResult {
  const silent = [
    ...Map.groupBy(
      members.filter(({ trouble }) => trouble),
      ({ trouble }) => english(trouble!),
    ).values(),
  ];
  if (members.every(({ trouble }) => trouble))
    throw new Error(
      `no node could run ${plan.image}: ${shortList(
        silent.map(([first]) => english(first!.trouble!)),
        3,
      )}`,
    );
  const cells = members.map((from) =>
    members.map((to): Cell => (from.trouble || to.trouble ? 'unknown' : (from.round!.failedStep(to.address) ?? 'ok'))),
  );
  const unchecked = silent.map((group) =>
    say(
      "Traffic to and from {0} wasn't tested: {1}. Fix that problem, and run the network probe again.",
      shortList(group.map(({ node }) => hostnameOf(node))),
      [group[0]!.trouble!],
    ),
  );
  if (plan.leftOut.length > 0)
    unchecked.push(
      say(
        "Traffic to and from {0} wasn't tested. The network probe runs only on Linux nodes that are ready and active.",
        shortList(plan.leftOut),
      ),
    );
  if (cells.flat().includes('name'))
    unchecked.push(
      say(
        "Port {0}/udp wasn't tested between nodes where names don't resolve. Run the network probe again after you have fixed the gossip traffic.",
        plan.port,
      ),
    );
  if (cells.flat().includes('small'))
    unchecked.push(
      say(
        "The MTU wasn't tested between nodes that can't reach each other. Run the network probe again after you have fixed that connection.",
      ),
    );
  const through = (balancer: Balancer) =>
    members.map(({ trouble, round }): BalancerOutcome => (trouble ? 'unknown' : round!.through(balancer)));
  const virtualIP = through('vip');
  const mesh = plan.published === undefined ? undefined : { port: plan.published, nodes: through('mesh') };
  const unasked = members.filter(({ trouble }, at) => !trouble && [virtualIP[at], mesh?.nodes[at]].includes('unknown'));
  if (unasked.length > 0)
    unchecked.push(
      say(
        "Load balancing on {0} wasn't tested, because the test task on that node found no address to connect to. Run the network probe again.",
        shortList(unasked.map(({ node }) => hostnameOf(node))),
      ),
    );
  if (!mesh)
    unchecked.push(
      orInEditor(
        say(
          "The routing mesh wasn't tested, because the network probe published no port. Choose a free port with --probe-port.",
        ),
        say('The routing mesh wasn’t tested, because the network probe published no port.'),
      ),
    );
  unchecked.push(
    orInEditor(
      say(
        "Other networks with their own MTU or encryption weren't tested. To test one, pass its name with --network. Test the virtual IPs and ports of your own services with curl.",
      ),
      say(
        'Other networks with their own MTU or encryption weren’t tested. To test one, run the network probe again and choose that network. Test the virtual IPs and ports of your own services with curl.',
      ),
    ),
  );
  const matrix = {
    network: plan.network?.Name ?? plan.name,
    nodes: plan.nodes.map(hostnameOf),
    cells,
    virtualIP,
    mesh,
  };
  const worksPlain = (from: number, to: number) =>
    isEncrypted(plan.network) && members[from]!.round!.reachesPlain(members[to]!.plainAddress);
  const measured = members.flatMap(({ round }, from) =>
    members.flatMap(({ address }, to) => (cells[from]?.[to] === 'large' && round?.largestMtu(address)) || []),
  );
  const problems = judgeProbe(plan, matrix, worksPlain, measured.length > 0 ? Math.min(...measured) : undefined, pings);
  return { matrix, problems, unchecked };
}
