import type { Service } from '../../../api';
import type { ClusterModel } from '../cluster-model';
import { joinDescription } from './rows';
import { portsOf } from './service-rows';
import { isEndedOrStopping } from './task-group';

/** Returns the searchable text of a service: its image, ports and addresses. */
export function searchText({ objects }: ClusterModel, service: Service): string {
  const ofTasks = objects
    .tasksOfService(service.ID)
    .filter((task) => !isEndedOrStopping(task))
    .flatMap(({ NetworksAttachments = [] }) => NetworksAttachments.flatMap(({ Addresses = [] }) => Addresses));
  const addresses = [...(service.Endpoint.VirtualIPs ?? []).flatMap(({ Addr }) => Addr ?? []), ...ofTasks];
  return joinDescription(
    service.Spec.TaskTemplate.ContainerSpec?.Image?.replace(/@.*/, ''),
    portsOf(service),
    addresses.map((address) => address.split('/')[0]).join(', '),
  );
}

/** Returns true if every word of `text` is in a service's name or its `searchText`. */
export function matchesText(model: ClusterModel, service: Service, text: string): boolean {
  const words = text.toLowerCase().match(/\S+/g);
  if (!words) return true;
  const known = `${service.Spec.Name} ${searchText(model, service)}`.toLowerCase();
  return words.every((word) => known.includes(word));
}
