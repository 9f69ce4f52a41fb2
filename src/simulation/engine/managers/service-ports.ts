import type { ServiceSpec } from '../../../api';
import type { StoredService } from '../../swarm/objects';
import type { Store } from '../../swarm/store';

/** Returns a service's settings as text: variables, arguments, labels and health check. */
function settingsOf({ Spec }: StoredService): string {
  const { Env, Command, Args, Labels, Healthcheck } = Spec.TaskTemplate.ContainerSpec ?? {};
  return JSON.stringify([Env, Command, Args, Labels, Healthcheck, Spec.Labels]);
}

/** Returns a service's image, command and variables as text, for comparison. */
function programOf({ Spec }: StoredService): string {
  const { Image, Command, Args, Env } = Spec.TaskTemplate.ContainerSpec ?? {};
  return JSON.stringify([Image, Command, Args, Env]);
}

/**
 * Returns true if the swarm's services mention a port of the given service. The port may appear in that service's
 * labels, as for a proxy, or after its name in a service's settings (`http://shop:3000`). It also counts if a service
 * that runs the same program publishes it.
 */
export function mentionsServicePort(store: Store, serviceID: string, port: number): boolean {
  const service = store.get('service', serviceID);
  if (!service) return false;
  if (Object.values(service.Spec.Labels ?? {}).some((value) => new RegExp(`(?<!\\d)${port}(?!\\d)`).test(value)))
    return true;
  const names = namesOf(service.Spec).map(RegExp.escape).join('|');
  const place = new RegExp(`(?<![\\w-])(?:tasks\\.)?(?:${names}):${port}(?!\\d)`);
  const publishes = (other: StoredService) =>
    other.Spec.EndpointSpec?.Ports?.some(({ TargetPort }) => TargetPort === port) &&
    programOf(other) === programOf(service);
  // If this service publishes ports itself, ignore the ports that others publish: a tutorial may compare a wrong port
  // with a right one.
  const hasOwn = Boolean(service.Spec.EndpointSpec?.Ports?.length);
  for (const other of store.all('service'))
    if (place.test(settingsOf(other)) || (!hasOwn && publishes(other))) return true;
  return false;
}

/** Returns true if any service has this name or alias. */
export const hasService = (store: Store, name: string): boolean =>
  [...store.all('service')].some(({ Spec }) => namesOf(Spec).includes(name));

const namesOf = ({ Name = '', TaskTemplate, Networks }: ServiceSpec): readonly string[] => [
  Name,
  ...(TaskTemplate.Networks ?? Networks ?? []).flatMap(({ Aliases }) => Aliases ?? []),
];
