import { byName } from '../../model/rows/rows';
import type { NetworkItem, NodeItem, ServiceItem, TaskItem } from './items';
import { isStandalone, isTrouble } from './items';
import { SoleStack } from './sole-stack';
import { TaskSet } from './task-set';

/** A task's state before and after an update from the host, for announcements and animations. */
export interface TaskChange {
  readonly before?: TaskItem;
  readonly after?: TaskItem;
}

const maxRemovedNames = 1_000;

/** The webview's copy of all objects in the topology, with tasks indexed by node and service. */
export class TopologyGraph {
  readonly nodes = new Map<number, NodeItem>();
  readonly services = new Map<number, ServiceItem>();
  readonly networks = new Map<number, NetworkItem>();
  readonly tasks = new Map<number, TaskItem>();
  readonly #byNode = new Map<number, TaskSet>();
  readonly #byService = new Map<number, TaskSet>();
  /** Each service's position in name order. */
  #ranks: Map<number, number> | undefined;
  readonly #removedNames = new Map<number, string>();
  #sortedNodes: readonly NodeItem[] | undefined;
  #sortedServices: readonly ServiceItem[] | undefined;
  #soleStack = new SoleStack([]);
  #serviceNames: ReadonlySet<string> = new Set();
  #networkNames: ReadonlySet<string> = new Set();

  updateObjects(things: {
    readonly nodes: readonly NodeItem[];
    readonly services: readonly ServiceItem[];
    readonly networks: readonly NetworkItem[];
    readonly gone: readonly number[];
  }): void {
    for (const network of things.networks) this.networks.set(network.key, network);
    for (const node of things.nodes) this.nodes.set(node.key, node);
    if (things.nodes.length + things.gone.length > 0) this.#sortedNodes = undefined;
    let renamed = things.gone.length > 0;
    for (const service of things.services) {
      const before = this.services.get(service.key);
      renamed ||= before?.name !== service.name || before.stack !== service.stack;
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
    if (things.networks.length + things.gone.length > 0) this.#networkNames = namesOf(this.networks);
    if (!renamed) return;
    this.#sortedServices = undefined;
    this.#ranks = undefined;
    this.#serviceNames = namesOf(this.services);
    this.#soleStack = new SoleStack([...this.services.values()], this.#soleStack);
    for (const taskSet of this.#byNode.values()) taskSet.unsort();
  }

  updateTasks(tasks: readonly TaskItem[], gone: Iterable<number>): TaskChange[] {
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
      this.#setIn(this.#byNode, after.node).add(after);
      this.#setIn(this.#byService, after.service).add(after);
      changes.push({ ...(before && { before }), after });
    }
    return changes;
  }

  /** Returns the tasks on a node. The key 0 selects the tasks without a node. */
  onNode(key: number): TaskSet {
    return this.#byNode.get(key) ?? noTasks;
  }

  ofService(key: number): TaskSet {
    return this.#byService.get(key) ?? noTasks;
  }

  /** Returns the nodes sorted by name: `n2` before `n10`. */
  sortedNodes(): readonly NodeItem[] {
    this.#sortedNodes ??= [...this.nodes.values()].sort((a, b) => byName(a.name, b.name) || a.key - b.key);
    return this.#sortedNodes;
  }

  /** Returns the services sorted by name, followed by standalone containers. */
  sortedServices(): readonly ServiceItem[] {
    const last = ({ key }: ServiceItem) => Number(this.isContainer(key));
    this.#sortedServices ??= [...this.services.values()].sort(
      (a, b) => last(a) - last(b) || byName(a.name, b.name) || a.key - b.key,
    );
    return this.#sortedServices;
  }

  isSick(service: number): boolean {
    return Boolean(this.services.get(service)?.sickness);
  }

  /** Returns the number of a slot's failures that its task is marked with. It is 0 once the service has recovered. */
  markedFailures(task: TaskItem): number {
    const isFailing = isTrouble(task) || this.isSick(task.service) || this.services.get(task.service)?.isLooping;
    return isFailing ? task.failures : 0;
  }

  colorSchemeOf(key: number): number {
    const service = this.services.get(key);
    return service ? this.#soleStack.colorSchemeOf(service) : 0;
  }

  /** Returns the stack whose prefix the diagram leaves out, if there is one. */
  get shortenedStack(): string | undefined {
    return this.#soleStack.name;
  }

  /** Returns a service's name as the diagram draws it. Tooltips and tables have the full name. */
  serviceLabel(key: number): string {
    const name = this.serviceName(key);
    return this.services.get(key)?.stack === '' ? name : this.#soleStack.labelOf(name, this.#serviceNames);
  }

  networkLabel({ name }: NetworkItem): string {
    return this.#soleStack.labelOf(name, this.#networkNames);
  }

  taskLabel(task: TaskItem): string {
    return this.serviceLabel(task.service) + this.#taskSuffix(task);
  }

  /** Returns the networks in display order: ingress, overlays by name, then local networks. */
  sortedNetworks(): readonly NetworkItem[] {
    const rank = (network: NetworkItem) => (network.ingress ? 0 : network.swarm ? 1 : 2);
    return [...this.networks.values()].sort((a, b) => rank(a) - rank(b) || byName(a.name, b.name) || a.key - b.key);
  }

  /** Orders tasks by service, then by slot. */
  readonly order = (a: TaskItem, b: TaskItem): number =>
    a.service === b.service ? a.slot - b.slot || a.node - b.node || a.key - b.key : this.#rank(a) - this.#rank(b);

  #rank(task: TaskItem): number {
    this.#ranks ??= new Map(this.sortedServices().map((service, index) => [service.key, index]));
    return this.#ranks.get(task.service) ?? -1;
  }

  /** Returns the number of standalone containers. */
  get containers(): number {
    return [...this.#byNode.values()].reduce((sum, { containers: alone }) => sum + alone, 0);
  }

  /** Returns true if a key belongs to a standalone container. */
  isContainer(key: number): boolean {
    return this.services.get(key)?.mode === 'container';
  }

  /** Returns a service's name, even after its removal, since its tasks outlive it briefly. */
  serviceName(key: number): string {
    return this.services.get(key)?.name ?? this.#removedNames.get(key) ?? '?';
  }

  #remember({ key, name }: ServiceItem): void {
    this.#removedNames.set(key, name);
    const [oldest] = this.#removedNames.keys();
    if (this.#removedNames.size > maxRemovedNames) this.#removedNames.delete(oldest!);
  }

  /** Returns a task's name, such as `web.2`. A global task has its node in place of the slot. */
  taskName(task: TaskItem): string {
    return this.serviceName(task.service) + this.#taskSuffix(task);
  }

  #taskSuffix(task: TaskItem): string {
    if (isStandalone(task)) return '';
    if (task.slot > 0) return `.${task.slot}`;
    return `.${this.nodes.get(task.node)?.name ?? '?'}`;
  }

  /** Returns a task's address on a network as a number, or 0. */
  addressOn(task: TaskItem, network: number): number {
    for (let i = 0; i < task.addresses.length; i += 2) if (task.addresses[i] === network) return task.addresses[i + 1]!;
    return 0;
  }

  #remove(task: TaskItem): void {
    for (const [index, key] of [
      [this.#byNode, task.node],
      [this.#byService, task.service],
    ] as const) {
      const taskSet = index.get(key);
      taskSet?.remove(task);
      if (taskSet?.size === 0) index.delete(key);
    }
  }

  #setIn(index: Map<number, TaskSet>, key: number): TaskSet {
    let taskSet = index.get(key);
    if (!taskSet) {
      taskSet = new TaskSet();
      index.set(key, taskSet);
    }
    return taskSet;
  }
}

const noTasks = new TaskSet();

const namesOf = (items: ReadonlyMap<number, { readonly name: string }>): Set<string> =>
  new Set([...items.values()].map(({ name }) => name));
