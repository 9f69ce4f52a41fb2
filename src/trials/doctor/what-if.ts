import type { Node, Task } from '../../api';
import { readObservation, stateOf } from '../../diagnosis';
import { minute } from '../../diagnosis/ends';
import { hostnameOf, shortList } from '../../diagnosis/finding';
import { byID, isDown, isGlobal, isJob, isRunning, tasksByService } from '../../diagnosis/observation';
import { lastingTime } from '../../diagnosis/state';
import { groupBy } from '../../formats/collections';
import { shownText } from '../../formats/credentials';
import type { Message } from '../../formats/message';
import { say } from '../../formats/message';
import { compareNatural } from '../../formats/natural';
import type { ClusterView } from '../../stack/checks';
import { storedDataOf } from '../../stack/data/stored-data';
import type { SwarmCopyOptions } from '../copy/copy-swarm';
import { copySwarm } from '../copy/copy-swarm';
import { TrialCluster } from '../copy/trial-cluster';
import { quorumOf } from '../forecast/quorum';
import { stackServiceFilter } from './report';

/** The effects of one node's power loss. */
export interface PowerLoss {
  readonly node: string;
  readonly quorumHolds: boolean;
  /** Services that are left without a running task. `seconds` is null when they stay down until the node is back. */
  readonly down: readonly { readonly service: string; readonly seconds: number | null }[];
  /** The services whose lost tasks start on no other node. */
  readonly noPlace: readonly { readonly service: string; readonly reason: Message }[];
  /** Local volumes and folders that the lost tasks write to. */
  readonly dataLeft: readonly { readonly service: string; readonly sources: readonly string[] }[];
}

export interface WhatIf {
  readonly losses: readonly PowerLoss[];
  readonly unchecked: readonly Message[];
}

export interface WhatIfOptions extends SwarmCopyOptions {
  /** The state of a simulated swarm, which is used instead of copying the swarm. */
  readonly state?: readonly string[] | undefined;
  readonly stack?: string | undefined;
  readonly progress?: ((step: Message) => void) | undefined;
}

/** Powers off each node that is up, each in a fresh copy of the swarm. */
export async function whatIf({ state, stack, progress, ...options }: WhatIfOptions): Promise<WhatIf> {
  const { cluster, host, signal } = options;
  progress?.(say('Copying the swarm'));
  const { lines, doubts } = state ? { lines: state, doubts: [] } : await copySwarm(options);
  const nodes = (cluster.nodes ?? [])
    .filter((node) => !isDown(node))
    .sort((a, b) => compareNatural(hostnameOf(a), hostnameOf(b)));
  const counts = stackServiceFilter(stack) ?? (() => true);
  const counted = (cluster.tasks ?? []).filter((task) => {
    const service = byID(cluster.services, task.ServiceID);
    return service && isRunning(task) && counts(service) && !isJob(service);
  });
  const byNode = groupBy(counted, ({ NodeID }) => NodeID);
  const losses: PowerLoss[] = [];
  const uncopied: string[] = [];
  for (const node of nodes) {
    signal?.throwIfAborted();
    progress?.(say('Powering off {0} in the copy ({1} of {2})', hostnameOf(node), losses.length + 1, nodes.length));
    const lost = groupBy(byNode.get(node.ID) ?? [], ({ ServiceID }) => byID(cluster.services, ServiceID)!.Spec.Name);
    const names = [...lost.keys()].sort(compareNatural);
    const trial = await TrialCluster.open({ host, state: lines });
    try {
      const isCopied = (name: string) =>
        lost.get(name)!.every(({ ID }) => trial.swarm.store.get('task', ID)?.Status.State === 'running');
      uncopied.push(...names.filter((name) => !isCopied(name)));
      // Count the managers in the original swarm, where a ready manager may be unreachable.
      const quorumHolds = quorumOf(cluster.nodes ?? [], (other) => other === node).spare >= 0;
      const dataLeft = names
        .map((service) => ({ service, sources: dataOf(lost.get(service)![0]!, cluster) }))
        .filter(({ sources }) => sources.length > 0);
      losses.push({
        node: hostnameOf(node),
        quorumHolds,
        ...(await powerOff(
          trial,
          node,
          names.filter(isCopied),
          quorumHolds,
          state ? undefined : (name) => localImageOf(lost.get(name)![0]!, cluster),
        )),
        dataLeft,
      });
    } finally {
      await trial.close();
    }
  }
  const unchecked = [
    say(
      "Real times of pulls and starts, services that need one that is down, and clients of the node's own address. Drain a node before you reboot it.",
    ),
  ];
  if (uncopied.length > 0)
    unchecked.push(
      say(
        'The loss of {0}, whose tasks don\'t run in the copy. Look at their nodes with "docker service ps".',
        shortList(uncopied, 20),
      ),
    );
  if (doubts.length > 0) unchecked.push(say("Objects that couldn't be copied: {0}", shownText(shortList(doubts, 3))));
  if (!state && counted.some(({ Spec }) => Spec.ContainerSpec?.Mounts?.length))
    unchecked.push(
      say('Mounted folders on the other nodes, and shared storage behind them. Run "findmnt -T PATH" there.'),
    );
  return { losses, unchecked };
}

/** The scheduler avoids a node after five failures, so a slot gets more tries than that. */
const maxTries = 12;

async function powerOff(
  trial: TrialCluster,
  node: Node,
  names: readonly string[],
  quorumHolds: boolean,
  /**
   * Returns an image that may exist only on the lost node. Absent for a simulation's copy, which has all nodes' images
   * and folders.
   */
  localImage: ((service: string) => string | undefined) | undefined,
): Promise<Pick<PowerLoss, 'down' | 'noPlace'>> {
  const { store } = trial.swarm;
  const tasksOf = (id: string) => [...store.tasksOfService(id).values()];
  const survivors = (id: string) => tasksOf(id).filter((task) => isRunning(task) && task.NodeID !== node.ID);
  const services = names.map((name) => {
    const service = store.named('service', name)!;
    const { ID: id } = service;
    return {
      name,
      id,
      moves: !isGlobal(service),
      had: tasksOf(id).filter(isRunning).length,
      kept: survivors(id).length,
      tries: 0,
    };
  });
  const short = () => services.filter(({ id, moves, had }) => moves && survivors(id).length < had);
  const began = trial.clock;
  if (quorumHolds && short().length > 0) {
    const watched = new Map(services.map((service) => [service.id, service]));
    trial.observe(['task'], (changes) => {
      for (const change of changes) {
        const service =
          change.kind === 'task' && change.action === 'create' && watched.get(change.object.ServiceID ?? '');
        if (service) service.tries++;
      }
    });
    await trial.client.lab.power(node.ID, 'off');
    const isOver = () => short().every(({ tries, had, kept }) => tries > maxTries * (had - kept));
    const isStuck = ({ Status, DesiredState }: Task) =>
      DesiredState === 'shutdown' ||
      Status.State === 'new' ||
      Status.State === 'running' ||
      (Status.State === 'pending' && Boolean(Status.Err));
    const hasEnded = () =>
      store.get('node', node.ID)?.Status.State === 'down' &&
      (isOver() || short().every(({ id }) => tasksOf(id).every(isStuck)));
    // The final state has to be stable: a new task may still fail, and a pending task may still be scheduled.
    const left = () => Math.max(0, began + 15 * minute - trial.clock);
    while (await trial.pass(left(), hasEnded)) if (!(await trial.pass(lastingTime, () => !hasEnded()))) break;
  }
  const down = services
    .filter(({ kept }) => kept === 0)
    .map(({ name, id }) => {
      const back = Math.min(...survivors(id).map(({ Status }) => Date.parse(Status.Timestamp)));
      return { service: name, seconds: Number.isFinite(back) ? Math.ceil((back - began) / 1_000) : null };
    });
  const moved = services.filter(({ moves }) => moves);
  if (!quorumHolds || moved.length === 0) return { down, noPlace: [] };
  const leader = store.get('node', trial.swarm.raft.leader ?? '')?.Description?.Hostname ?? '';
  const after = await readObservation(trial.clientOf(leader), { gossip: false, counts: () => false });
  const isShort = new Set(short());
  const noPlace = moved.flatMap((entry) => {
    const { name, id } = entry;
    const service = byID(after.services, id);
    const state = service && stateOf(service, tasksByService(after).get(id) ?? [], after);
    const finding =
      isShort.has(entry) || state?.kind === 'sick'
        ? state?.findings.find(({ severity }) => severity !== 'note')
        : undefined;
    const image = !finding || finding.code === 'image-missing' ? localImage?.(name) : undefined;
    if (image) return { service: name, reason: say('{0} has no digest, and may exist only on this node', image) };
    if (finding?.code === 'bind-path-missing' && localImage)
      return { service: name, reason: say('unless another node has its folders (not checked)') };
    if (finding) return { service: name, reason: finding.reason };
    return isShort.has(entry) ? { service: name, reason: say('still starting after 15 minutes') } : [];
  });
  return { down, noPlace };
}

/** Returns a task's image if it has no digest and no other node has run it. */
function localImageOf({ Spec, NodeID }: Task, { tasks = [] }: ClusterView): string | undefined {
  const image = Spec.ContainerSpec?.Image ?? '';
  const hasRun = (task: Task) =>
    task.NodeID !== NodeID && task.Spec.ContainerSpec?.Image === image && task.Status.ContainerStatus?.ContainerID;
  return image.includes('@') || tasks.some(hasRun) ? undefined : image;
}

function dataOf({ Spec, ServiceID }: Task, cluster: ClusterView): string[] {
  if (isGlobal(byID(cluster.services, ServiceID)!)) return [];
  return storedDataOf(Spec.ContainerSpec, cluster.volumes).flatMap(({ name, place }) =>
    place === 'shared' ? [] : name,
  );
}
