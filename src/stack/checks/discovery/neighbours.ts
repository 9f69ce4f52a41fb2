import type { Service } from '../../../api';
import { stackLabel } from '../../convert/namespace';
import type { ClusterView } from '../cluster/cluster-view';
import type { StackView } from '../stack-view';
import { bareName } from './names';
import { isHostname } from './task-names';

/** Somebody else on a network that stacks share. */
export interface Neighbour {
  readonly service: string;
  /** For people: the stack's name, or the file that describes it. */
  readonly from: string;
  /** Names on that network, in lower case. */
  readonly names: readonly string[];
  /** The name that each task has besides, or a template of it. */
  readonly hostname: string | undefined;
  readonly replicas: number | undefined;
}

/** What is on networks that are not a stack's own: services of the cluster, and of other stacks that are checked with it. */
export class Neighbours {
  constructor(
    private readonly stacks: readonly StackView[],
    readonly cluster: ClusterView | undefined,
  ) {}

  /** The other stacks that are checked. Those with the same base file are variants of this stack, and don't run beside it. */
  stacksBeside(view: StackView): StackView[] {
    const baseOf = ({ loaded }: StackView) => loaded.sources[0]?.name;
    return this.stacks.filter((stack) => baseOf(stack) !== baseOf(view));
  }

  /** Whether a name may belong to somebody outside the stack, as far as anybody knows. */
  mayResolve(view: StackView, networks: readonly string[], host: string): boolean {
    // Without a cluster nobody knows who else is there.
    if (!this.cluster?.services) return sharedBy(view, networks).length > 0;
    return this.isKnown(view, networks, host);
  }

  /** Whether somebody outside the stack is known to have the name. */
  isKnown(view: StackView, networks: readonly string[], host: string): boolean {
    const name = host.replace(/\.$/, '');
    return sharedBy(view, networks).some((network) => {
      const short = name.endsWith(`.${network}`) ? name.slice(0, -network.length - 1) : name;
      return this.on(network, view).some((one) => isCalled(one, bareName(name)) || isCalled(one, bareName(short)));
    });
  }

  /** Who is on a network besides a stack's own services. */
  on(network: string, besides: StackView): Neighbour[] {
    const others = this.stacksBeside(besides).flatMap((stack) => ofStack(stack, network));
    const own = ownServices(besides, this.cluster);
    const running = (this.cluster?.services ?? []).filter((service) => !own.has(service));
    return [...others, ...running.flatMap((service) => ofCluster(service, network, this.cluster!))];
  }
}

function isCalled({ service, names, hostname, replicas }: Neighbour, name: string): boolean {
  return names.includes(name) || (hostname !== undefined && isHostname(hostname, { name: service, replicas }, name));
}

/** The networks of a service on which other stacks may be. */
function sharedBy(view: StackView, networks: readonly string[]): string[] {
  const names = networks.filter((key) => view.config.networks[key]?.external).map((key) => view.networkName(key)!);
  return names.filter((name) => !['host', 'bridge', 'none'].includes(name));
}

function ofStack(stack: StackView, network: string): Neighbour[] {
  const from = stack.name ?? stack.loaded.sources[0]?.name ?? '';
  return stack.services.flatMap(([name, service]) => {
    const key = stack.networksOf(service).find((one) => stack.networkName(one) === network);
    if (key === undefined) return [];
    const aliases = service.networks?.[key]?.aliases ?? [];
    const full = stack.fullName(name);
    const names = [name, ...(full === undefined ? [] : [full]), ...aliases].map((one) => one.toLowerCase());
    return [{ service: full ?? name, from, names, hostname: service.hostname, replicas: stack.replicasOf(service) }];
  });
}

function ofCluster(service: Service, network: string, cluster: ClusterView): Neighbour[] {
  const attachments = service.Spec.TaskTemplate.Networks ?? service.Spec.Networks ?? [];
  const id = cluster.networks?.find((one) => one.Name === network)?.Id;
  const own = attachments.find(({ Target }) => Target === network || (id !== undefined && Target === id));
  if (!own) return [];
  const from = service.Spec.Labels?.[stackLabel] ?? service.Spec.Name;
  const names = [service.Spec.Name, ...(own.Aliases ?? [])].map((one) => one.toLowerCase());
  const hostname = service.Spec.TaskTemplate.ContainerSpec?.Hostname;
  return [{ service: service.Spec.Name, from, names, hostname, replicas: service.Spec.Mode?.Replicated?.Replicas }];
}

/** The running services that are the stack's own, from an earlier deployment. */
export function ownServices(stack: StackView, cluster: ClusterView | undefined): ReadonlySet<Service> {
  const byStack = new Map<string, Service[]>();
  for (const service of cluster?.services ?? []) {
    const label = service.Spec.Labels?.[stackLabel];
    if (label !== undefined) byStack.set(label, [...(byStack.get(label) ?? []), service]);
  }
  if (stack.name !== undefined) return new Set(byStack.get(stack.name));
  // Without the stack's name, one whose services are all in the file is taken for it.
  const isOwn = (label: string, { Spec }: Service) => Spec.Name.slice(label.length + 1) in stack.config.services;
  const own = [...byStack].filter(([label, services]) => services.every((service) => isOwn(label, service)));
  return new Set(own.flatMap(([, services]) => services));
}
