// Chooses the services that a copy needs in order to try a fix. This file doesn't load the simulation.
import type { Service } from '../../api';

/** True if a service's tasks keep others from a node, by a reservation or a host port. */
function takesRoom({ Spec, PreviousSpec }: Service): boolean {
  return [Spec, PreviousSpec].some(
    (spec) =>
      Object.values(spec?.TaskTemplate.Resources?.Reservations ?? {}).some(Boolean) ||
      spec?.EndpointSpec?.Ports?.some(({ PublishMode }) => PublishMode === 'host'),
  );
}

/** Returns the service with this name, and those that compete with it for room. */
export const withRivals = (services: readonly Service[], name: string): Service[] =>
  services.filter((service) => service.Spec.Name === name || takesRoom(service));
