import type { NetworkResource, Node, Service, Task } from '../../../api';
import { formatMessage } from '../../../formats/message';
import { isEncrypted } from '../../../observation/observation';
import { shortList } from '../../../observation/swarm-problem';
import { stackLabel } from '../../../stack/convert/namespace';
import type { ClusterModel } from '../../model/cluster-model';
import type { Change, ClusterState } from '../../model/cluster-state';
import { t } from '../../model/l10n';
import { nodeReservations } from '../../model/resources';
import { subnetOf } from '../../model/rows/network-rows';
import { hostname, shortImage } from '../../model/rows/node-rows';
import type { ObjectType } from '../../model/rows/rows';
import { modeOf } from '../../model/rows/service-rows';
import { isAllCompleted } from '../../model/state-words';
import type { ToPage } from '../protocol';
import type { ColorSchemes } from './color-schemes';
import type { NetworkItem, NodeItem, ServiceItem, TaskItem } from './items';
import { addressNumber, packTasks } from './items';
import type { Keys } from './keys';
import type { SlotMember } from './slots';
import { Slots, visibilityOf } from './slots';

/** Returns the fields of a `ServiceItem` that come from the diagnosis. */
export function serviceHealthFields(
  { health }: ClusterModel,
  service: string,
): Pick<ServiceItem, 'running' | 'desired' | 'sickness' | 'isLooping' | 'isCompleted'> {
  const { kind, running = 0, completed = 0, wanted = 0, looping = 0, reason } = health.stateOf(service) ?? {};
  const sickness = kind === 'sick' && reason ? formatMessage(reason, t) : '';
  const isCompleted = isAllCompleted({ running, completed, wanted });
  return { running, desired: wanted, sickness, isLooping: kind !== 'well' && looping > 0, isCompleted };
}

/** Returns the tasks of which a node has no DNS record. */
export type MissingOn = (hostname: string) => readonly string[];

type Kind = 'nodes' | 'services' | 'networks' | 'tasks';

/**
 * Queues changes for the topology's webview, and returns them in slices, so that neither side stalls. Tasks come last,
 * because they refer to the other objects.
 */
export class Feed {
  readonly #model: ClusterModel;
  readonly #objects: ClusterState;
  readonly #keys: Keys;
  readonly #colorSchemes: ColorSchemes;
  /** The services' health and the nodes' conditions as last sent, in JSON. */
  readonly #sentConditions = new Map<string, string>();
  #slots = new Slots();
  readonly #dirty: Readonly<Record<Kind, Set<string>>> = {
    nodes: new Set(),
    services: new Set(),
    networks: new Set(),
    tasks: new Set(),
  };
  /** The nodes, services and networks as last sent. */
  readonly #sent = new Map<string, Node | Service | NetworkResource>();
  /**
   * The IDs of removed objects. A removed service keeps its key until its tasks have stopped, which takes some seconds.
   */
  readonly #removed = new Set<string>();
  /** The tasks that existed when the webview loaded. Those from `#at` on are still unsent. */
  #backlog: readonly Task[] = [];
  #at = 0;

  constructor(
    model: ClusterModel,
    keys: Keys,
    colorSchemes: ColorSchemes,
    private readonly missingOn: MissingOn = () => [],
  ) {
    this.#model = model;
    this.#objects = model.objects;
    this.#keys = keys;
    this.#colorSchemes = colorSchemes;
  }

  /** Queues everything for a newly loaded webview. */
  begin(): void {
    const { nodes, services, networks, tasks } = this.#objects;
    for (const set of Object.values(this.#dirty)) set.clear();
    for (const node of nodes.values()) this.#dirty.nodes.add(node.ID);
    for (const service of services.values()) this.#dirty.services.add(service.ID);
    for (const network of networks.values()) this.#dirty.networks.add(network.Id);
    this.#sent.clear();
    this.#sentConditions.clear();
    this.#slots = new Slots();
    this.#backlog = tasks.values();
    this.#at = 0;
  }

  changed(change: Change): void {
    for (const kind of ['nodes', 'services', 'networks'] as const) {
      for (const id of change[kind]) {
        // A task's change also lists its node, service and networks. Skip those that haven't changed themselves.
        if (this.#sent.get(id) !== this.#objects[kind].get(id)) this.#dirty[kind].add(id);
      }
    }
    for (const id of change.services)
      if (this.#sentConditions.get(id) !== JSON.stringify(serviceHealthFields(this.#model, id)))
        this.#dirty.services.add(id);
    for (const id of change.nodes) {
      const node = this.#objects.nodes.get(id);
      if (node && this.#sentConditions.get(id) !== JSON.stringify(this.#nodeCondition(node))) this.#dirty.nodes.add(id);
    }
    for (const id of change.tasks) this.#dirty.tasks.add(id);
  }

  get isEmpty(): boolean {
    return this.#at >= this.#backlog.length && Object.values(this.#dirty).every((set) => set.size === 0);
  }

  /** Returns the next slice of about `most` objects, or undefined if the webview is current. */
  next(most: number): ToPage | undefined {
    return this.#nextObjects(most) ?? this.#nextTasks(most);
  }

  #nextObjects(most: number): ToPage | undefined {
    const { nodes, services, networks } = this.#dirty;
    if (nodes.size + services.size + networks.size === 0) return undefined;
    const gone: number[] = [];
    const take = <T extends Node | Service | NetworkResource, L>(
      ids: Set<string>,
      type: ObjectType,
      table: { get(id: string): T | undefined },
      toItem: (thing: T, key: number) => L,
    ) => {
      const items: L[] = [];
      for (const id of ids) {
        if (items.length >= most) break;
        ids.delete(id);
        const thing = table.get(id);
        if (thing) {
          this.#sent.set(id, thing);
          items.push(toItem(thing, this.#keys.of(type, id)));
        } else if (this.#sent.delete(id)) {
          this.#sentConditions.delete(id);
          gone.push(this.#keys.find(id));
          this.#removed.add(id);
        }
      }
      return items;
    };
    return {
      kind: 'things',
      networks: take(networks, 'network', this.#objects.networks, networkItem),
      nodes: take(nodes, 'node', this.#objects.nodes, (node, key) => this.#nodeItem(node, key)),
      services: take(services, 'service', this.#objects.services, (service, key) => this.#serviceItem(service, key)),
      gone,
    };
  }

  #nextTasks(most: number): ToPage | undefined {
    if (this.#at >= this.#backlog.length && this.#dirty.tasks.size === 0) return undefined;
    const items = new Map<SlotMember, TaskItem>();
    const gone: number[] = [];
    let taken = 0;
    for (; this.#at < this.#backlog.length && taken < most; taken++)
      this.#take(this.#backlog[this.#at++]!.ID, items, gone);
    if (this.#at >= this.#backlog.length) this.#backlog = [];
    for (const id of this.#dirty.tasks) {
      if (taken++ >= most) break;
      this.#dirty.tasks.delete(id);
      this.#take(id, items, gone);
    }
    for (const id of this.#removed) {
      if (this.#objects.tasksOfService(id).length > 0) continue;
      this.#removed.delete(id);
      this.#keys.forget(id);
    }
    const tasks = packTasks([...items.values()]);
    return { kind: 'tasks', tasks, gone: Int32Array.from(gone), more: !this.isEmpty };
  }

  #take(id: string, items: Map<SlotMember, TaskItem>, gone: number[]): void {
    const task = this.#objects.tasks.get(id);
    const removed = task ? undefined : this.#slots.remove(id);
    if (removed) this.#hide(removed, items, gone);
    for (const member of task ? this.#slots.update(task) : (removed?.slot ?? [])) {
      const present = member.task === task ? task : this.#objects.tasks.get(member.task.ID);
      const { shown, failures } = visibilityOf(member);
      if (present && shown) {
        member.isDrawn = true;
        items.set(member, this.#taskItem(present, failures));
      } else this.#hide(member, items, gone);
    }
    if (!task) this.#keys.forget(id);
  }

  #hide(member: SlotMember, items: Map<SlotMember, TaskItem>, gone: number[]): void {
    if (!member.isDrawn) return;
    member.isDrawn = false;
    items.delete(member);
    gone.push(this.#keys.find(member.task.ID));
  }

  #taskItem(task: Task, failures: number): TaskItem {
    const addresses: number[] = [];
    for (const { Network, Addresses = [] } of task.NetworksAttachments ?? []) {
      for (const address of Addresses) {
        const number = addressNumber(address);
        if (number !== 0) addresses.push(this.#keys.of('network', Network.ID), number);
      }
    }
    return {
      key: this.#keys.of('task', task.ID),
      service: task.ServiceID ? this.#keys.of('service', task.ServiceID) : 0,
      node: task.NodeID ? this.#keys.of('node', task.NodeID) : 0,
      slot: task.Slot ?? 0,
      state: task.Status.State,
      desired: task.DesiredState,
      error: Boolean(task.Status.Err),
      failures,
      addresses,
    };
  }

  /** Returns the fields that can change while Docker's object stays the same. */
  #nodeCondition(node: Node): Pick<NodeItem, 'cpu' | 'memory' | 'leader' | 'fault' | 'missing'> {
    const fault = this.#model.faults.of(hostname(node));
    const missing = this.missingOn(hostname(node));
    return {
      ...nodeReservations(this.#objects, node),
      leader: node.ManagerStatus?.Leader === true && !fault?.isOff,
      ...(fault && { fault: fault.text }),
      ...(missing.length > 0 && { missing: t('No record of {0}', shortList(missing)) }),
    };
  }

  #nodeItem(node: Node, key: number): NodeItem {
    const condition = this.#nodeCondition(node);
    this.#sentConditions.set(node.ID, JSON.stringify(condition));
    return {
      key,
      name: hostname(node),
      role: node.Spec.Role,
      reachable: node.ManagerStatus?.Reachability !== 'unreachable',
      availability: node.Spec.Availability,
      state: node.Status.State,
      address: node.Status.Addr ?? '',
      ...condition,
    };
  }

  #serviceItem(service: Service, key: number): ServiceItem {
    const { Spec, Endpoint, UpdateStatus } = service;
    const vips = new Map((Endpoint.VirtualIPs ?? []).map((vip) => [vip.NetworkID, vip.Addr ?? '']));
    const targets = (Spec.TaskTemplate.Networks ?? Spec.Networks ?? []).map(({ Target = '' }) => Target);
    const update = UpdateStatus?.State;
    const stack = Spec.Labels?.[stackLabel] ?? '';
    const condition = serviceHealthFields(this.#model, service.ID);
    this.#sentConditions.set(service.ID, JSON.stringify(condition));
    return {
      key,
      name: Spec.Name,
      mode: modeOf(service),
      image: shortImage(Spec.TaskTemplate.ContainerSpec?.Image ?? ''),
      stack,
      ...condition,
      colorScheme: this.#colorSchemes.of(stack || Spec.Name),
      update: update && !/completed$/.test(update) ? update.replaceAll('_', ' ') : '',
      networks: [...new Set([...targets, ...vips.keys()])].map((id) => ({
        network: this.#keys.of('network', id),
        vip: (vips.get(id) ?? '').replace(/\/\d+$/, ''),
      })),
      ports: (Endpoint.Ports ?? Spec.EndpointSpec?.Ports ?? []).map((port) => ({
        published: port.PublishedPort ?? 0,
        target: port.TargetPort ?? 0,
        protocol: port.Protocol ?? 'tcp',
        host: port.PublishMode === 'host',
      })),
    };
  }
}

function networkItem(network: NetworkResource, key: number): NetworkItem {
  return {
    key,
    name: network.Name,
    driver: network.Driver,
    subnet: subnetOf(network),
    encrypted: isEncrypted(network),
    internal: network.Internal,
    ingress: network.Ingress,
    swarm: network.Scope === 'swarm',
  };
}
