import type { Service } from '../../api';
import { attachmentsOf, isRunning } from '../../diagnosis/observation';
import { groupBy } from '../../formats/collections';
import type { Container } from '../../simulation/daemon';
import { isStockNginx } from '../../simulation/daemon/containers/network/listening';
import type { Server } from '../../simulation/daemon/guest';
import { traceConnection } from '../../simulation/engine/lab/http';
import type { NodeEngine } from '../../simulation/engine/machines/node-engine';
import { stripPrefixLength } from '../../simulation/network/address';
import type { TrialCluster } from '../copy/trial-cluster';
import type { Outcome } from './connection';
import { SwarmNames } from './names';
import { hasUnknownSetup } from './ports';

export interface RunningTask {
  readonly service: string;
  readonly engine: NodeEngine;
  readonly container: Container;
}

interface Router {
  readonly task: RunningTask;
  readonly lookUp: ReturnType<NonNullable<Server['labelRoutes']>>;
}

/** An index of a copy's services, running tasks and addresses at one moment. */
export class CopyView {
  readonly names: SwarmNames;
  readonly services: ReadonlyMap<string, Service>;
  readonly #running: ReadonlyMap<string, readonly RunningTask[]>;
  readonly #owners = new Map<string, string>();
  readonly running: readonly RunningTask[];

  /** A cache of successful connections, keyed by the client's node and networks and by the target. */
  readonly successes = new Map<string, Outcome>();
  #routers: readonly Router[] | undefined;

  /** Indexes a trial cluster. `earlier` is the index from before a change. */
  constructor(
    readonly trial: TrialCluster,
    readonly earlier?: CopyView,
  ) {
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
    this.#running = groupBy(this.running, ({ service }) => service);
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

  networksOf(service: Service) {
    return attachmentsOf(service).flatMap(({ Target = '' }) => this.trial.swarm.store.get('network', Target) ?? []);
  }

  /** Returns the imitated proxy server in a service's first task, and starts it if it hasn't had a request yet. */
  proxyOf(service: string): Server | undefined {
    const [task] = this.tasksOf(service);
    if (!/^(?:nginx|haproxy|caddy|traefik)/.test(task?.container.definition.behaviour.site ?? '')) return undefined;
    if (isStockNginx(task!.container)) return undefined;
    if (!task!.container.site) traceConnection(task!.engine, task!.container, '127.0.0.1', 0);
    return task!.container.site;
  }

  /** The proxies that take their routes from labels, and whose configuration is known. */
  get routers(): readonly Router[] {
    this.#routers ??= [...this.#running].flatMap(([service, [task]]) => {
      const lookUp = this.proxyOf(service)?.labelRoutes?.();
      return lookUp && !hasUnknownSetup(task!.container) ? [{ task: task!, lookUp }] : [];
    });
    return this.#routers;
  }

  tasksOf(service: string): readonly RunningTask[] {
    return this.#running.get(service) ?? [];
  }

  /** Returns the name of the service that has an address, as its virtual IP or in a running task. */
  ownerOf(address: string): string | undefined {
    return this.#owners.get(address);
  }
}
