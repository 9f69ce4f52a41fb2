import ipaddr from 'ipaddr.js';
import type { NetworkResource, Service, Task } from '../../../api';
import { isTerminal } from '../../../api';
import { isRunning } from '../../../observation/observation';
import { addressRecordType, stripPrefixLength } from '../../../simulation/network/address';
import type { Era } from '../../../simulation/network/eras/era';
import type { TriedConnection } from '../../../trials/connections/connection';
import type { ClusterState } from '../../model/cluster-state';
import { t } from '../../model/l10n';
import { hostname } from '../../model/rows/node-rows';
import type { Asker, Target } from '../protocol';

export interface Membership {
  readonly network: NetworkResource;
  readonly names: readonly string[];
}

/** The service that owns an address, as a VIP or through a task. */
export interface Owner {
  readonly target: Target;
  readonly service: Service;
  readonly network: string;
}

/** What the panel knows besides the swarm's objects and containers. */
interface Surroundings {
  /** The map's results, if they are current. */
  readonly connections?: readonly TriedConnection[];
  readonly offersRepairs?: boolean;
  readonly era?: Era;
  readonly isStoreOff?: boolean;
}

export class Directory {
  readonly services: readonly Service[];
  readonly connections: readonly TriedConnection[];
  readonly offersRepairs: boolean;
  readonly era: Era;
  readonly isStoreOff: boolean;
  readonly #standalone: readonly Asker[];

  constructor(
    readonly state: ClusterState,
    readonly askers: readonly Asker[],
    { connections = [], offersRepairs = false, era = '1.12', isStoreOff = false }: Surroundings = {},
  ) {
    this.services = state.services.values();
    this.connections = connections;
    this.offersRepairs = offersRepairs;
    this.era = era;
    this.isStoreOff = isStoreOff;
    this.#standalone = askers.filter(({ addresses }) => addresses);
  }

  network(idOrName = ''): NetworkResource | undefined {
    const { networks } = this.state;
    return networks.get(idOrName) ?? networks.values().find(({ Name }) => Name === idOrName);
  }

  /** Returns the networks on which a service has a DNS name. */
  memberships({ Spec }: Service): Membership[] {
    return (Spec.TaskTemplate.Networks ?? Spec.Networks ?? []).flatMap(({ Target, Aliases }) => {
      const network = this.network(Target);
      return network && hasNames(network) ? [{ network, names: [Spec.Name, ...(Aliases ?? [])] }] : [];
    });
  }

  /** Returns the networks in which a container resolves names. */
  networksOf({ networks }: Asker): string[] {
    return networks.filter((name) => hasNames(this.network(name) ?? { Name: name }));
  }

  /** Returns true if both containers are on this network. Bridges on two nodes have only their name in common. */
  isShared(network: string, one: Asker, other: Asker): boolean {
    if (!one.networks.includes(network) || !other.networks.includes(network)) return false;
    return one.node === other.node || this.network(network)?.Driver === 'overlay';
  }

  /** Finds the container without a service that has an address on a network of `asker`. */
  containerAt(wanted: string, asker: Asker): Asker | undefined {
    return this.#standalone.find((container) =>
      container.addresses?.some(
        ({ network, address }) => stripPrefixLength(address) === wanted && this.isShared(network, container, asker),
      ),
    );
  }

  /** Returns a container's service. A task's container has the task's ID at the end of its name. */
  serviceOf({ name }: Asker): Service | undefined {
    return this.state.services.get(this.state.tasks.get(name.slice(-25))?.ServiceID ?? '');
  }

  /** Finds the owners of addresses. Subnets may overlap, so the networks in `near` take priority. */
  owners(addresses: readonly string[], near: readonly string[]): Map<string, Owner> {
    const found = new Map<string, Owner>();
    const wanted = new Set(addresses);
    const rank = ({ target, network }: Owner) => Number(!near.includes(network)) * 2 + Number(target.kind === 'gone');
    const offer = (owner: Owner): void => {
      const { address } = owner.target;
      const known = found.get(address);
      if (!known || rank(owner) < rank(known)) found.set(address, owner);
      if (rank(owner) === 0) wanted.delete(address);
    };
    for (const service of this.services) {
      for (const { Addr = '', NetworkID } of service.Endpoint.VirtualIPs ?? []) {
        if (!wanted.has(stripPrefixLength(Addr))) continue;
        const target: Target = { address: stripPrefixLength(Addr), kind: 'vip', owner: service.Spec.Name };
        offer({ target, service, network: this.network(NetworkID)?.Name ?? '' });
      }
    }
    // Search the services on `near` networks first, which usually avoids scanning every task.
    const isNear = (service: Service) => this.memberships(service).some(({ network }) => near.includes(network.Name));
    for (const service of wanted.size === 0 ? [] : new Set([...this.services.filter(isNear), ...this.services])) {
      if (wanted.size === 0) break;
      for (const task of this.state.tasksOfService(service.ID))
        for (const { Network, Addresses } of task.NetworksAttachments ?? [])
          for (const address of (Addresses ?? []).map(stripPrefixLength))
            if (wanted.has(address))
              offer({ target: this.#taskTarget(service, task, address), service, network: Network.Spec.Name });
    }
    return found;
  }

  /** Lists a service's running tasks, with their addresses on a network. */
  runningOn({ service, network }: Owner): { readonly task: Task; readonly address: string }[] {
    return this.state
      .tasksOfService(service.ID)
      .filter(isRunning)
      .flatMap((task) => {
        const address = task.NetworksAttachments?.find(({ Network }) => Network.Spec.Name === network)?.Addresses?.[0];
        return address ? { task, address: stripPrefixLength(address) } : [];
      });
  }

  /** Returns a name such as `web.1`, or `util.swarm-3` for a global task. */
  taskName({ ServiceID = '', Slot, NodeID = '' }: Task): string {
    const node = this.state.nodes.get(NodeID);
    return `${this.state.services.get(ServiceID)?.Spec.Name}.${Slot || (node ? hostname(node) : NodeID)}`;
  }

  /** The managers don't list their `host` network, so its name comes from the tasks. */
  isOnHostNetwork({ ID }: Service): boolean {
    const attachments =
      this.state.tasksOfService(ID).find(({ DesiredState }) => !isTerminal(DesiredState))?.NetworksAttachments ?? [];
    return attachments.some(({ Network }) => Network.Spec.Name === 'host');
  }

  /** Finds the service that a name or alias means for a container, also as `NAME.NETWORK`. */
  serviceNamed(name: string, asker: Asker): Service | undefined {
    const wanted = name.toLowerCase().replace(/\.$/, '');
    const answers = ({ network, names }: Membership) =>
      asker.networks.includes(network.Name) &&
      names.some((own) => [own, `${own}.${network.Name}`].some((form) => form.toLowerCase() === wanted));

    return this.services.find((service) => this.memberships(service).some(answers));
  }

  /** Finds the network whose subnet has an address. `among` limits the search to the networks with these names. */
  networkWith(address: string, among?: readonly string[]): NetworkResource | undefined {
    const isIn = ({ Subnet = '' }) => isInSubnet(address, Subnet);

    return this.state.networks
      .values()
      .find(({ Name, IPAM }) => (among?.includes(Name) ?? true) && IPAM?.Config?.some(isIn));
  }

  /** Describes an address that belongs to no service or container. */
  placeOf(address: string): string {
    if (ipaddr.isValid(address) && ipaddr.parse(address).range() === 'loopback') return t('the container itself');

    const node = this.state.nodes.values().find(({ Status }) => Status.Addr === address);
    if (node) return t('the node {0}', hostname(node));
    const network = this.networkWith(address);
    return network ? t('an address on {0} that belongs to no known container', network.Name) : t('outside the swarm');
  }

  #taskTarget({ Spec }: Service, task: Task, address: string): Target {
    const name = task.Slot ? `${Spec.Name}.${task.Slot}` : Spec.Name;
    const node = this.state.nodes.get(task.NodeID ?? '');
    const place = { address, ...(node && { node: hostname(node) }) };
    return isTerminal(task.Status.State)
      ? { ...place, kind: 'gone', owner: t('{0}, gone', name) }
      : { ...place, kind: 'task', owner: name };
  }
}

const isInSubnet = (address: string, subnet: string): boolean =>
  ipaddr.isValid(address) &&
  ipaddr.isValidCIDR(subnet) &&
  addressRecordType(subnet) === addressRecordType(address) &&
  ipaddr.parse(address).match(ipaddr.parseCIDR(subnet));

/** Returns true if only a neighbour of this container can have the address. */
export const isNeighbourAddress = (wanted: string, { addresses = [] }: Asker): boolean =>
  addresses.some(({ address, gateway }) => isInSubnet(wanted, address) && wanted !== stripPrefixLength(gateway));

function hasNames({ Name, Ingress }: { readonly Name: string; readonly Ingress?: boolean }): boolean {
  return !Ingress && !['bridge', 'host', 'none', 'docker_gwbridge'].includes(Name);
}
