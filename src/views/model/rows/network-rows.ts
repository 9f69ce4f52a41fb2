import type { NetworkResource, Service, Task } from '../../../api';
import { shortList } from '../../../diagnosis/finding';
import { capitalized } from '../../../formats/words';
import type { ClusterModel } from '../cluster-model';
import { t } from '../l10n';
import { escapeMarkdown, factsMarkdown } from '../markdown';
import { taskContainers } from './container-rows';
import type { Row, RowSource } from './rows';
import { byName, colors, joinDescription } from './rows';
import { serviceRow, serviceTooltip } from './service-rows';
import { isEndedOrStopping } from './task-group';
import { nodeName, sortTasks, taskRow, taskTooltip } from './task-rows';

/** The tree of networks, with attached services and their VIPs, and containers and their addresses. */
export class NetworkRows implements RowSource {
  readonly #model: ClusterModel;

  constructor(model: ClusterModel) {
    this.#model = model;
  }

  roots(): Row[] {
    const networks = this.#model.objects.networks.values().sort((a, b) => byName(a.Name, b.Name) || byName(a.Id, b.Id));
    const rows = networks.filter((network) => network.Scope === 'swarm').map((network) => this.#network(network));
    const local = networks.filter((network) => network.Scope !== 'swarm').length;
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
        .filter((network) => network.Scope !== 'swarm')
        .sort((a, b) => byName(a.Name, b.Name))
        .map((network) => this.#network(network));
    }
    if (row.kind === 'service') return this.#tasks(row);
    if (row.kind === 'task') return taskContainers(this.#model, row);
    const network = this.#model.objects.networks.get(row.object?.id ?? '');
    return network ? [...this.#services(row, network), ...this.#containers(row, network)] : [];
  }

  tooltip(row: Row): string {
    // Repeat the addresses and names in the tooltip, since a narrow view truncates them.
    const member = escapeMarkdown(t('Addresses and names on this network: {0}', row.description));
    if (row.kind === 'task') return `${taskTooltip(this.#model, row.object?.id ?? '')}\n\n${member}`;
    if (row.kind === 'service') return `${serviceTooltip(this.#model, row.object?.id ?? '')}\n\n${member}`;
    if (row.kind === 'container' && !row.id.includes('/task:')) return member;
    const network = this.#model.objects.networks.get(row.object?.id ?? '');
    if (row.kind !== 'network' || !network) return '';
    return factsMarkdown(network.Name, [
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
    ]);
  }

  #network(network: NetworkResource): Row {
    const local = network.Scope !== 'swarm';
    const services = this.#attached(network);
    const containers = this.#endpoints(network).length;
    return {
      id: `network:${network.Id}`,
      kind: 'network',
      object: { type: 'network', id: network.Id, name: network.Name },
      label: network.Name,
      description: joinDescription(
        network.Driver,
        subnetOf(network),
        isEncrypted(network) && t('encrypted'),
        network.Ingress && t('routing mesh'),
        network.Internal && t('internal'),
        network.Attachable && t('attachable'),
      ),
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
          (network.Ingress && service.Spec.EndpointSpec?.Ports?.some((port) => port.PublishMode !== 'host')),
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
        description: joinDescription(
          vip ? t('VIP {0}', vip) : this.#withoutVip(service, there, network),
          dnsNamesText(network, namesOf(service, network)),
        ),
        folding: there.length > 0 ? 'folded' : 'none',
      };
    });
  }

  #withoutVip({ Spec }: Service, tasks: readonly Task[], { Id }: NetworkResource): string {
    if (Spec.EndpointSpec?.Mode !== 'dnsrr') return t('no address yet');
    const running = tasks.filter(({ Status }) => Status.State === 'running');
    return joinDescription(
      t('DNS round robin'),
      shortList(running.map((task) => addressOf(task, Id)!.split('/')[0]!).sort(byName), 3),
    );
  }

  #attachedTasks(service: Service, network: string): Task[] {
    const tasks = this.#model.objects.tasksOfService(service.ID);
    return tasks.filter((task) => !isEndedOrStopping(task) && addressOf(task, network) !== undefined);
  }

  #tasks(row: Row): Row[] {
    const network = /^network:([^/]+)\//.exec(row.id)?.[1] ?? '';
    const service = this.#model.objects.services.get(row.object?.id ?? '');
    if (!service) return [];
    return sortTasks(this.#model, this.#attachedTasks(service, network)).map((task) => {
      const made = taskRow(this.#model, task, { under: row.id, detail: '' });
      const { State, ContainerStatus } = task.Status;
      const names = [`${made.object?.name}.${task.ID}`, ContainerStatus?.ContainerID?.slice(0, 12) ?? ''];
      const answers =
        State === 'running' ? dnsNamesText(this.#model.objects.networks.get(network), names) : capitalized(State);
      return {
        ...made,
        description: joinDescription(addressOf(task, network), nodeName(this.#model, task.NodeID), answers),
      };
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
    return this.#endpoints(network).map(({ id, name, address, names }) => ({
      id: `${parent.id}/container:${id}`,
      kind: 'container',
      object: { type: 'container', id, name, containerID: id, node: this.#model.nodeName },
      label: name,
      description: joinDescription(address, t('on {0}', this.#model.nodeName), dnsNamesText(network, names)),
      icon: { name: 'package', color: colors.good },
      context: ' container running ',
      folding: 'none',
    }));
  }
}

/** Returns a service's DNS names on a network, including aliases. */
function namesOf({ Spec }: Service, { Id }: NetworkResource): string[] {
  const aliases = (Spec.TaskTemplate.Networks ?? Spec.Networks)?.find(({ Target }) => Target === Id)?.Aliases ?? [];
  return [...aliases, Spec.Name, `tasks.${Spec.Name}`];
}

/** Joins DNS names. Returns undefined for ingress and the built-in networks, which have no DNS. */
function dnsNamesText(network: NetworkResource | undefined, names: readonly string[]): string | undefined {
  if (!network || network.Ingress || ['bridge', 'host', 'none'].includes(network.Name)) return undefined;
  return [...new Set(names)].filter(Boolean).join(', ');
}

function addressOf(task: Task, network: string): string | undefined {
  return task.NetworksAttachments?.find((attachment) => attachment.Network.ID === network)?.Addresses?.[0];
}

export function isEncrypted(network: NetworkResource): boolean {
  return network.Options?.encrypted !== undefined;
}

export function subnetOf(network: NetworkResource): string {
  return (network.IPAM.Config ?? []).flatMap((config) => config.Subnet ?? []).join(', ');
}
