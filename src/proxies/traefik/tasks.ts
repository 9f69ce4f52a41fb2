// Traefik's periodic listing of a swarm's tasks, and the address that it picks for each.
import type { Trouble } from '../../api';
import { stripPrefixLength } from '../../simulation/network/address';
import type { Micros } from '../../simulation/runtime';
import { parseTimestamp, second } from '../../simulation/runtime';
import { hashText } from '../../simulation/runtime/hash';
import type { StoredService, StoredTask } from '../../simulation/swarm/objects';
import type { Store } from '../../simulation/swarm/store';
import type { Process } from '../../simulation/unix';

/** A backend's address, and the reason why requests to it fail, if any. */
export interface Host {
  readonly address: string;
  readonly trouble?: Trouble | undefined;
  /** The problem with another address that Traefik might pick instead. */
  readonly risk?: Trouble | undefined;
}

export interface Discovery {
  readonly network: string | undefined;
  readonly isVirtual: boolean;
  /** The interval between two listings, in seconds. */
  readonly seconds: number;
  /** The prefix of the labels for these settings, such as `traefik.swarm`. */
  readonly prefix: string;
  /** The network that the provider's settings name. */
  readonly usualNetwork: string;
  /** True to get the tasks that the next listing will have. */
  readonly isAhead: boolean;
  /** The only task that counts, for the Docker provider, which sees each container by itself. */
  readonly task?: string | undefined;
}

const serves = ({ Status, DesiredState }: StoredTask): boolean =>
  Status.State === 'running' && DesiredState === 'running';
const changedAt = ({ Status }: StoredTask): Micros => parseTimestamp(Status.Timestamp);
const slotOf = ({ Slot, NodeID }: StoredTask) => Slot ?? NodeID;

/** Returns true if, at a past time, a task was running and its desired state was running. */
function servedAt(time: Micros, task: StoredTask, all: readonly StoredTask[]): boolean {
  const { Status, CreatedAt, UpdatedAt } = task;
  if (Status.State === 'running') return changedAt(task) <= time && (serves(task) || parseTimestamp(UpdatedAt) > time);
  if (Status.State !== 'shutdown' || changedAt(task) <= time || parseTimestamp(CreatedAt) > time) return false;
  // A task's desired state became shutdown when its successor was created or, with start-first, when the successor
  // started running.
  const next = all.find((one) => slotOf(one) === slotOf(task) && one.CreatedAt > CreatedAt);
  return (
    !next ||
    (serves(next) && changedAt(next) < changedAt(task) ? changedAt(next) : parseTimestamp(next.CreatedAt)) > time
  );
}

/** Each Traefik's last task listing. It is computed when a request arrives, so that an idle swarm has no events. */
const listings = new WeakMap<Process, { readonly time: Micros; readonly tasks: Map<string, readonly StoredTask[]> }>();

/**
 * Returns a service's tasks as Traefik listed them at `time`. New tasks are included at once, unless a listed task has
 * stopped since.
 */
function listedAt(time: Micros, process: Process, store: Store, { ID }: StoredService): readonly StoredTask[] {
  if (listings.get(process)?.time !== time) listings.set(process, { time, tasks: new Map() });
  const { tasks } = listings.get(process)!;
  const all = [...store.tasksOfService(ID).values()];
  const listed = tasks.get(ID) ?? all.filter((task) => servedAt(time, task, all));
  const present = all.filter(serves);
  const ids = new Set(present.map((task) => task.ID));
  const isCurrent = listed.every((task) => ids.has(task.ID));
  // If the listing had no tasks for the service, the current tasks become its listing.
  tasks.set(ID, listed.length > 0 ? listed : present);
  return isCurrent ? present : listed;
}

/**
 * Returns the network of Traefik that a service should join. A network that the settings name is the best, and an
 * internal one or a stack's default network is the worst.
 */
function networkToJoin(store: Store, own: ReadonlySet<string>, named: readonly (string | undefined)[]) {
  const networks = [...own].flatMap((id) => store.get('network', id)?.Spec ?? []).filter(({ Ingress }) => !Ingress);
  const best =
    networks.find(({ Name }) => named.includes(Name)) ??
    networks.find(({ Name, Internal }) => !Internal && !Name.endsWith('_default')) ??
    networks[0];
  return best?.Name;
}

/** Returns a swarm service's backends: its virtual IP, or its tasks. */
export function hostsInSwarm(process: Process, store: Store, name: string, discovery: Discovery): readonly Host[] {
  const { network: wanted, isVirtual, seconds, prefix, usualNetwork, isAhead } = discovery;
  const service = store.named('service', name);
  if (!service) return [];
  const { now } = process.sim;
  const time = now - ((now - (process.processes.get(1)?.started ?? 0)) % Math.ceil(seconds * second));
  const own = new Set(process.sandbox?.endpoints.map(({ networkID }) => networkID));
  const choose = (owner: string, addresses: readonly (readonly [networkID: string, address?: string])[]): Host[] => {
    const all = addresses.flatMap(([id, address]) => {
      const { Name = '', Ingress } = store.get('network', id)?.Spec ?? {};
      return address && !Ingress ? [{ network: Name, address: stripPrefixLength(address), isShared: own.has(id) }] : [];
    });
    // Without a matching network label, Traefik takes the first entry of a Go map, whose order is random.
    const named = all.find(({ network }) => network === wanted);
    const chosen = named ?? all[(hashText(`${time} ${owner}`) >>> 8) % all.length];
    if (!chosen) return [];
    const far = named ? (named.isShared ? undefined : named) : all.find(({ isShared }) => !isShared);
    const troubleOn = ({ network }: typeof chosen): Trouble => {
      const shared = all.find((one) => one.isShared)?.network;
      const setting = `${prefix}.network=${shared ?? networkToJoin(store, own, [wanted, usualNetwork]) ?? network}`;
      return { kind: 'wrong-network', proxy: 'Traefik', service: name, network, setting };
    };
    const { address, isShared } = chosen;
    return [{ address, trouble: isShared ? undefined : troubleOn(chosen), risk: far && troubleOn(far) }];
  };
  const virtual = isVirtual ? (service.Endpoint.VirtualIPs ?? []) : [];
  if (virtual.length > 0)
    return choose(
      service.ID,
      virtual.map(({ NetworkID, Addr }) => [NetworkID, Addr]),
    );
  const needsVirtualIP = service.Spec.EndpointSpec?.Mode === 'dnsrr';
  const remedy = `${prefix}.lbswarm=true${needsVirtualIP ? ', endpoint_mode: vip' : ''}`;
  const outdated = ({ address }: Host): Host => ({
    address,
    trouble: { kind: 'outdated-task-list', proxy: 'Traefik', address, seconds, setting: remedy },
  });
  const tasks = isAhead
    ? [...store.tasksOfService(service.ID).values()].filter(serves)
    : listedAt(time, process, store, service);
  return tasks
    .filter(({ ID }) => ID === (discovery.task ?? ID))
    .flatMap(({ ID, NetworksAttachments = [] }) => {
      const hosts = choose(
        ID,
        NetworksAttachments.map(({ Network, Addresses }) => [Network.ID, Addresses?.[0]]),
      );
      const task = store.get('task', ID);
      return task && serves(task) ? hosts : hosts.map((host) => (host.trouble ? host : outdated(host)));
    })
    .sort((a, b) => (a.address < b.address ? -1 : 1));
}
