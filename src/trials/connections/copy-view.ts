import type { Service, ServiceSpec } from '../../api';
import { hiddenValue } from '../../formats/credentials';
import { attachmentsOf, isRunning } from '../../observation/observation';
import type { Container } from '../../simulation/daemon';
import { isStockNginx } from '../../simulation/daemon/containers/network/listening';
import type { Server } from '../../simulation/daemon/guest';
import { imageFacts } from '../../simulation/daemon/images/facts';
import type { LabelReading, ProxyRoute } from '../../simulation/daemon/proxy-routes';
import { traceConnection } from '../../simulation/engine/lab/http';
import type { NodeEngine } from '../../simulation/engine/machines/node-engine';
import { stripPrefixLength } from '../../simulation/network/address';
import type { UnreadFiles } from '../../stack/checks/unread-files';
import { findUnreadFiles } from '../../stack/checks/unread-files';
import type { TrialCluster } from '../copy/trial-cluster';
import type { Outcome } from './connection';
import type { TextFile } from './files';
import { textFilesOf } from './files';
import type { ExampleValues } from './invented';
import { SwarmNames } from './names';
import { hasUnknownSetup, isProxy, unknownPaths } from './ports';

export interface RunningTask {
  readonly service: string;
  readonly engine: NodeEngine;
  readonly container: Container;
}

/** A route, with a task of the proxy that has it. */
export interface ListedRoute {
  readonly proxy: RunningTask;
  readonly route: ProxyRoute;
}

/** Returns what the stack files or the running swarm say about a service, and its copy doesn't. */
export type ServiceHints = (service: string) => {
  /** The entries of `expose`, which Docker drops. */
  readonly expose?: readonly string[] | undefined;
  /** True if we have made up one of its env files, so that it may have any variable. */
  readonly hasUnreadVariables?: boolean;
  /** The host names of the nodes on which its real tasks run. */
  readonly nodes?: readonly string[] | undefined;
};

/** An index of a copy's services, running tasks and addresses at one moment. */
export class CopyView {
  readonly names: SwarmNames;
  readonly services: ReadonlyMap<string, Service>;
  readonly #running: ReadonlyMap<string, readonly RunningTask[]>;
  readonly #owners = new Map<string, string>();
  readonly running: readonly RunningTask[];
  /** The view's moment on the cluster's clock, in milliseconds. */
  readonly clock: number;

  /** A cache of successful connections, keyed by the client's node and networks and by the target. */
  readonly successes = new Map<string, Outcome>();
  /** A cache of whether a port that a proxy doesn't publish has clients in the swarm, keyed by proxy and port. */
  readonly usedInside = new Map<string, boolean>();
  readonly #files = new Map<string, readonly TextFile[]>();
  readonly #routes = new Map<string, readonly ListedRoute[] | undefined>();
  #routesByOwner: ReadonlyMap<string | undefined, readonly ListedRoute[]> | undefined;

  /** Indexes a trial cluster. `earlier` is the index from before a change. */
  constructor(
    readonly trial: TrialCluster,
    readonly earlier?: CopyView,
    readonly examplesOf: ExampleValues = earlier?.examplesOf ?? (() => []),
    readonly hintsOf: ServiceHints = earlier?.hintsOf ?? (() => ({})),
  ) {
    this.clock = trial.clock;
    const services: readonly Service[] = trial.all('service');
    this.names = new SwarmNames(services);
    this.services = new Map(services.map((service) => [service.Spec.Name, service]));
    const { store } = trial.swarm;
    this.running = trial.engines
      .filter(({ power }) => power === 'on')
      .flatMap((engine) =>
        [...engine.daemon.containers.list()].flatMap((container) => {
          const task = container.status === 'running' ? store.get('task', container.task?.taskID ?? '') : undefined;
          const service = task && isRunning(task) && store.get('service', task.ServiceID ?? '');
          return service ? [{ service: service.Spec.Name, engine, container }] : [];
        }),
      );
    this.#running = Map.groupBy(this.running, ({ service }) => service);
    for (const { Spec, Endpoint } of services)
      for (const { Addr = '' } of Endpoint?.VirtualIPs ?? []) this.#owners.set(stripPrefixLength(Addr), Spec.Name);
    for (const { service, container } of this.running)
      for (const { address, networkID } of container.sandbox?.endpoints ?? [])
        if (store.get('network', networkID)) this.#owners.set(stripPrefixLength(address), service);
  }

  /** Returns a service by name. The service must exist in the copy. */
  service(name: string): Service {
    return this.services.get(name)!;
  }

  /** Returns the specs that a service is known to have had before its present one. */
  formerSpecsOf(name: string): ServiceSpec[] {
    const old = this.earlier?.services.get(name);
    const specs = [this.service(name).PreviousSpec, old?.Spec, old?.PreviousSpec];
    return specs.filter((spec) => spec !== undefined);
  }

  networksOf(service: Service) {
    return attachmentsOf(service).flatMap(({ Target = '' }) => this.trial.swarm.store.get('network', Target) ?? []);
  }

  sharesNetwork(service: Service, other: Service): boolean {
    const networks = this.networksOf(service);
    return this.networksOf(other).some((network) => networks.includes(network));
  }

  /** Returns the networks that the change has taken a service off. */
  networksLeftBy(service: Service) {
    const old = this.earlier?.services.get(service.Spec.Name);
    const networks = this.networksOf(service);
    return old ? this.networksOf(old).filter((network) => !networks.includes(network)) : [];
  }

  /** True if the swarm was empty before the change, so that all services come from the user's files. */
  get isFromFiles(): boolean {
    return this.earlier?.services.size === 0;
  }

  /** Returns the imitated proxy server in a service's first task, and starts it if it hasn't had a request yet. */
  proxyOf(service: string): Server | undefined {
    const [task] = this.tasksOf(service);
    if (!task || isStockNginx(task.container)) return undefined;

    const { engine, container } = task;
    const isUnopened = !container.site && isProxy(container);
    if (isUnopened && container.status === 'running') traceConnection(engine, container, '127.0.0.1', 0);
    return [container.site, container.server].find((server) => server?.routes);
  }

  /** Returns undefined for a proxy that doesn't run, or whose settings the copy lacks. */
  labelReadingOf(service: string): LabelReading | undefined {
    const [task] = this.tasksOf(service);
    return task && !hasUnknownSetup(task.container) ? this.proxyOf(service)?.labelReading?.() : undefined;
  }

  /** Returns the routes of a proxy, as it has them after its next look at the swarm. */
  routesOf(service: string): readonly ListedRoute[] {
    return this.#listingOf(service) ?? [];
  }

  /** True if a service is a proxy that can list its routes, even if it has none. */
  listsRoutes(service: string): boolean {
    return this.#listingOf(service) !== undefined;
  }

  #listingOf(service: string): readonly ListedRoute[] | undefined {
    const [proxy] = this.tasksOf(service);
    if (proxy && !this.#routes.has(service)) this.#routes.set(service, this.#list(proxy));
    return this.#routes.get(service);
  }

  #list(proxy: RunningTask): ListedRoute[] | undefined {
    try {
      const routes = this.proxyOf(proxy.service)?.routes?.();
      return routes?.map((route) => ({ proxy, route }));
    } catch {
      // An error in an imitated proxy, caused by the user's settings, must not abort the other connection tests.
      return undefined;
    }
  }

  /** Returns the routes that proxies derive from a service's labels. */
  routesOwnedBy(service: string): readonly ListedRoute[] {
    this.#routesByOwner ??= Map.groupBy(
      [...this.#running.keys()].flatMap((proxy) => this.routesOf(proxy)),
      ({ route }) => route.owner,
    );
    return this.#routesByOwner.get(service) ?? [];
  }

  /** Returns the mounted text files of a service. They stay readable after a change has ended its task. */
  filesOf(service: string): readonly TextFile[] {
    const [task] = this.tasksOf(service);
    const files = this.#files.get(service) ?? (task ? textFilesOf(task.container) : []);
    this.#files.set(service, files);
    return files;
  }

  /** Returns those of a service's files that its program never reads. */
  unreadFilesOf(service: string): UnreadFiles | undefined {
    const [task] = this.tasksOf(service);
    if (!task) return undefined;

    const { container } = task;
    const {
      Command = [],
      Args = [],
      Env = [],
      Healthcheck,
    } = this.service(service).Spec.TaskTemplate.ContainerSpec ?? {};
    const command = [...Command, ...Args];
    const settings = [...Env.map((pair) => pair.slice(pair.indexOf('=') + 1)), ...(Healthcheck?.Test ?? [])];
    const hasInventedCommand = this.examplesOf(service).some(
      ({ path: [key] }) => key === 'command' || key === 'entrypoint',
    );
    if (hasInventedCommand || [...command, ...settings].some((text) => text.includes(hiddenValue))) return undefined;

    const unknown = unknownPaths(container).map((path) => ({ path, text: undefined }));
    return findUnreadFiles({ facts: imageFacts(container.definition), command, settings }, [
      ...this.filesOf(service),
      ...unknown,
    ]);
  }

  tasksOf(service: string): readonly RunningTask[] {
    return this.#running.get(service) ?? [];
  }

  /** Returns the name of the service that has an address, as its virtual IP or in a running task. */
  ownerOf(address: string): string | undefined {
    return this.#owners.get(address);
  }
}
