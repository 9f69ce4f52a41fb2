// Finds causes of network problems that a resolver or router can't see, because they lie in the managers' store or on
// other nodes.

import type { Trouble } from '../../../api';
import { cidrsOverlap } from '../../network/ipam';
import type { StoredService, StoredTask } from '../../swarm/objects';
import { pullsAnonymously } from '../../swarm/pull-options';
import { skippedSearch } from '../../unix/programs/dns/dns-client';
import type { NodeEngine } from '../machines/node-engine';
import type { Swarm } from '../managers/swarm';
import type { FoundContainer } from './find-container';

/**
 * The maximum number of reported problems of one kind, since a swarm of a thousand nodes may have the same problem on
 * each.
 */
const maxPerKind = 3;

export function troublesField(all: readonly Trouble[]): { readonly troubles?: readonly Trouble[] } {
  const counts = new Map<string, number>();
  const different = new Map(all.map((trouble) => [JSON.stringify(trouble), trouble]));
  const troubles = [...different.values()].filter(
    ({ kind }) => counts.set(kind, (counts.get(kind) ?? 0) + 1).get(kind)! <= maxPerKind,
  );
  return troubles.length > 0 ? { troubles } : {};
}

/** Finds the services with this name or alias, on the first of the container's networks that has any. */
function servicesNamed({ engine, container }: FoundContainer, asked: string) {
  const services = [...(engine.membership?.swarm.store.all('service') ?? [])];
  const name = asked.toLowerCase().replace(/^tasks\.|\.$/g, '');
  for (const { id, name: network } of container.sandbox?.networks ?? []) {
    const fits = (candidate: string) =>
      [candidate, `${candidate}.${network}`].some((form) => form.toLowerCase() === name);
    const found = services.filter(({ Spec }) =>
      (Spec.TaskTemplate.Networks ?? Spec.Networks)?.some(
        ({ Target, Aliases }) => Target === id && [Spec.Name, ...(Aliases ?? [])].some(fits),
      ),
    );
    if (found.length > 0) return { name, id, network, services: found };
  }
  return undefined;
}

/**
 * Finds the network problems that affect a container's access to a name. With `isRequest`, it omits the problems that
 * the following HTTP request detects by itself.
 */
export function nameTroubles(asker: FoundContainer, name: string, isResolved: boolean, isRequest = false): Trouble[] {
  const { engine, container } = asker;
  const named = servicesNamed(asker, name);
  if (!named) {
    if (isResolved) return [];
    const process = container.serverProcess();
    return [...((process && skippedSearch(process, name)) || []), ...unsyncedNameTroubles(asker, name)];
  }
  const { id, network, services } = named;
  const troubles = services.flatMap((service) => serviceTroubles(engine, service, id, isRequest));
  const isBalanced = !/^tasks\./i.test(name) && services.some(({ Spec }) => Spec.EndpointSpec?.Mode !== 'dnsrr');
  const lacksIpvs = engine.cluster.faults
    .list()
    .some((fault) => fault.kind === 'no ipvs' && fault.node === engine.name);
  if (isResolved && isBalanced && lacksIpvs) troubles.unshift({ kind: 'no-ipvs', node: engine.name });
  const names = services.map(({ Spec }) => Spec.Name).sort();
  if (names.length > 1) troubles.unshift({ kind: 'ambiguous-name', name: named.name, network, services: names });
  return troubles;
}

/** Explains why a container's name resolves on other nodes but not on this node. */
function unsyncedNameTroubles({ engine, container }: FoundContainer, name: string): Trouble[] {
  const { fabric } = engine.cluster;
  return (container.sandbox?.networks ?? []).flatMap(({ id }) =>
    fabric.nodesNaming(id, name).flatMap((node) => fabric.tunnel(id, engine.name, node)?.blocks ?? []),
  );
}

/** Explains why a node refuses a port of the routing mesh. */
export function portTroubles(engine: NodeEngine, port: number): Trouble[] {
  const ingress = engine.daemon.networks.list().findLast((network) => network.ingress);
  const service = [...(engine.membership?.swarm.store.all('service') ?? [])].find(({ Endpoint, Spec }) =>
    (Endpoint?.Ports ?? Spec.EndpointSpec?.Ports)?.some(
      (config) => config.PublishedPort === port && config.PublishMode !== 'host',
    ),
  );
  return service && ingress ? serviceTroubles(engine, service, ingress.id, true) : [];
}

/** Finds a service's tasks that don't start, and the tasks that a node doesn't know or can't reach. */
function serviceTroubles(engine: NodeEngine, service: StoredService, networkID: string, isRequest: boolean): Trouble[] {
  const { fabric, engines } = engine.cluster;
  const { swarm } = engine.membership!;
  const machines = new Map(engines.map((machine) => [machine.membership?.nodeID, machine]));
  const tasks = [...swarm.store.tasksOfService(service.ID).values()];
  const running = tasks.filter(({ Status, DesiredState }) => Status.State === 'running' && DesiredState === 'running');
  const onWay = [...new Set(running.flatMap(({ NodeID }) => machines.get(NodeID)?.name ?? []))].flatMap((node) => {
    const tunnel = fabric.tunnel(networkID, engine.name, node);
    if (!tunnel) return [];
    if (isRequest) return tunnel.blocks.filter(({ kind }) => /^(?:gossip-port-closed|node-unreachable)$/.test(kind));
    const full = () => Number.POSITIVE_INFINITY;
    return tunnel.blocks.concat(
      tunnel.badChecksum ?? [],
      tunnel.drops('back', full) ?? tunnel.drops('there', full) ?? [],
    );
  });
  const served = new Set(running.map(({ Slot, NodeID }) => Slot ?? NodeID));
  const stuck = tasks
    .filter(({ Slot, NodeID }) => !served.has(Slot ?? NodeID))
    .flatMap((task) => startTrouble(swarm, task, machines.get(task.NodeID ?? '')) ?? []);
  return [...onWay, ...stuck, ...fabric.staleRecords(engine.name, networkID, service.ID)];
}

function startTrouble(swarm: Swarm, task: StoredTask, machine: NodeEngine | undefined): Trouble | undefined {
  const service = task.ServiceAnnotations.Name;
  const full = swarm.fullNetworkOf(task);
  if (full) return { kind: 'subnet-full', service, network: full.Spec.Name };
  const { State, Err = '' } = task.Status;
  if (State !== 'rejected' || !machine) return undefined;
  const { name: node, daemon } = machine;
  const { Image = '' } = task.Spec.ContainerSpec ?? {};
  if (pullsAnonymously(task.Spec) && /No such image|no basic auth/.test(Err) && daemon.images.refusedLogins.has(Image))
    return { kind: 'no-registry-auth', service, node, image: Image.replace(/@.*/, '') };
  for (const { Network } of Err.includes('overlaps') ? (task.NetworksAttachments ?? []) : []) {
    const clashes = ({ subnet }: { readonly subnet: string }) =>
      Network.IPAMOptions?.Configs?.some(({ Subnet }) => Subnet && cidrsOverlap(Subnet, subnet));
    const bridge = daemon.networks.list().find(({ scope, subnets }) => scope === 'local' && subnets.some(clashes));
    if (bridge) return { kind: 'subnet-overlap', service, node, network: Network.Spec.Name, bridge: bridge.name };
  }
  return undefined;
}
