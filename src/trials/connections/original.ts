// Chooses the services of a running swarm that a small copy needs, and verifies the copy's results against that swarm.
import type { Config, Service, ServiceSpec, Task } from '../../api';
import { attachmentsOf, isRunning } from '../../diagnosis/observation';
import { replicasOf } from '../../diagnosis/slots';
import { groupBy } from '../../formats/collections';
import { say } from '../../formats/message';
import { decodeUtf8File } from '../../formats/text';
import { fromBase64 } from '../../simulation/runtime/base64';
import type { ClusterView } from '../../stack/checks';
import type { Declared } from './collect';
import type { TriedConnection } from './connection';
import { SwarmNames } from './names';
import { noTaskOutcome, notChecked } from './outcomes';

/** The most services in a copy. Connections that need further services are reported as "not checked". */
export const maxCopiedServices = 100;

/** The running swarm from which a small copy is made. */
export class OriginalSwarm {
  readonly services: readonly Service[];
  readonly names: SwarmNames;
  readonly #running: ReadonlyMap<string | undefined, readonly Task[]>;
  readonly #byName: ReadonlyMap<string, Service>;
  readonly #configs: ReadonlyMap<string, Config>;
  #renamed: SwarmNames | undefined;
  #definers: ReadonlyMap<string, readonly { readonly owner: Service }[]> | undefined;

  constructor(readonly cluster: ClusterView) {
    this.services = (cluster.services ?? []).filter(({ Spec }) => Spec.TaskTemplate.ContainerSpec);
    this.names = new SwarmNames(this.services);
    this.#running = groupBy((cluster.tasks ?? []).filter(isRunning), ({ ServiceID }) => ServiceID);
    this.#byName = new Map(this.services.map((service) => [service.Spec.Name, service]));
    this.#configs = new Map(cluster.configs?.map((config) => [config.Spec.Name, config]));
  }

  tasksOf(service: Service | undefined): readonly Task[] {
    return this.#running.get(service?.ID ?? '') ?? [];
  }

  config(name: string): Config | undefined {
    return this.#configs.get(name);
  }

  /**
   * Chooses the services whose connections are tried, plus the services that they need. Services with missing tasks or
   * unknown host names come first.
   */
  select(declared: ReadonlyMap<Service, readonly Declared[]>) {
    const isSuspect = ([service, connections]: readonly [Service, readonly Declared[]]) =>
      this.tasksOf(service).length < replicasOf(service) ||
      connections.some(({ kind, host }) => kind === 'reference' && this.names.near(service, host).length === 0);
    const ranked = groupBy(declared, isSuspect);
    const proxies = this.services.filter(isTraefik);
    const routing = proxies.flatMap((proxy) => [...this.#sharersOf(proxy), ...this.#serversOf(proxy)]);
    const clients = new Set<string>();
    const copied = new Set<Service>();
    for (const [service, connections] of [...(ranked.get(true) ?? []), ...(ranked.get(false) ?? [])]) {
      if (copied.size >= maxCopiedServices) break;
      if (connections.length === 0 && !isProxy(service)) continue;
      const hasRoute = connections.some(({ kind }) => kind === 'route');
      const needed = [
        service,
        ...this.#serversOf(service, connections),
        ...(hasRoute ? [...routing, ...this.#sharersOf(service)] : []),
      ];
      const added = new Set(needed.filter((other) => !copied.has(other)));
      if (copied.size + added.size > maxCopiedServices) continue;
      clients.add(service.Spec.Name);
      for (const other of added) copied.add(other);
    }
    return { clients, copied: [...copied] };
  }

  /** Returns the words in a proxy's settings and configs. */
  #wordsOf(service: Service): readonly string[] {
    if (!isProxy(service) && !isTraefik(service)) return [];
    const { Configs, Env, Args } = service.Spec.TaskTemplate.ContainerSpec!;
    const texts = (Configs ?? []).map(({ ConfigName }) =>
      decodeUtf8File(fromBase64(this.config(ConfigName)?.Spec.Data ?? '')),
    );
    return [...texts, ...(Env ?? []), ...(Args ?? [])].join(' ').match(/[\w.-]+/g) ?? [];
  }

  /** Returns the services that a service names, in its connections or in a proxy's settings. */
  #serversOf(service: Service, connections: readonly Declared[] = []): Service[] {
    const hosts = new Set([...connections.map(({ host }) => host), ...this.#wordsOf(service)]);
    return [...hosts].flatMap((host) => [...this.names.meant(service, host), ...this.#formerOwners(service, host)]);
  }

  /**
   * Returns a service together with the services whose labels define the Traefik routers, services and middlewares that
   * it refers to.
   */
  #sharersOf(service: Service): Set<Service> {
    const labelsOf = ({ Spec }: Service) =>
      Object.entries(Spec.Labels ?? {}).flatMap(([label, value]) => {
        const name = /^traefik\.\w+\.(?:routers|services|middlewares)\.([^.]+)/i.exec(label)?.[1];
        return name ? [{ name, uses: /(?:service|middlewares)$/i.test(label) ? value.split(/[\s,@]+/) : [] }] : [];
      });
    this.#definers ??= groupBy(
      this.services.flatMap((owner) =>
        [...new Set(labelsOf(owner).map(({ name }) => name))].map((name) => ({ name, owner })),
      ),
      ({ name }) => name,
    );
    const found = new Set([service]);
    for (const user of found) {
      const names = [...labelsOf(user).flatMap(({ name, uses }) => [name, ...uses]), ...this.#wordsOf(user)];
      // Many services may repeat the same Traefik definition. Three are enough to show that it exists, and whether they
      // agree.
      for (const name of names) for (const { owner } of this.#definers.get(name)?.slice(0, 3) ?? []) found.add(owner);
    }
    return found;
  }

  /** Returns the services that had a name before their last update. */
  #formerOwners(client: Service, host: string): Service[] {
    this.#renamed ??= new SwarmNames(
      this.services.filter(hasOtherAliases).map((service) => ({ ...service, Spec: service.PreviousSpec! })),
    );
    return this.#renamed.near(client, host).flatMap(({ Spec }) => this.#byName.get(Spec.Name) ?? []);
  }

  /**
   * Returns true if a client's node may still hold a service's old aliases, because it has been on the network
   * continuously since before they changed (DISC-54).
   */
  #keepsAliases(client: Service | undefined, service: Service | undefined): boolean {
    if (!service || !hasOtherAliases(service)) return false;
    const { StartedAt = '', CompletedAt } = service.UpdateStatus ?? {};
    const isBefore = (time: string) => (task: Task) => Date.parse(task.CreatedAt) < Date.parse(time);
    const networks = new Set(attachmentsOf(service).map(({ Target }) => Target));
    const nodes = new Set(this.tasksOf(client).map(({ NodeID }) => NodeID));
    const isWitness = ({ NodeID, NetworksAttachments }: Task) =>
      nodes.has(NodeID) && NetworksAttachments?.some(({ Network }) => networks.has(Network.ID));
    return (
      (!CompletedAt || this.tasksOf(service).some(isBefore(CompletedAt))) &&
      [...this.#running.values()].flat().filter(isWitness).some(isBefore(StartedAt))
    );
  }

  /**
   * Withdraws a result from the copy that the real swarm doesn't support: the server runs only in the copy, or an old
   * alias may be gone.
   */
  confirm(connection: TriedConnection): TriedConnection {
    const { service, result, code, leadsTo = [] } = connection;
    const servers = leadsTo.map((name) => this.#byName.get(name));
    if (result === 'works' && servers.length > 0 && servers.every((server) => this.tasksOf(server).length === 0))
      return { ...connection, ...noTaskOutcome(leadsTo[0]!), isPartial: undefined };
    if (code === 'stale-alias' && !servers.some((server) => this.#keepsAliases(this.#byName.get(service), server)))
      return {
        ...connection,
        ...notChecked(say('A node may still have the former aliases of {0}.', leadsTo.join(', '))),
        fix: undefined,
      };
    return connection;
  }
}

const isTraefik = ({ Spec }: Service): boolean =>
  /(?:^|\/)traefik(?:[:@]|$)/.test(Spec.TaskTemplate.ContainerSpec?.Image ?? '');

export const isProxy = ({ Spec }: Service): boolean =>
  /(?:^|\/)(?:nginx|openresty|haproxy|caddy)[^/]*$/.test(Spec.TaskTemplate.ContainerSpec?.Image ?? '') &&
  Boolean(Spec.TaskTemplate.ContainerSpec?.Configs?.length || Spec.TaskTemplate.ContainerSpec?.Mounts?.length);

export function hasOtherAliases({ Spec, PreviousSpec }: Service): boolean {
  const aliasesOf = ({ TaskTemplate }: ServiceSpec) =>
    (TaskTemplate.Networks ?? []).map(({ Target, Aliases }) => `${Target} ${Aliases?.toSorted()}`).sort();
  const targetsOf = ({ TaskTemplate }: ServiceSpec) =>
    String(TaskTemplate.Networks?.map(({ Target }) => Target).sort());
  return (
    PreviousSpec !== undefined &&
    targetsOf(Spec) === targetsOf(PreviousSpec) &&
    String(aliasesOf(Spec)) !== String(aliasesOf(PreviousSpec))
  );
}
