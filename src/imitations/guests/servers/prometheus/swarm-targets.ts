import { stripPrefixLength } from '../../../../simulation/network/address';
import type { StoredNode, StoredService, StoredTask } from '../../../../simulation/swarm/objects';
import type { Store } from '../../../../simulation/swarm/store';
import type { Labels } from './promql';

export type SwarmRole = 'nodes' | 'services' | 'tasks';

type Values = Readonly<Record<string, string | number | undefined>>;

/**
 * Turns values into `__meta_dockerswarm_` labels with the prefix `start`. Replaces invalid characters in names, and
 * skips undefined values.
 */
const named = (start: string, values: Values = {}): Labels =>
  Object.fromEntries(
    Object.entries(values).flatMap(([name, value]) =>
      value === undefined ? [] : [[`__meta_dockerswarm_${start}${name.replace(/\W/g, '_')}`, String(value)]],
    ),
  );

const ofNode = ({ ID, Spec, Description, Status }: StoredNode): Labels => ({
  ...named('node_', {
    id: ID,
    role: Spec.Role,
    address: Status.Addr,
    availability: Spec.Availability,
    hostname: Description.Hostname,
    engine_version: Description.Engine?.EngineVersion,
    platform_architecture: Description.Platform?.Architecture,
    platform_os: Description.Platform?.OS,
    status: Status.State,
  }),
  ...named('node_label_', Spec.Labels),
});

const ofService = ({ ID, Spec }: StoredService): Labels => ({
  ...named('service_', { id: ID, name: Spec.Name, mode: Spec.Mode?.Global ? 'global' : 'replicated' }),
  ...named('service_label_', Spec.Labels),
});

const ofTask = ({ ID, DesiredState, Status, Slot = 0, Spec }: StoredTask): Labels => ({
  ...named('task_', {
    id: ID,
    desired_state: DesiredState,
    state: Status.State,
    slot: Slot,
    container_id: Status.ContainerStatus?.ContainerID,
  }),
  ...named('container_label_', Spec.ContainerSpec?.Labels),
});

/**
 * Returns the targets that Prometheus discovers in a swarm, each as its address and the labels that `relabel_configs`
 * can use.
 */
export function swarmTargets(store: Store, role: SwarmRole, port: number): readonly Labels[] {
  const at = (address: string | undefined, published = port): Labels => ({
    __address__: `${stripPrefixLength(address ?? '')}:${published}`,
  });
  const ofNetwork = (id: string): Labels => {
    const { Spec } = store.get('network', id) ?? {};
    return { ...named('network_', { id, name: Spec?.Name }), ...named('network_label_', Spec?.Labels) };
  };
  /**
   * Returns one target per published TCP port at a network address, or one with the default port if none is published.
   */
  const ofPorts = (service: StoredService | undefined, network = '', address = '', start = ''): Labels[] => {
    const ports = (service?.Endpoint?.Ports ?? []).filter(({ Protocol = 'tcp' }) => Protocol === 'tcp');
    const found = ports.map(({ PublishedPort, PublishMode }) => ({
      ...named(start, { port_publish_mode: PublishMode }),
      ...at(address, PublishedPort),
    }));
    return (found.length > 0 ? found : [at(address)]).map((one) => ({ ...ofNetwork(network), ...one }));
  };
  if (role === 'nodes') return [...store.all('node')].map((node) => ({ ...ofNode(node), ...at(node.Status.Addr) }));
  if (role === 'services')
    return [...store.all('service')].flatMap((service) =>
      (service.Endpoint?.VirtualIPs ?? []).flatMap(({ NetworkID, Addr }) =>
        ofPorts(service, NetworkID, Addr, 'service_endpoint_').map((one) => ({ ...ofService(service), ...one })),
      ),
    );
  return [...store.all('task')].flatMap((task) => {
    const service = store.get('service', task.ServiceID ?? '');
    const node = store.get('node', task.NodeID ?? '');
    const common = { ...ofTask(task), ...(service && ofService(service)), ...(node && ofNode(node)) };
    const onNode = (task.Status.PortStatus?.Ports ?? []).map(({ PublishedPort, PublishMode }) => ({
      ...named('task_', { port_publish_mode: PublishMode }),
      ...at(node?.Status.Addr, PublishedPort),
    }));
    const inNetworks = (task.NetworksAttachments ?? []).flatMap(({ Network, Addresses = [] }) =>
      Addresses.flatMap((address) => ofPorts(service, Network.ID, address, 'task_')),
    );
    return [...onNode, ...inNetworks].map((one) => ({ ...common, ...one }));
  });
}
