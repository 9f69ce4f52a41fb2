// Says to what a rollback would return a service.
import type { Service, ServiceSpec } from '../../api';
import { t } from './l10n';
import { shortImage } from './rows/node-rows';

const imageIn = (spec: ServiceSpec | undefined): string => shortImage(spec?.TaskTemplate.ContainerSpec?.Image ?? '');

/** Returns the image that a rollback brings back, or undefined if the last change has kept the image. */
export function previousImage({ Spec, PreviousSpec }: Service): string | undefined {
  const image = imageIn(PreviousSpec);
  return image !== '' && image !== imageIn(Spec) ? image : undefined;
}

/** Returns the label of a button that rolls a service back. */
export function rollbackLabel(service: Service): string {
  const image = previousImage(service);
  return image === undefined ? t('Roll Back to the Previous Settings') : t('Roll Back to {0}', image);
}
