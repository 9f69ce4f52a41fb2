import type { Node, Service, Task } from '../../api';
import { shownText } from '../../formats/credentials';
import type { Message } from '../../formats/message';
import { say } from '../../formats/message';
import { compareNatural } from '../../formats/natural';
import { byID, isDown, isGlobal, isJob, isRunning } from '../../observation/observation';
import { quorumOf } from '../../observation/quorum';
import { isLive } from '../../observation/slots';
import { hostnameOf, shortList } from '../../observation/swarm-problem';
import type { DataProblem, Succession } from '../../rules/data/left-data';
import { findLeftData } from '../../rules/data/left-data';
import { imageMissing } from '../../rules/images/image-missing';
import { bindPathMissing } from '../../rules/tasks/bind-path-missing';
import type { ClusterView } from '../../stack/checks';
import { tryAll, whenListening } from '../connections/try-all';
import type { SwarmCopyOptions } from '../copy/copy-swarm';
import { copySwarm } from '../copy/copy-swarm';
import { statesOf } from '../copy/sick-services';
import type { TrialCluster } from '../copy/trial-cluster';
import { withCopy } from '../copy/with-copy';
import { outagesOf } from '../plan/outages';
import { tryChange } from '../run/change/try-change';
import { stackServiceFilter } from './report';
import type { Downtime } from './what-if-clients';
import { withClients } from './what-if-clients';

/** The effects of one node's power loss. */
export interface PowerLoss {
  readonly node: string;
  readonly quorumHolds: boolean;
  /** The services that are left without a running task. */
  readonly down: readonly Downtime[];
  /** The services that keep a task, but lose a server that they need. Absent if there are none. */
  readonly clients?: readonly Downtime[];
  /** The services whose lost tasks start on no other node. */
  readonly noPlace: readonly { readonly service: string; readonly reason: Message }[];
  /** Local volumes and folders that the lost tasks write to. */
  readonly dataLeft: readonly {
    readonly service: string;
    readonly sources: readonly string[];
    /** The sources that are anonymous volumes, and so are deleted. */
    readonly lost?: readonly string[];
    /** The sources whose storage is unknown. */
    readonly mayBeShared?: readonly string[];
  }[];
}

export interface WhatIf {
  readonly losses: readonly PowerLoss[];
  readonly unchecked: readonly Message[];
}

export interface WhatIfOptions extends SwarmCopyOptions {
  readonly stack?: string | undefined;
  readonly progress?: ((step: Message) => void) | undefined;
}

/** Powers off each node that is up, each in a fresh copy of the swarm. */
export async function whatIf({ state, stack, progress, ...options }: WhatIfOptions): Promise<WhatIf> {
  const { cluster, host, signal } = options;
  progress?.(say('Copying the swarm'));
  const { lines, doubts } = state ? { lines: state, doubts: [] } : await copySwarm(options);
  const source = { host, state: lines };

  // Try all services, because one of the stack may need one of another stack. Only the report is limited to the stack.
  const selected = cluster.services?.filter(stackServiceFilter(stack) ?? (() => true)) ?? [];
  const names = new Set(selected.map(({ Spec }) => Spec.Name));
  const isShown = ({ service }: { readonly service: string }) => names.has(service);
  const { copied, connections } = await withCopy(source, async ({ trial }) => ({
    copied: new Set(trial.all('task').flatMap(({ ID, Status }) => (Status.State === 'running' ? ID : []))),
    connections: await tryAll(await whenListening(trial), () => true),
  }));

  const nodes = (cluster.nodes ?? [])
    .filter((node) => !isDown(node))
    .sort((a, b) => compareNatural(hostnameOf(a), hostnameOf(b)));
  const tasksByNode = Map.groupBy(cluster.tasks?.filter(isRunning) ?? [], ({ NodeID }) => NodeID);
  const losses: PowerLoss[] = [];
  const uncopied: string[] = [];
  for (const node of nodes) {
    signal?.throwIfAborted();
    progress?.(
      say('Powering off {0} in the simulated copy ({1} of {2})', hostnameOf(node), losses.length + 1, nodes.length),
    );

    // Count the managers in the original swarm, where a ready manager may be unreachable.
    const quorumHolds = quorumOf(cluster.nodes ?? [], (other) => other === node).spare >= 0;
    const hit = servicesHit(tasksByNode.get(node.ID) ?? [], cluster);
    const movable = hit.filter(({ before }) => quorumHolds && !isGlobal(before));
    const tried = movable.filter(({ stopped }) => stopped.every(({ ID }) => copied.has(ID)));
    uncopied.push(...movable.filter((one) => !tried.includes(one) && names.has(one.name)).map(({ name }) => name));

    const moves =
      tried.length > 0
        ? await withCopy(source, ({ trial }) => powerOff(trial, node, tried, options, !state))
        : undefined;
    const fixed = hit.filter((one) => !movable.includes(one) && one.kept.length === 0).map(downWithNode);
    const { down, clients } = withClients([...fixed, ...(moves?.down ?? [])], connections);
    losses.push({
      node: hostnameOf(node),
      quorumHolds,
      down: down.filter(isShown),
      ...(clients.some(isShown) && { clients: clients.filter(isShown) }),
      noPlace: moves?.noPlace.filter(isShown) ?? [],
      dataLeft: dataOf(hit, cluster).filter(isShown),
    });
  }

  const unchecked = [
    say(
      "The simulation doesn't know how long real pulls and starts take. It also misses connections that no service declares, and clients that connect to the node's own address. Drain a node before you reboot it.",
    ),
  ];
  if (uncopied.length > 0)
    unchecked.push(
      say(
        'The effect on these services is unknown, because their tasks don\'t run in the simulated copy: {0}. Find their nodes with "docker service ps".',
        shortList(uncopied, 20),
      ),
    );
  if (doubts.length > 0) unchecked.push(say("Objects that couldn't be copied: {0}", shownText(shortList(doubts, 3))));
  if (!state && selected.some(({ Spec }) => Spec.TaskTemplate.ContainerSpec?.Mounts?.length))
    unchecked.push(
      say(
        'Swarmscope can\'t see whether the other nodes have the mounted folders, or whether those folders are on shared storage. Run "findmnt -T PATH" on each node.',
      ),
    );
  return { losses, unchecked };
}

/** A service at the moment of the power loss, when no task has taken the place of the lost ones yet. */
type HitService = Succession & { readonly before: Service };

function servicesHit(lost: readonly Task[], cluster: ClusterView): HitService[] {
  const byService = Map.groupBy(cluster.tasks ?? [], ({ ServiceID }) => ServiceID);
  const hit = [...Map.groupBy(lost, ({ ServiceID }) => ServiceID)].flatMap(([id, stopped]) => {
    const before = byID(cluster.services, id);
    if (!before || isJob(before)) return [];

    const tasks = byService.get(before.ID) ?? [];
    const kept = tasks.filter((task) => isRunning(task) && task.NodeID !== stopped[0]?.NodeID);
    return { name: before.Spec.Name, before, wanted: before.Spec, stopped, kept, started: [], isReplaced: false };
  });
  return hit.sort((a, b) => compareNatural(a.name, b.name));
}

/** Returns the outage of a service whose tasks can't move: it is global, or the managers have no quorum. */
function downWithNode({ name, wanted }: HitService): Downtime {
  const neverReturns = wanted.TaskTemplate.RestartPolicy?.Condition === 'none';
  return { service: name, seconds: null, ...(neverReturns && { neverReturns }) };
}

/** Tries the power loss. `isReal` is false for a simulation's copy, which has all nodes' images and folders. */
async function powerOff(
  trial: TrialCluster,
  node: Node,
  services: readonly HitService[],
  { cluster, signal }: SwarmCopyOptions,
  isReal: boolean,
): Promise<Pick<PowerLoss, 'down' | 'noPlace'>> {
  const byName = new Map(services.map((service) => [service.name, service]));
  const make = async () => {
    await trial.client.lab.power(node.ID, 'off');
    return {};
  };
  const part = { services: new Set(byName.keys()), make };
  const { plan } = (await tryChange(trial, { cluster, signal, skipsConnections: true }, [part]))[0]!;
  signal?.throwIfAborted();

  const outages = new Map(outagesOf(plan).map(({ service, milliseconds }) => [service, milliseconds]));
  const down: Downtime[] = [];
  const noPlace: PowerLoss['noPlace'][number][] = [];
  for (const { service, state } of await statesOf(trial, (name) => byName.has(name))) {
    const { name, stopped, kept } = byName.get(service.Spec.Name)!;
    const live = [...trial.swarm.store.tasksOfService(service.ID).values()].filter(isLive);
    const neverReturns = !live.some(({ Slot }) => stopped.some((task) => task.Slot === Slot));

    const milliseconds = outages.get(name);
    const seconds = milliseconds === undefined ? null : Math.ceil(milliseconds / 1_000);
    if (kept.length === 0) down.push({ service: name, seconds, ...(neverReturns && { neverReturns }) });

    const isShort = state.kind === 'sick' || live.filter(isRunning).length < stopped.length + kept.length;
    const problem = isShort ? state.problems.find(({ level }) => level !== 'note') : undefined;
    const mayLackImage = isReal && (!problem || problem.code === imageMissing.code);
    const image = mayLackImage && localImageOf(stopped[0]!, cluster);

    const report = (reason: Message) => noPlace.push({ service: name, reason });
    if (neverReturns) report(say("the service's restart policy allows no new task"));
    else if (image) report(say('the image {0} has no digest, and may exist only on this node', image));
    else if (isReal && problem?.code === bindPathMissing.code)
      report(say('the service can move only if another node has the folders that it mounts (not checked)'));
    else if (isShort) report(problem?.reason ?? say('the service was still starting when the simulation ended'));
  }
  return { down, noPlace };
}

/** Returns a task's image if it has no digest and no other node has run it. */
function localImageOf({ Spec, NodeID }: Task, { tasks = [] }: ClusterView): string | undefined {
  const image = Spec.ContainerSpec?.Image ?? '';
  const hasRun = (task: Task) =>
    task.NodeID !== NodeID && task.Spec.ContainerSpec?.Image === image && task.Status.ContainerStatus?.ContainerID;
  return image.includes('@') || tasks.some(hasRun) ? undefined : image;
}

/** A global service isn't listed, because it is meant to have data on each node. */
function dataOf(hit: readonly HitService[], cluster: ClusterView): PowerLoss['dataLeft'] {
  const left = findLeftData(
    { cluster },
    hit.filter(({ before }) => !isGlobal(before)),
  );

  return [...Map.groupBy(left, ({ services }) => services[0])].map(([service, all]) => {
    const sourcesIn = (wanted: DataProblem['storage']) =>
      all.filter(({ storage }) => storage === wanted).map(({ volume }) => volume);
    const lost = sourcesIn('anonymous');
    const mayBeShared = sourcesIn('unknown');
    return {
      service,
      sources: all.map(({ volume }) => volume),
      ...(lost.length > 0 && { lost }),
      ...(mayBeShared.length > 0 && { mayBeShared }),
    };
  });
}
