import type { Service } from '../../api';
import type { ClusterState } from './cluster-state';

/**
 * Returns true if a service may still change by itself: it has an unsettled task, an update in progress, or a wrong
 * task count. Task changes have no events (API-71), so such a service is polled.
 */
export function isSettling(service: Service, objects: ClusterState): boolean {
  const update = service.UpdateStatus?.State;
  if (update === 'updating' || update === 'rollback_started') return true;
  const status = service.ServiceStatus;
  if (status && status.RunningTasks !== status.DesiredTasks) return true;
  return hasMovingTasks(service.ID, objects);
}

/** Returns the services that may still change by themselves, including removed services with tasks left. */
export function settlingServices(objects: ClusterState): string[] {
  const settling = objects.services.values().filter((service) => isSettling(service, objects));
  const removed = [...objects.serviceIDsOfTasks()].filter((id) => !objects.services.get(id));
  return [...settling.map(({ ID }) => ID), ...removed.filter((id) => hasMovingTasks(id, objects))];
}

function hasMovingTasks(service: string, objects: ClusterState): boolean {
  for (const node of objects.countOfService(service).movingOn()) {
    // Tasks on a node that is down don't change until the node does.
    if (node === '' || objects.nodes.get(node)?.Status.State !== 'down') return true;
  }
  return false;
}
