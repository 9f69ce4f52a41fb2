// Recognizes proxies and tunnels by their specs, where no copy can be asked yet.

import type { Labels, Service } from '../../api';
import { imageFacts, likelySoftware } from '../../simulation/daemon/images/facts';
import { isRouteLabel } from '../../stack/fixes/labels';

const softwareOf = ({ Spec }: Pick<Service, 'Spec'>) =>
  likelySoftware(imageFacts(Spec.TaskTemplate.ContainerSpec?.Image));

export const mayBeTraefik = (service: Pick<Service, 'Spec'>): boolean => softwareOf(service).family === 'traefik';

export const mayBeProxy = (service: Service): boolean => softwareOf(service).role === 'proxy';

/** Returns true for nginx-proxy, which takes routes from the variables of other containers. */
export const readsVirtualHosts = ({ Spec }: Service): boolean =>
  imageFacts(Spec.TaskTemplate.ContainerSpec?.Image).definition?.behaviour.site === 'nginx-proxy';

/** Returns true for a proxy that takes routes from the labels of other services. */
export const readsRouteLabels = (service: Service): boolean =>
  softwareOf(service).traits?.includes('reads-labels') ?? false;

/** Returns the labels of a service and of its containers, because a proxy may read either. */
export const labelsOf = ({ Spec }: Service): Labels => ({ ...Spec.TaskTemplate.ContainerSpec?.Labels, ...Spec.Labels });

export const declaresRoutes = (labels: Labels = {}): boolean => Object.keys(labels).some(isRouteLabel);

export const hasMisplacedLabels = ({ Spec }: Pick<Service, 'Spec'>): boolean =>
  declaresRoutes(Spec.TaskTemplate.ContainerSpec?.Labels);

export const hasRouteLabels = (service: Pick<Service, 'Spec'>): boolean =>
  declaresRoutes(service.Spec.Labels) || hasMisplacedLabels(service);

export const isTunnel = (service: Service): boolean => softwareOf(service).role === 'tunnel';

/** Returns true for a proxy other than Traefik that has files of its own. */
export function isFileProxy(service: Service): boolean {
  const { Configs, Secrets, Mounts } = service.Spec.TaskTemplate.ContainerSpec ?? {};
  const hasFiles = [Configs, Secrets, Mounts].some((files) => files?.length);
  return hasFiles && mayBeProxy(service) && !mayBeTraefik(service);
}
