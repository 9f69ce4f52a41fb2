// Tries a running swarm's connections on a small copy, which holds only the services that they need.
import type { Config, ProfileName, Secret, Service, ServiceSpec, Task } from '../../api';
import { attachmentsOf, isJob, isRunning } from '../../diagnosis/observation';
import { logOf } from '../../diagnosis/requests';
import { replicasOf } from '../../diagnosis/slots';
import type { HostTimers } from '../../engine/lifecycle/pacer';
import { groupBy } from '../../formats/collections';
import { say } from '../../formats/message';
import { utf8Of } from '../../formats/text';
import { fromBase64 } from '../../sim/base64';
import type { ClusterView } from '../checks';
import { copyCluster } from '../trial/copy-cluster';
import { TrialCluster } from '../trial/trial-cluster';
import type { Declared } from './collect';
import { connectionsOf } from './collect';
import type { TriedConnection } from './connection';
import { keyOf, notChecked } from './connection';
import { SwarmNames } from './names';
import { ConnectionTrial } from './try';
import { inStack, isTraefik, tryAll, whenListening, withOutcome } from './try-all';

export interface CopyTrialOptions {
  /** The swarm's nodes, services, tasks and networks. Without the configs' contents, the proxies aren't checked. */
  readonly cluster: ClusterView;
  readonly stack?: string | undefined;
  readonly host: HostTimers;
  readonly profile?: ProfileName | undefined;
  /** A simulated swarm's state from `client.lab.state()`, which makes the copy exact. */
  readonly state?: readonly string[] | undefined;
  readonly signal?: AbortSignal | undefined;
}

/** The size of the copy. Connections that need further services are "not checked". */
export const maxCopiedServices = 100;

/** Returns the results of a swarm's or a stack's connections. It makes no copy if there is nothing to try. */
export async function tryOnCopy(options: CopyTrialOptions): Promise<TriedConnection[]> {
  const { cluster, stack, host, profile, state, signal } = options;
  const swarm = new Original(cluster);
  const scope = inStack(stack);
  const declared = new Map(swarm.services.filter(scope).map((own) => [own, connectionsOf(own, swarm.names)]));
  const { clients, copied } = swarm.select(declared);
  const tooMany = notChecked(say('The copy holds at most {0} services. Name one stack.', maxCopiedServices));
  let tried: TriedConnection[] = [];
  if (clients.size > 0) {
    const trial = await TrialCluster.open({ host, profile, state, nodes: machinesFor(copied) });
    try {
      if (!state) await copyServices(trial, swarm, copied);
      const failing = copied.filter((service) => isFailing(trial, service));
      const upstreams = await Promise.all(failing.filter(isProxy).map((proxy) => lostUpstreamOf(trial, proxy)));
      // A plain server replaces each program that doesn't stay up, so that a crashing client can be asked too.
      for (const { Spec } of failing) trial.changePrecedents(Spec.Name, () => [{ Kind: 'runs', When: {} }]);
      if (failing.length > 0) await trial.pass(startTime);
      signal?.throwIfAborted();
      const copy = await whenListening(trial);
      const lost = upstreams.flat().map((upstream) => withOutcome(upstream, new ConnectionTrial(copy).try(upstream)));
      tried = [...(await tryAll(copy, () => true)), ...lost];
    } finally {
      await trial.close();
    }
  }
  const found = new Map(tried.filter(({ service }) => clients.has(service)).map((own) => [keyOf(own), own]));
  for (const [{ Spec }, connections] of declared) {
    const missed = clients.has(Spec.Name) ? notChecked(say("{0} couldn't be copied.", Spec.Name)) : tooMany;
    for (const connection of connections)
      if (!found.has(keyOf(connection))) found.set(keyOf(connection), withOutcome(connection, missed));
  }
  return [...found.values()].map((connection) => swarm.confirm(connection));
}

/** The swarm that is copied. */
class Original {
  readonly services: readonly Service[];
  readonly names: SwarmNames;
  readonly #running: ReadonlyMap<string | undefined, readonly Task[]>;
  readonly #byName: ReadonlyMap<string, Service>;
  readonly #configs: ReadonlyMap<string, Config>;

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

  /** Chooses the services whose connections are tried, and all that those need. Sick services and suspects go first. */
  select(declared: ReadonlyMap<Service, readonly Declared[]>) {
    const isSuspect = ([service, connections]: readonly [Service, readonly Declared[]]) =>
      this.tasksOf(service).length < replicasOf(service) ||
      connections.some(({ kind, host }) => kind === 'reference' && this.names.near(service, host).length === 0);
    const ranked = groupBy(declared, isSuspect);
    const proxies = this.services.filter(isTraefik);
    const definers = this.services.filter(({ Spec }) =>
      Object.keys(Spec.Labels ?? {}).some((label) => /^traefik\.\w+\.middlewares\./i.test(label)),
    );
    const routing = [...proxies, ...proxies.flatMap((proxy) => this.#serversOf(proxy)), ...definers];
    const clients = new Set<string>();
    const copied = new Set<Service>();
    for (const [service, connections] of [...(ranked.get(true) ?? []), ...(ranked.get(false) ?? [])]) {
      if (copied.size >= maxCopiedServices) break;
      if (connections.length === 0 && !isProxy(service)) continue;
      const hasRoute = connections.some(({ kind }) => kind === 'route');
      const needed = [service, ...this.#serversOf(service, connections), ...(hasRoute ? routing : [])];
      const added = new Set(needed.filter((other) => !copied.has(other)));
      if (copied.size + added.size > maxCopiedServices) continue;
      clients.add(service.Spec.Name);
      for (const other of added) copied.add(other);
    }
    return { clients, copied: [...copied] };
  }

  /** Returns the services that a service names, in its settings or in a proxy's configs. */
  #serversOf(service: Service, connections: readonly Declared[] = connectionsOf(service, this.names)): Service[] {
    const { Configs, Env, Args } = service.Spec.TaskTemplate.ContainerSpec!;
    const texts = (Configs ?? []).map(({ ConfigName }) => utf8Of(fromBase64(this.config(ConfigName)?.Spec.Data ?? '')));
    const isRead = isProxy(service) || isTraefik(service);
    const words = isRead ? ([...texts, ...(Env ?? []), ...(Args ?? [])].join(' ').match(/[\w.-]+/g) ?? []) : [];
    const hosts = new Set([...connections.map(({ host }) => host), ...words]);
    return [...hosts].flatMap((host) => [...this.names.meant(service, host), ...this.#formerOwners(service, host)]);
  }

  #renamed: SwarmNames | undefined;

  /** Returns the services that had a name before their last update. */
  #formerOwners(client: Service, host: string): Service[] {
    this.#renamed ??= new SwarmNames(
      this.services.filter(hasOtherAliases).map((service) => ({ ...service, Spec: service.PreviousSpec! })),
    );
    return this.#renamed.near(client, host).flatMap(({ Spec }) => this.#byName.get(Spec.Name) ?? []);
  }

  /**
   * Returns true if a node may still know a service's former aliases: another service's task there has been on one of
   * its networks since before the update.
   */
  keepsAliases(service: Service): boolean {
    const updated = Date.parse(service.UpdateStatus?.StartedAt ?? '');
    const networks = new Set(attachmentsOf(service).map(({ Target }) => Target));
    const isWitness = ({ CreatedAt, NetworksAttachments, ServiceID }: Task) =>
      ServiceID !== service.ID &&
      Date.parse(CreatedAt) < updated &&
      NetworksAttachments?.some(({ Network }) => networks.has(Network.ID));
    return hasOtherAliases(service) && [...this.#running.values()].flat().some(isWitness);
  }

  /** Withdraws a success that the copy owes to a service that runs only there. */
  confirm(connection: TriedConnection): TriedConnection {
    const { result, leadsTo = [] } = connection;
    const isDown = leadsTo.length > 0 && leadsTo.every((name) => this.tasksOf(this.#byName.get(name)).length === 0);
    if (result !== 'works' || !isDown) return connection;
    const outcome = notChecked(say('{0} has no running task.', leadsTo[0]!));
    return { ...connection, ...outcome, code: 'no-task', isPartial: undefined };
  }
}

const isProxy = ({ Spec }: Service): boolean =>
  /(?:^|\/)(?:nginx|openresty|haproxy|caddy)[^/]*$/.test(Spec.TaskTemplate.ContainerSpec?.Image ?? '') &&
  Boolean(Spec.TaskTemplate.ContainerSpec?.Configs?.length || Spec.TaskTemplate.ContainerSpec?.Mounts?.length);

function hasOtherAliases({ Spec, PreviousSpec }: Service): boolean {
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

/** A manager and a worker are enough, because only a node's role changes what a proxy can see. */
function machinesFor(services: readonly Service[]) {
  const mounts = services.flatMap(({ Spec }) => Spec.TaskTemplate.ContainerSpec!.Mounts ?? []);
  const folders = [...new Set(mounts.flatMap(({ Type, Source }) => (Type === 'bind' && Source) || []))];
  return [{ folders }, { folders }];
}

/** Keeps the parts of a spec that decide its connections, with one task on a node of the original's role. */
function reduced(swarm: Original, service: Service, Networks = attachmentsOf(service)): ServiceSpec {
  const { Name, Labels, EndpointSpec, UpdateConfig, TaskTemplate } = service.Spec;
  const tasks = swarm.tasksOf(service);
  const role = swarm.cluster.nodes?.find(({ ID }) => ID === tasks[0]?.NodeID)?.Spec.Role ?? 'manager';
  const wanted = isJob(service) ? 1 : replicasOf(service);
  // The engine keeps an old alias only while the tasks of an update overlap.
  const Replicas = Math.min(hasOtherAliases(service) ? 2 : 1, service.Spec.Mode?.Global ? tasks.length || 1 : wanted);
  const Mounts = TaskTemplate.ContainerSpec!.Mounts?.map(({ VolumeOptions: _, ...mount }) => mount);
  return {
    Name,
    Labels,
    Mode: { Replicated: { Replicas } },
    UpdateConfig: { Parallelism: UpdateConfig?.Parallelism ?? 1, Order: UpdateConfig?.Order },
    EndpointSpec: { ...EndpointSpec, Ports: service.Endpoint?.Ports ?? EndpointSpec?.Ports },
    TaskTemplate: {
      ContainerSpec: { ...TaskTemplate.ContainerSpec!, Mounts, Healthcheck: { Test: ['NONE'] } },
      Networks,
      Placement: { Constraints: [`node.role==${role}`] },
    },
  };
}

async function copyServices(trial: TrialCluster, swarm: Original, services: readonly Service[]): Promise<void> {
  const containers = services.map(({ Spec }) => Spec.TaskTemplate.ContainerSpec!);
  for (const { Image = '' } of containers) trial.provideImage(Image);
  const used = new Set(services.flatMap((service) => attachmentsOf(service).map(({ Target }) => Target)));
  const networks = swarm.cluster.networks?.filter(({ Id, Name }) => used.has(Id) || used.has(Name));
  const secrets = new Set(containers.flatMap(({ Secrets }) => Secrets?.map(({ SecretName }) => SecretName) ?? []));
  const configs = new Set(containers.flatMap(({ Configs }) => Configs?.map(({ ConfigName }) => ConfigName) ?? []));
  const renamed = new Set(services.filter((service) => swarm.keepsAliases(service)));
  await copyCluster(trial, {
    // The copy chooses its own subnets, so that none is full or overlaps.
    networks: networks?.map((network) => ({ ...network, IPAM: { ...network.IPAM, Config: [] } })),
    secrets: [...secrets].map((Name) => ({ Spec: { Name } }) as Secret),
    configs: [...configs].map((Name) => swarm.config(Name) ?? ({ Spec: { Name } } as Config)),
    services: services.map((service) => {
      const { ID, Version, CreatedAt, UpdatedAt, PreviousSpec } = service;
      const Spec = reduced(swarm, service, renamed.has(service) ? PreviousSpec!.TaskTemplate.Networks : undefined);
      return { ID, Version, CreatedAt, UpdatedAt, Spec, Endpoint: { Spec: {} } };
    }),
  });
  await trial.pass(startTime);
  // Repeat the last change of aliases, because engines before 29 don't forget the old ones (DISC-54).
  const names = new Map(networks?.map(({ Id, Name }) => [Id, Name]));
  for (const service of renamed) {
    const { ID, Version, Spec } = await trial.client.services.inspect(service.Spec.Name);
    const Networks = attachmentsOf(service).map((own) => ({ ...own, Target: names.get(own.Target ?? '') }));
    await trial.client.services.update(ID, Version.Index, {
      ...Spec,
      TaskTemplate: { ...Spec.TaskTemplate, Networks },
    });
  }
  if (renamed.size > 0) await trial.pass(2 * startTime);
}

/** The time for a copied service to start, or to show that it fails, in virtual milliseconds. */
const startTime = 30_000;

function tasksIn({ swarm: { store } }: TrialCluster, { Spec }: Service): Task[] {
  return [...store.tasksOfService(store.named('service', Spec.Name)?.ID ?? '').values()];
}

const isFailing = (trial: TrialCluster, service: Service): boolean =>
  tasksIn(trial, service).length > 0 && !tasksIn(trial, service).some(isRunning);

/** Matches the errors with which nginx and HAProxy refuse to start, and captures the name that doesn't resolve. */
const lostUpstream = /(?:host not found in upstream "|could not resolve address ')([\w.-]+)/;

/** Finds the upstream that stops a proxy in the copy. The original may still run, because it started earlier. */
async function lostUpstreamOf(trial: TrialCluster, proxy: Service): Promise<Declared[]> {
  const task = tasksIn(trial, proxy).findLast(({ Status }) => Status.State === 'failed');
  const lines = task ? await logOf(trial.client, task, 5, new AbortController().signal) : [];
  const line = lines.find((text) => lostUpstream.test(text));
  if (!line) return [];
  const declaredAt = /\/[\w./-]+:\d+/.exec(line)?.[0] ?? 'command';
  return [{ kind: 'upstream', service: proxy.Spec.Name, declaredAt, host: lostUpstream.exec(line)![1]! }];
}
