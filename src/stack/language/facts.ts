import type { NetworkResource, Service, Task } from '../../api';
import { parsePrefix } from '../../simulation/network/ipam';
import type { ClusterView } from '../checks';
import type { NodeCapacity } from '../checks/cluster/capacity';
import { capacityFor, demandOf } from '../checks/cluster/capacity';
import type { StackView } from '../checks/stack-view';
import type { ComposeService } from '../compose/types';
import { scopedName, stackLabel } from '../convert/namespace';

/** The cluster that a stack file is compared with, including its tasks. */
export interface LiveCluster extends ClusterView {
  readonly tasksOf: (serviceID: string) => readonly Task[];
}

/** Returns the deployed counterpart of a file's service, or undefined if there is none under the stack's name. */
export function deployedService(view: StackView, name: string, cluster: ClusterView | undefined): Service | undefined {
  const { name: stack } = view;
  if (stack === undefined) return undefined;
  return cluster?.services?.find(
    ({ Spec }) => Spec.Name === scopedName(stack, name) && Spec.Labels?.[stackLabel] === stack,
  );
}

export function deployedNetwork(
  view: StackView,
  name: string,
  cluster: ClusterView | undefined,
): NetworkResource | undefined {
  const full = view.networkName(name);
  return cluster?.networks?.find(({ Name, Scope }) => Name === full && Scope === 'swarm');
}

/** Counts the running tasks by their node's hostname. */
export function taskCountsByNode(tasks: readonly Task[], cluster: ClusterView): [string, number][] {
  const hostnames = new Map((cluster.nodes ?? []).map(({ ID, Description }) => [ID, Description?.Hostname ?? ID]));
  const places = new Map<string, number>();
  for (const { Status, NodeID = '' } of tasks) {
    if (Status.State !== 'running') continue;
    const hostname = hostnames.get(NodeID) ?? NodeID;
    places.set(hostname, (places.get(hostname) ?? 0) + 1);
  }
  return [...places].sort(([a], [b]) => (a < b ? -1 : 1));
}

/** Returns how many tasks of a service fit on each node, or undefined if that is unknown (SCHED-10 to SCHED-17). */
export function capacityOf(service: ComposeService, cluster: ClusterView | undefined): NodeCapacity[] | undefined {
  const demand = demandOf(service);
  return demand && cluster?.nodes?.length ? capacityFor(demand, cluster.nodes) : undefined;
}

export interface AddressUse {
  readonly needs: number;
  readonly has: number;
}

/**
 * Returns how many addresses a network has, and how many a file's services need: one per task, per virtual IP and per
 * node with a task (ALLOC-10, ALLOC-21, ALLOC-30, ALLOC-40, ALLOC-42).
 */
export function addressUse(view: StackView, name: string, cluster: ClusterView | undefined): AddressUse | undefined {
  const nodes = cluster?.nodes?.length || 1;
  let [virtual, tasks] = [0, 0];
  for (const [, service] of view.services) {
    if (!view.networksOf(service).includes(name)) continue;
    if (service.deploy?.endpoint_mode?.toLowerCase() !== 'dnsrr') virtual++;
    tasks += view.replicasOf(service) ?? nodes;
  }
  const given = subnetsOf(view, name, cluster);
  const prefixes = (given.length > 0 ? given : ['0.0.0.0/24']).map(parsePrefix);
  if (prefixes.some((prefix) => prefix === undefined || prefix.family === 6)) return undefined;
  const has = prefixes.reduce((sum, prefix) => sum + Math.max(0, 2 ** (32 - prefix!.length) - 3), 0);
  return { needs: virtual + tasks + Math.min(tasks, nodes), has };
}

/** Returns a network's subnets in the cluster, or else those that the file requests. */
export function subnetsOf(view: StackView, name: string, cluster: ClusterView | undefined): string[] {
  const live = deployedNetwork(view, name, cluster)?.IPAM?.Config ?? [];
  const asked = view.config.networks[name]?.ipam?.config ?? [];
  const subnets = live.length > 0 ? live.map(({ Subnet }) => Subnet) : asked.map(({ subnet }) => subnet);
  return subnets.flatMap((subnet) => subnet || []);
}
