// The containers that Traefik's Docker provider sees, and the swarm services that they belong to.

import { isTraefikKey } from '../../formats/proxies/traefik/labels';
import type { Labelled, Neighbours } from '../../simulation/daemon/containers/network/neighbours';

export interface Seen extends Labelled {
  /** True for a task on another node, which the real Traefik sees only if the two run on one node. */
  readonly isElsewhere?: boolean;
}

const serviceLabel = 'com.docker.swarm.service.name';
const taskLabel = 'com.docker.swarm.task.id';

/** Returns the task that a container runs, if it belongs to a swarm service. */
export function taskOf(labels: Labelled['labels']): { readonly service: string; readonly id: string } | undefined {
  const service = labels[serviceLabel];
  const id = labels[taskLabel];
  return service && id ? { service, id } : undefined;
}

/** Returns the swarm's services with the labels of their containers, if those have any for Traefik. */
export function servicesWithContainerLabels(neighbours: Neighbours): (Labelled & { readonly id: string })[] {
  return [...(neighbours.swarm('a manager')?.all('service') ?? [])].flatMap(({ ID, Spec }) => {
    const labels = Spec.TaskTemplate.ContainerSpec?.Labels ?? {};
    const isForTraefik = Object.keys(labels).some(isTraefikKey);
    return isForTraefik ? [{ id: ID, name: Spec.Name, labels }] : [];
  });
}

/**
 * Returns the containers on Traefik's node. A copy may place tasks differently than the real swarm, so a trial also gets
 * one task of each labelled service that has none there.
 */
export function containersSeen(neighbours: Neighbours, isTrial: boolean): readonly Seen[] {
  const local = neighbours.containers();
  const store = neighbours.swarm('a manager');
  if (!isTrial || !store) return local;

  const near = new Set(local.map(({ labels }) => labels[serviceLabel]));
  const far = servicesWithContainerLabels(neighbours).flatMap(({ id, name, labels }): Seen[] => {
    const task = [...store.tasksOfService(id).values()].find(({ Status }) => Status.State === 'running');
    if (!task || near.has(name)) return [];
    return [{ name, labels: { ...labels, [serviceLabel]: name, [taskLabel]: task.ID }, isElsewhere: true }];
  });
  return [...local, ...far];
}
