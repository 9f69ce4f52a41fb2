// Decides before the first write whether an example fits beside what the user has in the swarm.
import type { Service } from '../../api';
import type { LoadedStack } from '../../stack';
import { stackLabel } from '../../stack';
import type { ClusterModel } from '../../views/model/cluster-model';
import { t } from '../../views/model/l10n';

type Stack = LoadedStack['config'];

/** Matches the tag and the digest at the end of an image's name. */
const version = /(?::[^:/@]+)?(?:@.*)?$/;
const withoutVersion = (image = ''): string => image.replace(version, '');

/** Returns why an example would stop half way or change the user's objects, or undefined if it fits. */
export function findObstacle({ objects }: Pick<ClusterModel, 'objects'>, name: string, stack: Stack) {
  const planned = new Map(Object.entries(stack.services).map(([key, service]) => [`${name}_${key}`, service]));
  const isOfExample = ({ Spec }: Service) =>
    Spec.Labels?.[stackLabel] === name &&
    planned.has(Spec.Name) &&
    withoutVersion(planned.get(Spec.Name)?.image) === withoutVersion(Spec.TaskTemplate.ContainerSpec?.Image);
  const ports = [...planned.values()]
    .flatMap((service) => service.ports ?? [])
    .map(({ published }) => Number(published));

  for (const { Spec, Endpoint } of objects.services.values().filter((service) => !isOfExample(service))) {
    if (planned.has(Spec.Name) || Spec.Labels?.[stackLabel] === name)
      return t('It needs the name {0}, which your service {1} uses.', name, Spec.Name);

    const published = [...(Spec.EndpointSpec?.Ports ?? []), ...(Endpoint.Ports ?? [])];
    const taken = published.find(
      ({ PublishedPort = 0, Protocol = 'tcp' }) => Protocol === 'tcp' && ports.includes(PublishedPort),
    );
    if (taken) return t('It needs the port {0}, which your service {1} uses.', taken.PublishedPort ?? 0, Spec.Name);
  }

  const networks = [...planned.values()]
    .flatMap((service) => Object.keys(service.networks ?? { default: null }))
    .map((key) => `${name}_${key}`);
  const network = objects.networks
    .values()
    .find(({ Name, Labels }) => networks.includes(Name) && Labels?.[stackLabel] !== name);
  return network && t('It needs the name {0}, which your network {1} uses.', name, network.Name);
}
