// Chooses the services of a running swarm that a small copy needs, and verifies the copy's results against that swarm.

import type { Service, ServiceSpec, Task, TaskSpec } from '../../api';
import { imagesLabel } from '../../api';
import { stateOf } from '../../diagnosis/state';
import { say } from '../../formats/message';
import { compareNatural } from '../../formats/natural';
import type { Observation } from '../../observation/observation';
import { attachmentsOf, byID, isRunning, isUpdating } from '../../observation/observation';
import { hasSpec, replicasOf } from '../../observation/slots';
import { hostnameOf } from '../../observation/swarm-problem';
import { staleAlias } from '../../rules/names/stale-alias';
import type { ClusterView } from '../../stack/checks';
import type { Declared } from './collect';
import type { Outcome, TriedConnection } from './connection';
import { SwarmNames } from './names';
import { noTaskOutcome, notChecked } from './outcomes';
import { Relations } from './relations';
import { hasRouteLabels, isFileProxy } from './roles';

/** The most services in a copy. Connections that need further services are reported as "not checked". */
export const maxCopiedServices = 1_000;

/** The running swarm from which a small copy is made. */
export class OriginalSwarm {
  readonly services: readonly Service[];
  readonly names: SwarmNames;
  readonly #running: ReadonlyMap<string | undefined, readonly Task[]>;
  readonly #tasks: ReadonlyMap<string | undefined, readonly Task[]>;
  readonly #crashing = new Map<string, boolean>();
  readonly #byName: ReadonlyMap<string, Service>;
  readonly relations: Relations;
  #renamed: SwarmNames | undefined;

  /** The copy of a simulated swarm has its secrets and the files of its nodes too. */
  constructor(
    readonly cluster: ClusterView & Partial<Pick<Observation, 'now'>>,
    private readonly isSimulated: boolean,
  ) {
    this.services = (cluster.services ?? []).filter(({ Spec }) => Spec.TaskTemplate.ContainerSpec);
    this.relations = new Relations(this.services, cluster.configs);
    this.names = this.relations.names;
    this.#running = Map.groupBy((cluster.tasks ?? []).filter(isRunning), ({ ServiceID }) => ServiceID);
    this.#tasks = Map.groupBy(cluster.tasks ?? [], ({ ServiceID }) => ServiceID);
    this.#byName = new Map(this.services.map((service) => [service.Spec.Name, service]));
  }

  tasksOf(service: Service | undefined): readonly Task[] {
    return this.#running.get(service?.ID ?? '') ?? [];
  }

  /** Returns the host names of the nodes on which a service runs. */
  nodesOf(name: string): string[] {
    const nodes = this.tasksOf(this.#byName.get(name)).flatMap(({ NodeID }) => byID(this.cluster.nodes, NodeID) ?? []);
    return [...new Set(nodes.map(hostnameOf))].sort(compareNatural);
  }

  /**
   * Chooses the services whose connections are tried, plus the services that they need. Services with missing tasks or
   * unknown host names come first.
   */
  select(declared: ReadonlyMap<Service, readonly Declared[]>, limit: number) {
    const isSuspect = ([service, connections]: readonly [Service, readonly Declared[]]) =>
      this.tasksOf(service).length < replicasOf(service) ||
      connections.some(({ kind, host }) => kind === 'reference' && this.names.near(service, host).length === 0);
    const ranked = Map.groupBy(declared, isSuspect);

    const clients = new Set<string>();
    const copied = new Set<Service>();
    for (const [service, connections] of [...(ranked.get(true) ?? []), ...(ranked.get(false) ?? [])]) {
      if (connections.length === 0 && !this.#mayDeclareMore(service)) continue;
      if (copied.size >= limit && !copied.has(service)) continue;

      const former = connections.flatMap(({ host }) => this.#formerOwners(service, host));
      const added = this.relations.withNeeds([service, ...former], copied);
      if (copied.size + added.size > limit) continue;

      clients.add(service.Spec.Name);
      for (const other of added) copied.add(other);
    }
    return { clients, copied: [...copied] };
  }

  /** Returns true if only a copy can show some of a service's connections: those in its files, or a proxy's routes. */
  #mayDeclareMore(service: Service): boolean {
    const { Configs, Secrets, Mounts, Labels } = service.Spec.TaskTemplate.ContainerSpec ?? {};
    const hasOtherFiles = Secrets?.length || Mounts?.some(({ Type }) => Type === 'bind') || Labels?.[imagesLabel];
    const hasFiles = Boolean(Configs?.length || (this.isSimulated && hasOtherFiles));
    return hasFiles || hasRouteLabels(service) || isFileProxy(service) || this.relations.hasVariableRoute(service);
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

  /** Says why a service answers no requests. A task of a crash loop runs for a moment, and doesn't count. */
  #outageOf(name: string): Outcome | undefined {
    const service = this.#byName.get(name);
    const running = this.tasksOf(service);
    if (!service || running.length === 0) return noTaskOutcome(name);

    const tasks = this.#tasks.get(service.ID) ?? [];
    if (tasks.length === running.length) return undefined;

    if (!this.#crashing.has(name)) {
      const { kind, looping } = stateOf(service, tasks, { ...this.cluster, now: this.#now(tasks) });
      this.#crashing.set(name, kind === 'sick' && looping >= running.length);
    }
    return this.#crashing.get(name) ? { ...noTaskOutcome(name), cause: say('{0} keeps crashing.', name) } : undefined;
  }

  /** Returns the time at which the swarm was read, or else that of the last change of these tasks. */
  #now(tasks: readonly Task[]): number {
    const { now, time = '' } = this.cluster;
    return now ?? (Date.parse(time) || tasks.reduce((last, { UpdatedAt }) => Math.max(last, Date.parse(UpdatedAt)), 0));
  }

  /** Returns the running tasks that have an earlier spec, because their service's update has paused or is stuck. */
  outdatedTasksOf(service: Service): Task[] {
    const isStuck = ({ Status }: Task) => Status.State === 'pending' && Status.Err;
    const hasStalled =
      service.UpdateStatus?.State.endsWith('paused') ||
      (isUpdating(service) && this.#tasks.get(service.ID)?.some(isStuck));
    if (!hasStalled) return [];

    const { TaskTemplate } = service.Spec;
    const isCurrent = (task: Task) => hasSpec(task, TaskTemplate) && targetsOf(task.Spec) === targetsOf(TaskTemplate);
    return this.tasksOf(service).filter((task) => !isCurrent(task));
  }

  /**
   * Withdraws a result from the copy that the real swarm doesn't support: the server or the proxy runs only in the copy,
   * or an old alias may be gone.
   */
  confirm(connection: TriedConnection): TriedConnection {
    const { service, result, code, proxy, leadsTo = [] } = connection;
    const servers = leadsTo.map((name) => this.#byName.get(name));

    if (result === 'works') {
      const ofServers = leadsTo.map((name) => this.#outageOf(name));
      const outage = (ofServers.every(Boolean) && ofServers[0]) || (proxy && this.#outageOf(proxy));
      if (outage) return { ...connection, ...outage };
    }

    if (code === staleAlias.code && !servers.some((server) => this.#keepsAliases(this.#byName.get(service), server)))
      return {
        ...connection,
        ...notChecked(
          say('A node may still resolve the old aliases of {0}.', leadsTo.join(', ')),
          undefined,
          'send-request',
        ),
      };
    return connection;
  }
}

const targetsOf = ({ Networks }: TaskSpec): string => String(Networks?.map(({ Target }) => Target).sort());

export function hasOtherAliases({ Spec, PreviousSpec }: Service): boolean {
  const aliasesOf = ({ TaskTemplate }: ServiceSpec) =>
    (TaskTemplate.Networks ?? []).map(({ Target, Aliases }) => `${Target} ${Aliases?.toSorted()}`).sort();
  return (
    PreviousSpec !== undefined &&
    targetsOf(Spec.TaskTemplate) === targetsOf(PreviousSpec.TaskTemplate) &&
    String(aliasesOf(Spec)) !== String(aliasesOf(PreviousSpec))
  );
}
