// Small questions about the specs of a change, which both the trials and the rules ask.
import type { ContainerSpec, Labels, Mount, PortConfig, Service, ServiceSpec, TaskSpec } from '../../api';
import {
  disablesTraefik,
  isEnableLabel,
  isRuleLabel,
  isServerUrlLabel,
  readTraefikLabels,
} from '../../formats/proxies/traefik/labels';
import { isJob } from '../../observation/observation';
import type { ClusterView } from '../checks/cluster/cluster-view';
import { withWantedValues } from '../compare/hidden-values';
import { imageLabel } from '../convert/namespace';
import type { ResolveImage } from '../deploy/deploy';

export const imageOf = (task: TaskSpec | undefined): string => task?.ContainerSpec?.Image ?? '';
export const withoutDigest = (image: string): string => image.replace(/@.*/, '');

/** True if Docker would query the registry for a service's image. */
export const queriesRegistry = (
  { resolveImage = 'always' }: { readonly resolveImage?: ResolveImage },
  image: string,
  stored?: ServiceSpec,
): boolean => resolveImage === 'always' || (resolveImage === 'changed' && image !== stored?.Labels?.[imageLabel]);

/** Returns the mount whose files the health check reads. */
export function healthCheckMount({ Healthcheck, Mounts = [], Dir = '/' }: ContainerSpec = {}): Mount | undefined {
  const words = (Healthcheck?.Test ?? []).slice(1).flatMap((text) => text.split(/[\s"'=<>;&|()]+/));
  const readsFiles = words.some((word) => /^(test|\[|cat|grep|ls|stat|find)$/.test(word));
  const paths = [...words, ...(readsFiles ? [Dir] : [])];
  return Mounts.find(
    ({ Type, Source, Target = '' }) =>
      Type !== 'tmpfs' && Source && paths.some((path) => `${path}/`.startsWith(Target.replace(/\/*$/, '/'))),
  );
}

export const portHolder = ({ PublishedPort, Protocol }: PortConfig, cluster: ClusterView | undefined) =>
  cluster?.manager?.ports?.find(({ port, protocol }) => port === PublishedPort && protocol === (Protocol || 'tcp'));

/** True if a service's tasks may complete without being restarted. */
export const mayComplete = (service: Pick<Service, 'Spec'>): boolean =>
  isJob(service) || (service.Spec.TaskTemplate.RestartPolicy?.Condition ?? 'any') !== 'any';

export function hasTraefikRoute({ Labels }: ServiceSpec): boolean {
  const labels = readTraefikLabels(Labels);
  const isRouted = labels.some(isEnableLabel) || labels.some(isRuleLabel);
  return isRouted && !labels.some(disablesTraefik) && !labels.some(isServerUrlLabel);
}

/** Returns the keys whose values differ, without the values, which may be credentials. */
export function differingKeys(
  section: string,
  present: Labels | null | undefined,
  wanted: Labels | null | undefined,
): string[] {
  const known = withWantedValues(present, wanted);
  return Object.keys({ ...present, ...wanted })
    .filter((key) => known?.[key] !== wanted?.[key] && !key.endsWith('vxlanid_list'))
    .map((key) => `${section}.${key}`);
}
