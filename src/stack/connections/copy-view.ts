import type { Service } from '../../api';
import type { Container } from '../../daemon';
import type { NodeEngine } from '../../engine/machines/node-engine';
import { groupBy } from '../../formats/collections';
import { hostOf } from '../../network/address';
import type { TrialCluster } from '../trial/trial-cluster';
import { SwarmNames } from './names';

export interface RunningTask {
  readonly service: string;
  readonly engine: NodeEngine;
  readonly container: Container;
}

/** An index of a copy's services, running tasks and addresses at one moment. */
export class CopyView {
  readonly names: SwarmNames;
  readonly #services: ReadonlyMap<string, Service>;
  readonly #running: ReadonlyMap<string, readonly RunningTask[]>;
  readonly #owners = new Map<string, string>();
  readonly running: readonly RunningTask[];

  constructor(readonly trial: TrialCluster) {
    const services: readonly Service[] = trial.all('service');
    this.names = new SwarmNames(services);
    this.#services = new Map(services.map((service) => [service.Spec.Name, service]));
    const { store } = trial.swarm;
    this.running = trial.engines
      .filter(({ power }) => power === 'on')
      .flatMap((engine) =>
        [...engine.daemon.containers.list()].flatMap((container) => {
          const task = container.status === 'running' ? store.get('task', container.task?.taskID ?? '') : undefined;
          const serves = task?.Status.State === 'running' && task.DesiredState === 'running';
          return serves ? [{ service: task.ServiceAnnotations.Name, engine, container }] : [];
        }),
      );
    this.#running = groupBy(this.running, ({ service }) => service);
    for (const { Spec, Endpoint } of services)
      for (const { Addr = '' } of Endpoint?.VirtualIPs ?? []) this.#owners.set(hostOf(Addr), Spec.Name);
    for (const { service, container } of this.running)
      for (const { address, networkID } of container.sandbox?.endpoints ?? [])
        if (store.get('network', networkID)) this.#owners.set(hostOf(address), service);
  }

  service(name: string): Service | undefined {
    return this.#services.get(name);
  }

  tasksOf(service: string): readonly RunningTask[] {
    return this.#running.get(service) ?? [];
  }

  /** Returns the name of the service that has an address, as its virtual IP or in a running task. */
  ownerOf(address: string): string | undefined {
    return this.#owners.get(address);
  }
}
