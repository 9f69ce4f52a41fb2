import type { NetworkResource, Service, Task } from '../../../api';
import { capitalized } from '../../../formats/words';
import { isEncrypted } from '../../../observation/observation';
import { shortList } from '../../../observation/swarm-problem';
import type { ClusterModel } from '../cluster-model';
import { t } from '../l10n';
import { escapeMarkdown, factsMarkdown } from '../markdown';
import { termHovers } from '../terms';
import { taskContainers } from './container-rows';
import type { Row, RowSource } from './rows';
import { byName, colors, joinDescription } from './rows';
import { serviceRow, serviceTooltip, usesRoutingMesh } from './service-rows';
import { isEndedOrStopping } from './task-group';
import { nodeName, sortTasks, taskRow, taskTooltip } from './task-rows';

/** Matches the network's ID at the start of a member's row ID. */
const networkInRowID = /^network:([^/]+)\//;

/** The tree of networks, with attached services and their VIPs, and containers and their addresses. */
export class NetworkRows implements RowSource {
  readonly #model: ClusterModel;

  constructor(model: ClusterModel) {
    this.#model = model;
  }

  roots(): Row[] {
    const networks = this.#model.objects.networks.values().sort((a, b) => byName(a.Name, b.Name) || byName(a.Id, b.Id));
    const rows = networks.filter((network) => network.Scope !== 'local').map((network) => this.#network(network));
    const local = networks.filter((network) => network.Scope === 'local').length;
    return local > 0 ? [...rows, this.#localGroup(local)] : rows;
  }

  row(id: string): Row | undefined {
    const network = this.#model.objects.networks.get(id);
    return network && this.#network(network);
  }

  children(row: Row): Row[] {
    if (row.kind === 'group') {
      return this.#model.objects.networks
        .values()
        .filter((network) => network.Scope === 'local')
        .sort((a, b) => byName(a.Name, b.Name))
        .map((network) => this.#network(network));
    }
    if (row.kind === 'service') return this.#tasks(row);
    if (row.kind === 'task') return taskContainers(this.#model, row);
    const network = this.#model.objects.networks.get(row.object?.id ?? '');
    return network ? [...this.#services(row, network), ...this.#containers(row, network)] : [];
  }

  tooltip(row: Row): string {
    if (row.kind === 'task') return `${taskTooltip(this.#model, row)}\n\n${this.#memberText(row)}`;
    if (row.kind === 'service')
      return `${serviceTooltip(this.#model, row.object?.id ?? '')}\n\n${this.#memberText(row)}`;
    if (row.kind === 'container' && !row.id.includes('/task:')) return this.#memberText(row);

    const network = this.#model.objects.networks.get(row.object?.id ?? '');
    if (row.kind !== 'network' || !network) return '';

    const facts = [
      [t('Network'), network.Id],
      [t('Driver'), network.Driver],
      [t('Scope'), network.Scope],
      [t('Subnet'), subnetOf(network)],
      [t('Gateway'), (network.IPAM.Config ?? []).map((config) => config.Gateway).join(', ')],
      [t('VXLAN id'), network.Options?.['com.docker.network.driver.overlay.vxlanid_list']],
      [t('Encrypted'), isEncrypted(network) ? t('yes') : undefined],
      [t('Attachable'), network.Attachable ? t('yes') : undefined],
      [t('Internal'), network.Internal ? t('yes') : undefined],
      [t('Ingress'), network.Ingress ? t('yes') : undefined],
    ] as const;
    return factsMarkdown(
      network.Name,
      facts,
      network.Ingress ? `${termHovers.ingress()} ${termHovers.routingMesh()}` : '',
    );
  }

  /** Returns the network that a member's row is listed under. */
  #networkAbove({ id }: Row): NetworkResource | undefined {
    return this.#model.objects.networks.get(networkInRowID.exec(id)?.[1] ?? '');
  }

  /** Lists a member's addresses and DNS names on the network above it, as Markdown. */
  #memberText(row: Row): string {
    const network = this.#networkAbove(row);
    const facts = network && this.#addressesAndNames(row, network);
    return facts ? escapeMarkdown(t('Addresses and names on this network: {0}', facts)) : '';
  }

  #addressesAndNames({ object, description }: Row, network: NetworkResource): string {
    const { services, tasks } = this.#model.objects;
    const id = object?.id ?? '';

    const service = services.get(id);
    if (service) {
      const running = this.#attachedTasks(service, network.Id).filter(({ Status }) => Status.State === 'running');
      const addresses = running.flatMap((task) => addressOf(task, network.Id) ?? []).sort(byName);
      const isRoundRobin = service.Spec.EndpointSpec?.Mode === 'dnsrr';
      return joinDescription(
        description,
        isRoundRobin && shortList(addresses),
        dnsNamesText(network, namesOf(service, network)),
      );
    }

    const task = tasks.get(id);
    if (task) {
      const names = [`${object?.name}.${task.ID}`, object?.containerID?.slice(0, 12) ?? ''];
      return joinDescription(
        addressOf(task, network.Id),
        task.Status.State === 'running' && dnsNamesText(network, names),
      );
    }

    const endpoint = this.#endpoints(network).find((candidate) => candidate.id === id);
    return joinDescription(endpoint?.address, dnsNamesText(network, endpoint?.names ?? []));
  }

  #network(network: NetworkResource): Row {
    const local = network.Scope === 'local';
    const services = this.#attached(network);
    const containers = this.#endpoints(network).length;
    return {
      id: `network:${network.Id}`,
      kind: 'network',
      object: { type: 'network', id: network.Id, name: network.Name },
      label: network.Name,
      description: joinDescription(subnetOf(network) || network.Driver, traitOf(network)),
      icon: {
        name: network.Ingress ? 'globe' : isEncrypted(network) ? 'lock' : local ? 'plug' : 'type-hierarchy',
        color: local ? colors.off : services.length > 0 ? colors.good : colors.off,
      },
      context: ` network ${local ? 'local' : 'swarm'} ${network.Ingress ? 'ingress ' : ''}`,
      folding: services.length + containers > 0 ? 'folded' : 'none',
    };
  }

  #localGroup(count: number): Row {
    return {
      id: 'local-networks',
      kind: 'group',
      label: t('Only on {0}', this.#model.nodeName),
      description: count === 1 ? t('1 network') : t('{0} networks', count),
      icon: { name: 'server', color: colors.off },
      context: ' group ',
      folding: 'folded',
    };
  }

  /** Returns the services that have an address on the network, as a VIP or through tasks. */
  #attached(network: NetworkResource): Service[] {
    return this.#model.objects.services
      .values()
      .filter(
        (service) =>
          service.Endpoint.VirtualIPs?.some((vip) => vip.NetworkID === network.Id) ||
          service.Spec.TaskTemplate.Networks?.some((target) => target.Target === network.Id) ||
          (network.Ingress && usesRoutingMesh(service)),
      )
      .sort((a, b) => byName(a.Spec.Name, b.Spec.Name));
  }

  #services(parent: Row, network: NetworkResource): Row[] {
    return this.#attached(network).map((service) => {
      const vip = service.Endpoint.VirtualIPs?.find((candidate) => candidate.NetworkID === network.Id)?.Addr;
      const row = serviceRow(this.#model, service);
      const there = this.#attachedTasks(service, network.Id);
      return {
        ...row,
        id: `${parent.id}/${row.id}`,
        dnsQuestion: undefined,
        description: vip ? t('VIP {0}', withoutPrefixLength(vip)) : withoutVipText(service),
        folding: there.length > 0 ? 'folded' : 'none',
      };
    });
  }

  #attachedTasks(service: Service, network: string): Task[] {
    const tasks = this.#model.objects.tasksOfService(service.ID);
    return tasks.filter((task) => !isEndedOrStopping(task) && addressOf(task, network) !== undefined);
  }

  #tasks(row: Row): Row[] {
    const network = this.#networkAbove(row);
    const service = this.#model.objects.services.get(row.object?.id ?? '');
    if (!network || !service) return [];

    return sortTasks(this.#model, this.#attachedTasks(service, network.Id)).map((task) => {
      const made = taskRow(this.#model, task, { under: row.id, parent: 'service' });
      const { State } = task.Status;
      const description = joinDescription(
        addressOf(task, network.Id),
        State !== 'running' && capitalized(State),
        task.Slot ? nodeName(this.#model, task.NodeID) : undefined,
      );
      return { ...made, description };
    });
  }

  #endpoints(network: NetworkResource): { id: string; name: string; address: string; names: readonly string[] }[] {
    return this.#model.objects.containers
      .values()
      .flatMap((container) => {
        const settings = Object.entries(container.NetworkSettings.Networks).find(([name, { NetworkID }]) =>
          NetworkID ? NetworkID === network.Id : name === network.Name,
        )?.[1];
        const name = (container.Names[0] ?? container.Id.slice(0, 12)).replace(/^\//, '');
        return settings
          ? [
              {
                id: container.Id,
                name,
                address: settings.IPAddress ?? '',
                names: settings.DNSNames ?? [name, ...(settings.Aliases ?? [])],
              },
            ]
          : [];
      })
      .sort((a, b) => byName(a.name, b.name));
  }

  /** Returns the rows of the connected node's standalone containers on a network. */
  #containers(parent: Row, network: NetworkResource): Row[] {
    return this.#endpoints(network).map(({ id, name, address }) => ({
      id: `${parent.id}/container:${id}`,
      kind: 'container',
      object: { type: 'container', id, name, containerID: id, node: this.#model.nodeName },
      label: name,
      description: joinDescription(address, this.#model.nodeName),
      icon: { name: 'package', color: colors.good },
      context: ' container running ',
      folding: 'none',
    }));
  }
}

/** Returns a service's DNS names on a network, including aliases. */
export function namesOf({ Spec }: Service, { Id }: NetworkResource): string[] {
  const aliases = (Spec.TaskTemplate.Networks ?? Spec.Networks)?.find(({ Target }) => Target === Id)?.Aliases ?? [];
  return [...aliases, Spec.Name, `tasks.${Spec.Name}`];
}

/** Joins DNS names. Returns undefined for ingress and the built-in networks, which have no DNS. */
export function dnsNamesText(network: NetworkResource | undefined, names: readonly string[]): string | undefined {
  if (!network || network.Ingress || ['bridge', 'host', 'none'].includes(network.Name)) return undefined;
  return [...new Set(names)].filter(Boolean).join(', ');
}

export function addressOf(task: Task, network: string): string | undefined {
  const address = task.NetworksAttachments?.find((attachment) => attachment.Network.ID === network)?.Addresses?.[0];
  return address && withoutPrefixLength(address);
}

const withoutPrefixLength = (address: string): string => address.split('/')[0] ?? address;

export const withoutVipText = ({ Spec }: Service): string =>
  Spec.EndpointSpec?.Mode === 'dnsrr' ? t('DNS round robin') : t('no address yet');

/** Returns the one trait that sets a network apart most. The hover lists all of them. */
function traitOf(network: NetworkResource): string | undefined {
  if (network.Ingress) return t('routing mesh');
  if (isEncrypted(network)) return t('encrypted');
  return network.Internal ? t('internal') : undefined;
}

export function subnetOf(network: NetworkResource): string {
  return (network.IPAM.Config ?? []).flatMap((config) => config.Subnet ?? []).join(', ');
}
