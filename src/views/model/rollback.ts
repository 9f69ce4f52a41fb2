// Says to what a rollback would return a service.
import { isEqual } from 'es-toolkit/predicate';
import type { Service, ServiceSpec } from '../../api';
import { isRolledBack } from '../../observation/observation';
import { hashText } from '../../simulation/runtime/hash';
import { t } from './l10n';
import { shortImage } from './rows/node-rows';
import type { DataType } from './rows/rows';

const imageIn = (spec: ServiceSpec | undefined): string => shortImage(spec?.TaskTemplate.ContainerSpec?.Image ?? '');

const replicasIn = (spec: ServiceSpec | undefined) => spec?.Mode?.Replicated?.Replicas;

const withoutRestarts = (spec: ServiceSpec) => ({ ...spec, TaskTemplate: { ...spec.TaskTemplate, ForceUpdate: 0 } });

/** Docker keeps one earlier spec. After a restart that is the present one, so a rollback can only stop the restart. */
export function canRollBack({ Spec, PreviousSpec, UpdateStatus }: Service): boolean {
  if (!PreviousSpec) return false;
  return UpdateStatus?.State === 'paused' || !isEqual(withoutRestarts(Spec), withoutRestarts(PreviousSpec));
}

/** After a rollback, the earlier spec is the one that the user has just left, so no button offers it. */
export const offersRollback = (service: Service): boolean => canRollBack(service) && !isRolledBack(service);

/** Names what a rollback brings back, such as `nginx:1.27`. */
export function rollbackTarget({ Spec, PreviousSpec }: Service): string {
  const image = imageIn(PreviousSpec);
  if (image !== '' && image !== imageIn(Spec)) return image;

  const count = replicasIn(PreviousSpec);
  if (count === undefined || count === replicasIn(Spec)) return t('the previous settings');
  return count === 1 ? t('1 replica') : t('{0} replicas', count);
}

/** Returns the label of a button that rolls a service back. */
export const rollbackLabel = (service: Service): string => t('Roll Back to {0}', rollbackTarget(service));

/** Identifies a spec, for a button that holds it as its target. A link can't carry the spec, which has credentials. */
export const fingerprintOf = (spec: ServiceSpec | undefined): string =>
  hashText(JSON.stringify(spec ?? null)).toString(36);

/** Lists the secrets or configs that a rollback needs, and the present spec doesn't use. */
export function listNeededByRollback({ Spec, PreviousSpec }: Service, kind: 'secret' | 'config') {
  const listIn = (spec: ServiceSpec | undefined) => {
    const { Secrets = [], Configs = [] } = spec?.TaskTemplate.ContainerSpec ?? {};
    return kind === 'secret'
      ? Secrets.map(({ SecretID, SecretName }) => ({ id: SecretID, name: SecretName }))
      : Configs.map(({ ConfigID, ConfigName }) => ({ id: ConfigID, name: ConfigName }));
  };

  const used = new Set(listIn(Spec).map(({ id }) => id));
  return listIn(PreviousSpec).filter(({ id }) => !used.has(id));
}

/** Maps the ID of a secret or config to the names of the services that need it only for a rollback. */
export function mapRollbackUsers(services: readonly Service[], kind: DataType): Map<string, string[]> {
  const users = new Map<string, string[]>();
  if (kind === 'volume') return users;

  for (const service of services)
    for (const { id } of listNeededByRollback(service, kind))
      users.set(id, [...(users.get(id) ?? []), service.Spec.Name]);
  return users;
}
