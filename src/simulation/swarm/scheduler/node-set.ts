import type { GenericResource } from '../../../api';
import { compareTaskStates } from '../../../api';
import type { StoredNode, StoredTask } from '../objects';
import { Failures } from './failures';
import { History } from './history';
import { LoadOrder } from './load-order';
import { claimGeneric, NodeInfo } from './node-info';
import type { Footprint } from './requirements';
import { footprintOf, noFootprint } from './requirements';
import { ServiceLoad } from './service-load';
import { Suitability } from './suitability';
import { VolumeSet } from './volumes';

/** The resources that one task holds on its node. Empty while the task has no node. */
export interface Holding {
  /** The per-node task counts of the task's service. Set once the task has had a node. */
  load: ServiceLoad | undefined;
  info: NodeInfo | undefined;
  footprint: Footprint;
  named: readonly string[] | undefined;
  active: boolean;
}

function isActive(task: StoredTask): boolean {
  return compareTaskStates(task.DesiredState, 'complete') <= 0;
}

function namedResources(resources: readonly GenericResource[] | undefined): readonly string[] | undefined {
  if (!resources?.length) return undefined;
  return resources.flatMap((resource) =>
    'NamedResourceSpec' in resource ? [`${resource.NamedResourceSpec.Kind}=${resource.NamedResourceSpec.Value}`] : [],
  );
}

/** All nodes with the resources that tasks hold on them, updated incrementally (SCHED-18 to SCHED-20). */
export class NodeSet {
  /** Every node that ever joined, by index. Removed nodes stay, marked as removed. */
  readonly nodes: NodeInfo[] = [];
  readonly order = new LoadOrder();
  readonly suitability = new Suitability(this.nodes);
  readonly failures = new Failures();
  readonly history: History;
  readonly volumes = new VolumeSet();
  readonly #byID = new Map<string, NodeInfo>();
  readonly #services = new Map<string, ServiceLoad>();
  /** Named generic resources in use, by node index. */
  readonly #named = new Map<number, Set<string>>();

  #volumeChanges = 0;

  constructor(historyLimit?: number) {
    this.history = new History(historyLimit);
  }

  /** A counter that increases with every change that could affect a filter. */
  get generation(): number {
    return this.history.position + this.#volumeChanges;
  }

  get words(): number {
    return (this.nodes.length >>> 5) + 1;
  }

  find(nodeID: string): NodeInfo | undefined {
    return this.#byID.get(nodeID);
  }

  service(serviceID: string): ServiceLoad | undefined {
    return this.#services.get(serviceID);
  }

  /** Returns a service's per-node task counts, creating them if necessary. */
  serviceFor(serviceID: string): ServiceLoad {
    let load = this.#services.get(serviceID);
    if (!load) {
      load = new ServiceLoad(serviceID);
      this.#services.set(serviceID, load);
    }
    return load;
  }

  /** Drops the task counts of a service that has no active or waiting tasks. */
  forgetIdle(load: ServiceLoad): void {
    if (load.size > 0 || load.groups > 0 || !load.listed) return;
    load.listed = false;
    this.#services.delete(load.id);
  }

  serviceTasks(serviceID: string, info: NodeInfo): number {
    return this.#services.get(serviceID)?.get(info.index) ?? 0;
  }

  /** Adds or updates a node. Returns false if it is unchanged. */
  put(node: StoredNode): boolean {
    const known = this.#byID.get(node.ID);
    if (known) {
      if (known.node === node) return false;
      this.history.nodeChanged(known.index, known.node);
      known.node = node;
      this.suitability.nodeChanged(known.index);
      return true;
    }
    const info = new NodeInfo(this.nodes.length, node, this.volumes);
    this.nodes.push(info);
    this.#byID.set(node.ID, info);
    this.order.add(info.index, 0);
    this.history.nodeChanged(info.index, undefined);
    this.suitability.nodeChanged(info.index);
    return true;
  }

  volumesChanged(): void {
    this.#volumeChanges++;
  }

  /** Removes a node. Its tasks' resources are released when the tasks end. */
  remove(nodeID: string): void {
    const info = this.#byID.get(nodeID);
    if (!info) return;
    this.history.nodeChanged(info.index, info.node);
    this.#byID.delete(nodeID);
    info.removed = true;
    this.order.remove(info.index, info.activeTasks);
    this.suitability.nodeChanged(info.index);
  }

  /** Accounts for a task that was assigned to a node, or whose desired state changed. */
  hold(held: Holding, task: StoredTask): void {
    if (!held.info) {
      const info = this.#byID.get(task.NodeID ?? '');
      if (info)
        this.place(held, task, this.serviceFor(task.ServiceID ?? ''), info, footprintOf(task), task.GenericResources);
      return;
    }
    const active = isActive(task);
    if (held.active === active) return;
    held.active = active;
    this.#activate(held, held.info, active);
  }

  /** Reserves a node's resources for a task that holds none yet. */
  place(
    held: Holding,
    task: StoredTask,
    load: ServiceLoad,
    info: NodeInfo,
    footprint: Footprint,
    resources?: readonly GenericResource[],
  ): void {
    held.load = load;
    held.info = info;
    held.footprint = footprint;
    held.named = resources ? namedResources(resources) : undefined;
    held.active = isActive(task);
    if (footprint !== noFootprint && takesSomething(footprint)) {
      info.apply(footprint, 1);
      this.history.held(info.index, footprint);
    }
    if (held.named) this.#nameInUse(info, held.named, true);
    if (held.active) this.#activate(held, info, true);
    else this.forgetIdle(load);
  }

  /** Releases a task's resources. Returns false if it held none. */
  release(held: Holding): boolean {
    const { info, footprint } = held;
    if (!info) return false;
    held.info = undefined;
    if (footprint !== noFootprint && takesSomething(footprint)) {
      info.apply(footprint, -1);
      this.history.released(info.index, footprint);
    }
    if (held.named) this.#nameInUse(info, held.named, false);
    if (held.active) this.#activate(held, info, false);
    return true;
  }

  /** Returns the generic resources that a task with these reservations would get on a node now. */
  claim(info: NodeInfo, footprint: Footprint): GenericResource[] {
    const inUse = this.#named.get(info.index);
    return claimGeneric(info.node, footprint.generic, (kind, name) => inUse?.has(`${kind}=${name}`) ?? false);
  }

  #activate(held: Holding, info: NodeInfo, active: boolean): void {
    const before = info.activeTasks;
    info.activeTasks = active ? before + 1 : before - 1;
    if (!info.removed) this.order.move(info.index, before, info.activeTasks);
    // The service's task counts may have been dropped while none of its tasks was active.
    if (!held.load!.listed) held.load = this.serviceFor(held.load!.id);
    const load = held.load!;
    load.add(info.index, active ? 1 : -1);
    if (active) {
      this.history.activated(info.index, load.id);
    } else {
      this.history.deactivated(info.index, load.id);
      this.forgetIdle(load);
    }
  }

  #nameInUse(info: NodeInfo, names: readonly string[], inUse: boolean): void {
    let set = this.#named.get(info.index);
    if (!set) {
      set = new Set();
      this.#named.set(info.index, set);
    }
    for (const name of names) {
      if (inUse) set.add(name);
      else set.delete(name);
    }
  }
}

function takesSomething(footprint: Footprint): boolean {
  return (
    footprint.nanoCPUs !== 0 ||
    footprint.memoryBytes !== 0 ||
    footprint.generic.length > 0 ||
    footprint.hostPorts.length > 0
  );
}
