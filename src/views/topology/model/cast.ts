import { byName } from '../../model/rows';
import { Crowd } from './crowd';
import type { NetworkLook, NodeLook, ServiceLook, TaskLook } from './look';
import { isAlone } from './look';

/** A task before and after a message, for announcements and animations. */
export interface TaskChange {
  readonly before?: TaskLook;
  readonly after?: TaskLook;
}

const mostFormer = 1_000;

/** The webview's copy of all objects in the topology, with tasks indexed by node and service. */
export class Cast {
  readonly nodes = new Map<number, NodeLook>();
  readonly services = new Map<number, ServiceLook>();
  readonly networks = new Map<number, NetworkLook>();
  readonly tasks = new Map<number, TaskLook>();
  readonly #byNode = new Map<number, Crowd>();
  readonly #byService = new Map<number, Crowd>();
  /** Each service's position in name order. */
  #ranks: Map<number, number> | undefined;
  readonly #former = new Map<number, string>();
  #sortedNodes: readonly NodeLook[] | undefined;
  #sortedServices: readonly ServiceLook[] | undefined;

  takeThings(things: {
    readonly nodes: readonly NodeLook[];
    readonly services: readonly ServiceLook[];
    readonly networks: readonly NetworkLook[];
    readonly gone: readonly number[];
  }): void {
    for (const network of things.networks) this.networks.set(network.key, network);
    for (const node of things.nodes) this.nodes.set(node.key, node);
    if (things.nodes.length + things.gone.length > 0) this.#sortedNodes = undefined;
    let renamed = things.gone.length > 0;
    for (const service of things.services) {
      renamed ||= this.services.get(service.key)?.name !== service.name;
      this.services.set(service.key, service);
    }
    for (const key of things.gone) {
      const gone = this.services.get(key);
      if (gone) this.#remember(gone);
      this.nodes.delete(key);
      this.services.delete(key);
      this.networks.delete(key);
    }
    if (things.services.length > 0) this.#sortedServices = undefined;
    if (!renamed) return;
    this.#sortedServices = undefined;
    this.#ranks = undefined;
    for (const crowd of this.#byNode.values()) crowd.unsort();
  }

  takeTasks(tasks: readonly TaskLook[], gone: Iterable<number>): TaskChange[] {
    const changes: TaskChange[] = [];
    for (const key of gone) {
      const before = this.tasks.get(key);
      if (!before) continue;
      this.tasks.delete(key);
      this.#remove(before);
      changes.push({ before });
    }
    for (const after of tasks) {
      const before = this.tasks.get(after.key);
      this.tasks.set(after.key, after);
      if (before) this.#remove(before);
      this.#crowd(this.#byNode, after.node).add(after);
      this.#crowd(this.#byService, after.service).add(after);
      changes.push({ ...(before && { before }), after });
    }
    return changes;
  }

  /** Returns the tasks on a node. The key 0 selects the tasks without a node. */
  onNode(key: number): Crowd {
    return this.#byNode.get(key) ?? nobody;
  }

  ofService(key: number): Crowd {
    return this.#byService.get(key) ?? nobody;
  }

  /** Returns the nodes sorted by name: `n2` before `n10`. */
  sortedNodes(): readonly NodeLook[] {
    this.#sortedNodes ??= [...this.nodes.values()].sort((a, b) => byName(a.name, b.name) || a.key - b.key);
    return this.#sortedNodes;
  }

  /** Returns the services sorted by name, followed by standalone containers. */
  sortedServices(): readonly ServiceLook[] {
    const last = ({ key }: ServiceLook) => Number(this.isContainer(key));
    this.#sortedServices ??= [...this.services.values()].sort(
      (a, b) => last(a) - last(b) || byName(a.name, b.name) || a.key - b.key,
    );
    return this.#sortedServices;
  }

  isSick(service: number): boolean {
    return Boolean(this.services.get(service)?.sickness);
  }

  /** Returns the networks in display order: ingress, overlays by name, then local networks. */
  sortedNetworks(): readonly NetworkLook[] {
    const rank = (network: NetworkLook) => (network.ingress ? 0 : network.swarm ? 1 : 2);
    return [...this.networks.values()].sort((a, b) => rank(a) - rank(b) || byName(a.name, b.name) || a.key - b.key);
  }

  /** Orders tasks by service, then by slot. */
  readonly order = (a: TaskLook, b: TaskLook): number =>
    a.service === b.service ? a.slot - b.slot || a.node - b.node || a.key - b.key : this.#rank(a) - this.#rank(b);

  #rank(task: TaskLook): number {
    this.#ranks ??= new Map(this.sortedServices().map((service, index) => [service.key, index]));
    return this.#ranks.get(task.service) ?? -1;
  }

  /** Returns the number of standalone containers. */
  get containers(): number {
    return [...this.#byNode.values()].reduce((sum, { alone }) => sum + alone, 0);
  }

  /** Returns true if a key belongs to a standalone container. */
  isContainer(key: number): boolean {
    return this.services.get(key)?.mode === 'container';
  }

  /** Returns a service's name, even after its removal, since its tasks outlive it briefly. */
  serviceName(key: number): string {
    return this.services.get(key)?.name ?? this.#former.get(key) ?? '?';
  }

  #remember({ key, name }: ServiceLook): void {
    this.#former.set(key, name);
    const [oldest] = this.#former.keys();
    if (this.#former.size > mostFormer) this.#former.delete(oldest!);
  }

  /** Returns a task's name, such as `web.2`. A global task has its node in place of the slot. */
  taskName(task: TaskLook): string {
    const service = this.serviceName(task.service);
    if (isAlone(task)) return service;
    if (task.slot > 0) return `${service}.${task.slot}`;
    return `${service}.${this.nodes.get(task.node)?.name ?? '?'}`;
  }

  /** Returns a task's address on a network as a number, or 0. */
  addressOn(task: TaskLook, network: number): number {
    for (let i = 0; i < task.addresses.length; i += 2) if (task.addresses[i] === network) return task.addresses[i + 1]!;
    return 0;
  }

  #remove(task: TaskLook): void {
    for (const [index, key] of [
      [this.#byNode, task.node],
      [this.#byService, task.service],
    ] as const) {
      const crowd = index.get(key);
      crowd?.remove(task);
      if (crowd?.size === 0) index.delete(key);
    }
  }

  #crowd(index: Map<number, Crowd>, key: number): Crowd {
    let crowd = index.get(key);
    if (!crowd) {
      crowd = new Crowd();
      index.set(key, crowd);
    }
    return crowd;
  }
}

const nobody = new Crowd();
