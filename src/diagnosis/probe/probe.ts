import type { NetworkResource, Node, Task } from '../../api';
import { isTerminal } from '../../api';
import type { EngineClient } from '../../client/engine-client';
import { groupBy } from '../../formats/collections';
import type { Message } from '../../formats/message';
import { english, say } from '../../formats/message';
import { compareNatural } from '../../formats/natural';
import { hostOf } from '../../network/address';
import type { Diagnosis } from '../finding';
import { hostnameOf, someOf, verbatim } from '../finding';
import type { Observation } from '../observation';
import { isRunning, takesTasks } from '../observation';
import { inLanes, rawLogOf, within } from '../requests';
import { subnetUses } from '../subnets';
import type { Cell } from './findings';
import { probeFindings } from './findings';
import type { Round } from './script';
import { lastRound, lifetime, script } from './script';
import type { RunOptions } from './temporary';
import { newRunName, probeImage, TemporaryRun } from './temporary';

/** The objects that a probe will create. */
export interface ProbePlan {
  readonly name: string;
  readonly image: string;
  readonly nodes: readonly Node[];
  /** An existing network; without one the probe creates its own. */
  readonly network?: NetworkResource | undefined;
  /** The UDP port of VXLAN. */
  readonly port: number;
  /** Names of the nodes that take no such task. */
  readonly leftOut: readonly string[];
}

export interface Matrix {
  readonly network: string;
  readonly nodes: readonly string[];
  /** A row for each node that asks, with a cell for each node that answers. */
  readonly cells: readonly (readonly Cell[])[];
}

export interface ProbeResult extends Diagnosis {
  readonly matrix: Matrix;
}

/** A /24 has two addresses for each of so many nodes. */
const mostNodes = 125;

/** Sends nothing. Throws an Error that says why this swarm or network can't be probed. */
export function planProbe(
  swarm: Observation,
  {
    network: wanted,
    image = probeImage,
  }: { readonly network?: string | undefined; readonly image?: string | undefined } = {},
): ProbePlan {
  if (!swarm.nodes) throw new Error("the swarm's nodes can't be listed");
  const fits = (node: Node) => takesTasks(node) && node.Description?.Platform?.OS === 'linux';
  const nodes = swarm.nodes.filter(fits).sort((a, b) => compareNatural(hostnameOf(a), hostnameOf(b)));
  if (nodes.length === 0) throw new Error('no Linux node takes tasks');
  if (nodes.length > mostNodes)
    throw new Error(`it takes ${mostNodes} nodes at most, and the swarm has ${nodes.length}`);
  const overlays = probeableNetworks(swarm);
  const network = overlays.find(({ Name, Id }) => wanted === Name || wanted === Id);
  if (wanted !== undefined && !network) {
    throw new Error(
      `${wanted} isn't an overlay network that services can join. These are: ${
        someOf(
          overlays.map(({ Name }) => Name),
          20,
        ) || 'none'
      }`,
    );
  }
  const use = network && subnetUses(swarm).get(network.Id);
  if (use && use.size - use.used < 2 * nodes.length - use.nodes) {
    throw new Error(
      `it needs ${2 * nodes.length - use.nodes} addresses, and ${network.Name} has ${Math.max(0, use.size - use.used)} left`,
    );
  }
  const leftOut = swarm.nodes.filter((node) => !fits(node)).map(hostnameOf);
  return { name: newRunName(), image, nodes, network, port: swarm.self?.Cluster?.DataPathPort || 4789, leftOut };
}

export const probeableNetworks = ({ networks = [] }: Observation): NetworkResource[] =>
  networks.filter(({ Driver, Ingress }) => Driver === 'overlay' && !Ingress);

/** The sentences that a user reads before agreeing. */
export const announcementOf = ({ name, image, nodes, network }: ProbePlan): Message[] => [
  network
    ? say('The probe creates the global service {0} on the existing network {1}.', name, network.Name)
    : say('The probe creates an overlay network and a global service, both named {0}.', name),
  say('It runs {0} on {1}, without root, capabilities or mounts.', image, someOf(nodes.map(hostnameOf))),
  say(
    'It removes its objects afterwards. If it is killed, its tasks end by themselves after {0} minutes.',
    lifetime / 60,
  ),
];

/** One node's part in a probe. */
interface Member {
  readonly node: Node;
  readonly task: Task | undefined;
  readonly address: string;
  round?: Round | undefined;
  /** The reason why the node gives no result. */
  trouble?: Message;
}

export type ProbeOptions = Omit<RunOptions, 'image'> & { readonly progress?: ((step: Message) => void) | undefined };

/** Tests names, small answers and large answers between all nodes. It writes to the swarm, and cleans up however it ends. */
export async function probe(client: EngineClient, plan: ProbePlan, options: ProbeOptions = {}): Promise<ProbeResult> {
  const run = new TemporaryRun(client, plan.name, { ...options, image: plan.image });
  try {
    options.progress?.(say('Starting a task on each node'));
    const Target = plan.network?.Id ?? (await run.createNetwork());
    const Env = [`SERVICE=${plan.name}`, `NODES=${plan.nodes.length}`];
    const service = await run.createService(
      { Global: {} },
      script,
      { Env },
      { Networks: [{ Target }], Placement: { Constraints: ['node.platform.os==linux'] } },
    );
    const members = await started(client, run, plan, service);
    options.progress?.(say('Testing the paths between the nodes'));
    await listen(client, run, members, options.signal);
    // A task that has ended meanwhile would look like a blocked port.
    const running = new Set((await client.tasks.list({ service: [service] })).filter(isRunning).map(({ ID }) => ID));
    for (const member of members)
      if (!running.has(member.task?.ID ?? '')) member.trouble ??= say('its task ended early');
    return resultOf(plan, members);
  } finally {
    options.progress?.(say("Removing the probe's objects"));
    await run.remove();
  }
}

/** Waits up to a minute until each node's task runs or has failed. */
async function started(
  client: EngineClient,
  run: TemporaryRun,
  { nodes }: ProbePlan,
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
      address: hostOf(tasks[index]?.NetworksAttachments?.[0]?.Addresses?.[0] ?? ''),
    }),
  );
  await inLanes(members, async (member) => {
    const { task } = member;
    if (task && isRunning(task)) return;
    const log =
      task?.Status.State === 'failed'
        ? await within(5_000, (signal) => rawLogOf(client, task, 1, signal)).catch(() => [])
        : [];
    const said = log[0] ?? task?.Status.Err;
    member.trouble = said ? verbatim(said) : say("its task didn't start within a minute");
  });
  return members;
}

/** Reads the logs until each task has reached all others, or has tried for ten seconds and two whole rounds. */
async function listen(
  client: EngineClient,
  run: TemporaryRun,
  members: readonly Member[],
  stop?: AbortSignal,
): Promise<void> {
  const peers = members.filter(({ trouble }) => !trouble);
  const waiting = new Map(peers.map((member) => [member, { firstRound: Number.POSITIVE_INFINITY, errors: 0 }]));
  for (let second = 1; second <= 40 && waiting.size > 0; second++) {
    await run.pause(1_000);
    await inLanes([...waiting], async ([member, seen]) => {
      try {
        const log = await within(5_000, (signal) => rawLogOf(client, member.task!, 3, signal), stop);
        const round = lastRound(log);
        if (!round && log.length > 0) throw new Error(log.at(-1));
        if (!round) return;
        member.round = round;
        seen.firstRound = Math.min(seen.firstRound, round.number);
        const hasTried = second >= 10 && round.number > seen.firstRound + 2;
        if (hasTried || peers.every(({ address }) => !round.failedStep(address))) waiting.delete(member);
      } catch (error) {
        stop?.throwIfAborted();
        if (++seen.errors < 3) return;
        member.trouble = verbatim((error as Error).message);
        waiting.delete(member);
      }
    });
  }
  for (const member of peers) {
    if (waiting.has(member)) member.trouble = say('its log has no result');
    else if (member.round?.failedStep(member.address)) member.trouble ??= say("its task doesn't reach itself");
  }
}

function resultOf(plan: ProbePlan, members: readonly Member[]): ProbeResult {
  const silent = [
    ...groupBy(
      members.filter(({ trouble }) => trouble),
      ({ trouble }) => english(trouble!),
    ).values(),
  ];
  if (members.every(({ trouble }) => trouble))
    throw new Error(
      `no node could run ${plan.image}: ${someOf(
        silent.map(([first]) => english(first!.trouble!)),
        3,
      )}`,
    );
  const cells = members.map((from) =>
    members.map((to): Cell => (from.trouble || to.trouble ? 'unknown' : (from.round!.failedStep(to.address) ?? 'ok'))),
  );
  const unchecked = silent.map((group) =>
    say(
      'Traffic to and from {0}: {1}. Correct that, and probe again.',
      someOf(group.map(({ node }) => hostnameOf(node))),
      [group[0]!.trouble!],
    ),
  );
  if (plan.leftOut.length > 0)
    unchecked.push(
      say(
        'Traffic to and from {0}. The probe runs only on Linux nodes that are ready and active.',
        someOf(plan.leftOut),
      ),
    );
  if (cells.flat().includes('name'))
    unchecked.push(say('{0}/udp between nodes that miss names. Probe again when the gossip works.', plan.port));
  if (cells.flat().includes('small'))
    unchecked.push(say('The MTU between nodes that get no answer. Probe again when small answers arrive.'));
  unchecked.push(
    say(
      'Other networks with their own MTU or encryption (probe them with --network), virtual IPs and published ports (try them with curl).',
    ),
  );
  const matrix = { network: plan.network?.Name ?? plan.name, nodes: plan.nodes.map(hostnameOf), cells };
  return { matrix, findings: probeFindings(plan, cells), unchecked };
}
