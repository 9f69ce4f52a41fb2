// Versions of the docker command write the same ports and platforms in different forms. A swarm takes another form for
// a change, and replaces the tasks. So an update keeps the form that the service has.

import type { PortConfig, ServiceSpec } from '../../api';
import { withTask } from '../../api/spec-edits';
import { sameSpec } from '../../simulation/swarm/orchestrator/spec-equality';
import { realPlatforms } from './image';

/** Returns the spec to send, with the stored ports and platforms if some version of Docker would send those for it. */
export function keepStoredForms(spec: ServiceSpec, stored: ServiceSpec): ServiceSpec {
  const Ports = stored.EndpointSpec?.Ports ?? [];
  const keepsPorts = Ports.length > 0 && differOnlyInTies(Ports, spec.EndpointSpec?.Ports ?? []);
  const withPorts = keepsPorts ? { ...spec, EndpointSpec: { ...spec.EndpointSpec, Ports } } : spec;

  const { Placement } = spec.TaskTemplate;
  const Platforms = stored.TaskTemplate.Placement?.Platforms ?? [];
  const keepsPlatforms = Platforms.length > 0 && sameSpec(realPlatforms(Platforms), Placement?.Platforms);
  return keepsPlatforms ? withTask(withPorts, { Placement: { ...Placement, Platforms } }) : withPorts;
}

/** True if two lists have the same ports, and differ in the order of ports that share their published number. */
function differOnlyInTies(stored: readonly PortConfig[], wanted: readonly PortConfig[]): boolean {
  const published = (ports: readonly PortConfig[]) => ports.map(({ PublishedPort = 0 }) => PublishedPort);
  if (sameSpec(stored, wanted) || !sameSpec(published(stored), published(wanted))) return false;

  const count = (ports: readonly PortConfig[], port: PortConfig) => ports.filter((one) => sameSpec(one, port)).length;
  return stored.every((port) => count(stored, port) === count(wanted, port));
}
