import type { Micros } from '../../runtime';
import type { LocalNetwork } from '../libnetwork';
import type { Binding } from '../records/endpoint-record';
import type { BindingReader } from '../records/endpoint-table';
import { EndpointTable } from '../records/endpoint-table';

/** The period from the time a node joins a network until it leaves. */
interface NetworkSession {
  readonly name: string;
  readonly table: EndpointTable;
  readonly joinedAt: Micros;
  /** The services on the network that had no firewall mark yet when the node left it. */
  unread?: readonly Binding[];
}

export interface StoredMarks {
  readonly next: number;
  /**
   * The networks that the node is on. `read` counts a network's services that already got a firewall mark or were
   * skipped.
   */
  readonly networks: readonly {
    readonly id: string;
    readonly name?: string;
    readonly joinedAt: Micros;
    readonly read: number;
    readonly marks: readonly (readonly [serviceID: string, mark: number])[];
  }[];
  /**
   * The start times of services that had no firewall mark yet when the node left their network. Each still uses up a
   * mark.
   */
  readonly left: readonly Micros[];
}

const firstMark = 256;
/**
 * Firewall marks are normally assigned on demand. They are assigned at once when the node has left more networks than
 * this, and more than it is still on.
 */
const maxPendingNetworks = 64;

/**
 * One node's firewall marks. Each service on each network gets the next mark, from 256, when the node first sees it
 * (DISC-70). Marks are assigned lazily, in an order that doesn't depend on when they are read.
 */
export class FirewallMarks implements BindingReader {
  readonly #joined = new Map<string, NetworkSession>();
  /**
   * The node's stays on networks, in join order: current ones, and past ones that still have services without a
   * firewall mark.
   */
  readonly #sessions = new Set<NetworkSession>();
  /** The firewall marks of the services that have backends, and of some that have since lost them all. */
  readonly #marks = new Map<Binding, number>();
  #next = firstMark;

  get state(): StoredMarks {
    const networks = [...this.#joined].map(([id, { name, table, joinedAt }]) => ({
      id,
      name,
      joinedAt,
      read: table.readBy(this),
      marks: this.#marks.size === 0 ? [] : this.#openMarks(table),
    }));
    const left = [...this.#sessions].flatMap(({ joinedAt, unread = [] }) =>
      unread.filter(({ closedAt }) => closedAt >= joinedAt).map(({ openedAt }) => Math.max(openedAt, joinedAt)),
    );
    return { next: this.#next, networks, left };
  }

  #openMarks(table: EndpointTable): (readonly [serviceID: string, mark: number])[] {
    return [...table.open].flatMap((binding) => {
      const mark = this.#marks.get(binding);
      return mark === undefined ? [] : [[binding.serviceID, mark] as const];
    });
  }

  /** Restores the stored marks. Call it after the tables' bindings are restored. */
  restore({ next, networks, left }: StoredMarks, tableOf: (networkID: string) => EndpointTable): void {
    this.#next = next;
    for (const { id, name = '', joinedAt, read, marks } of networks) {
      const table = tableOf(id);
      const stay = { name, table, joinedAt };
      this.#joined.set(id, stay);
      this.#sessions.add(stay);
      table.attach(this, read);
      for (const [serviceID, mark] of marks) {
        const binding = table.binding(serviceID);
        if (binding) this.#marks.set(binding, mark);
      }
    }
    const unread = left.map((openedAt) => ({ serviceID: '', openedAt, faces: [], backends: 0, closedAt: openedAt }));
    if (unread.length > 0)
      this.#sessions.add({ name: '', table: new EndpointTable(), joinedAt: Number.NEGATIVE_INFINITY, unread });
  }

  join({ id: networkID, name }: Pick<LocalNetwork, 'id' | 'name'>, table: EndpointTable, joinedAt: Micros): void {
    this.leave(networkID);
    const stay = { name, table, joinedAt };
    this.#joined.set(networkID, stay);
    this.#sessions.add(stay);
    table.attach(this);
  }

  leave(networkID: string): void {
    const stay = this.#joined.get(networkID);
    if (!stay) return;
    stay.unread = stay.table.unread(this);
    for (const binding of stay.table.detach(this)) this.#marks.delete(binding);
    this.#joined.delete(networkID);
    if (stay.unread.length === 0) this.#sessions.delete(stay);
    else if (this.#sessions.size - this.#joined.size > Math.max(maxPendingNetworks, this.#joined.size))
      this.#assignMarks();
  }

  /** Returns a service's mark on a network, or 0 if it has none. */
  markOf(networkID: string, serviceID: string): number {
    this.#assignMarks();
    const binding = this.#joined.get(networkID)?.table.binding(serviceID);
    return (binding && this.#marks.get(binding)) ?? 0;
  }

  read(): void {
    this.#assignMarks();
    for (const binding of this.#marks.keys()) if (isClosed(binding)) this.#marks.delete(binding);
  }

  #assignMarks(): void {
    const fresh: { readonly binding: Binding; readonly at: Micros; readonly name: string; readonly here: boolean }[] =
      [];
    for (const stay of this.#sessions) {
      const { name, table, joinedAt, unread } = stay;
      for (const binding of unread ?? table.unread(this)) {
        // Skip services that ended before the node joined the network.
        if (binding.closedAt < joinedAt) continue;
        fresh.push({ binding, at: Math.max(binding.openedAt, joinedAt), name, here: !unread });
      }
      if (unread) this.#sessions.delete(stay);
    }
    // Break ties by network name, the order in which a container joins its networks.
    fresh.sort((a, b) => a.at - b.at || (a.name < b.name ? -1 : Number(a.name > b.name)));
    for (const { binding, here } of fresh) {
      const mark = this.#next++;
      if (here && !isClosed(binding)) this.#marks.set(binding, mark);
    }
  }
}

function isClosed({ closedAt }: Binding): boolean {
  return closedAt !== Number.POSITIVE_INFINITY;
}
