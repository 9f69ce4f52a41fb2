import type { ContainerSummary, PortSummary } from '../../api';
import type { ClusterModel } from '../model/cluster-model';
import { hostname, shortImage } from '../model/rows/node-rows';
import type { PortItem, ServiceItem, TaskItem } from './model/items';
import { addressNumber, packTasks, standaloneSlot } from './model/items';
import type { Keys } from './model/keys';
import type { ToPage } from './protocol';

/**
 * Sends changed standalone containers to the topology's webview. Only the connected node's containers are known. They
 * are sent before the tasks, so that they count as part of the initial load.
 */
export class ContainerFeed {
  readonly #model: Pick<ClusterModel, 'objects' | 'nodeName'>;
  readonly #keys: Keys;
  /** The containers that were sent, by ID. An unchanged container keeps its identity. */
  readonly #sent = new Map<string, ContainerSummary>();
  #queue: ToPage[] = [];
  #isInitial = true;

  constructor(model: Pick<ClusterModel, 'objects' | 'nodeName'>, keys: Keys) {
    this.#model = model;
    this.#keys = keys;
  }

  /** Starts over for a newly loaded webview. */
  begin(): void {
    this.#sent.clear();
    this.#queue = [];
    this.#isInitial = true;
  }

  /**
   * Returns the next message, or undefined if the webview is current. `more` is true while existing tasks are still
   * being sent.
   */
  next(more: boolean): ToPage | undefined {
    if (this.#queue.length === 0) this.#queue = this.#changes(more);
    return this.#queue.shift();
  }

  #changes(more: boolean): ToPage[] {
    const { containers, nodes } = this.#model.objects;
    const home = nodes.values().find((node) => hostname(node) === this.#model.nodeName);
    const there = home ? containers.values() : [];
    const services: ServiceItem[] = [];
    const tasks: TaskItem[] = [];
    for (const container of there) {
      if (this.#sent.get(container.Id) === container) continue;
      this.#sent.set(container.Id, container);
      const service = this.#service(container);
      services.push(service);
      tasks.push(this.#task(service, this.#keys.of('node', home!.ID)));
    }
    const left = new Set(there.map(({ Id }) => Id));
    const lost = [...this.#sent.keys()].filter((id) => !left.has(id));
    const gone = lost.map((id) => this.#keys.find(id));
    for (const id of lost) {
      this.#sent.delete(id);
      this.#keys.forget(id);
    }
    if (services.length + gone.length === 0 && !this.#isInitial) return [];
    this.#isInitial = false;
    return [
      { kind: 'tasks', tasks: new Int32Array(), gone: Int32Array.from(gone), more: true },
      { kind: 'things', nodes: [], networks: [], services, gone },
      { kind: 'tasks', tasks: packTasks(tasks), gone: new Int32Array(), more },
    ];
  }

  #service({ Id, Names, Image, State, NetworkSettings, Ports }: ContainerSummary): ServiceItem {
    return {
      key: this.#keys.of('container', Id),
      name: (Names[0] ?? Id.slice(0, 12)).replace(/^\//, ''),
      mode: 'container',
      image: shortImage(Image),
      stack: '',
      sickness: '',
      colorScheme: 0,
      running: 1,
      desired: 1,
      update: State === 'running' ? '' : State,
      networks: Object.values(NetworkSettings.Networks).flatMap(({ NetworkID, IPAddress }) =>
        NetworkID && IPAddress ? [{ network: this.#keys.of('network', NetworkID), vip: IPAddress }] : [],
      ),
      ports: portsOf(Ports),
    };
  }

  #task({ key, networks }: ServiceItem, node: number): TaskItem {
    return {
      key,
      service: key,
      node,
      slot: standaloneSlot,
      state: 'running',
      desired: 'running',
      error: false,
      failures: 0,
      addresses: networks.flatMap(({ network, vip }) => [network, addressNumber(vip)]),
    };
  }
}

/** Returns the published ports. Removes duplicates, since an engine lists each for IPv4 and IPv6. */
function portsOf(ports: readonly PortSummary[]): PortItem[] {
  const looks = new Map<string, PortItem>();
  for (const { PublicPort = 0, PrivatePort, Type } of ports) {
    if (PublicPort === 0) continue;
    looks.set(`${PublicPort}/${Type}`, { published: PublicPort, target: PrivatePort, protocol: Type, host: true });
  }
  return [...looks.values()];
}
