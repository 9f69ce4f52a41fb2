import type { Service } from '../../../api';
import { shortList } from '../../../observation/swarm-problem';
import { formatDateTime } from '../age';
import type { ClusterModel } from '../cluster-model';
import type { DataObject } from '../data-listing';
import { dataTypes, isDataType } from '../data-listing';
import { t } from '../l10n';
import { escapeMarkdown, factsMarkdown } from '../markdown';
import { mapRollbackUsers } from '../rollback';
import type { DataType, Row, RowSource } from './rows';
import { byName, colors, joinDescription } from './rows';
import { serviceRow, serviceTooltip } from './service-rows';

/** The services that use a secret, config or volume, each with its paths in the containers. */
type Users = Map<Service, string[]>;

const folders = { secret: '/run/secrets', config: '' };

/** Returns the absolute path of a secret's or config's file, given its target. */
export const pathInContainer = (type: keyof typeof folders, target = ''): string =>
  /^(\/|\w:|$)/.test(target) ? target : `${folders[type]}/${target}`;

/** Lists a service's secrets, configs or volumes, with their paths in its containers. */
export function usesOf({ Spec }: Pick<Service, 'Spec'>, type: DataType): [name: string, path: string][] {
  const { Secrets = [], Configs = [], Mounts = [] } = Spec.TaskTemplate.ContainerSpec ?? {};
  if (type === 'secret') return Secrets.map(({ SecretName, File }) => [SecretName, pathInContainer(type, File?.Name)]);
  if (type === 'config') return Configs.map(({ ConfigName, File }) => [ConfigName, pathInContainer(type, File?.Name)]);
  return Mounts.flatMap(({ Type, Source, Target = '' }) =>
    Source && (Type === 'volume' || Type === 'cluster') ? [[Source, Target]] : [],
  );
}

export function usersByName(
  services: readonly Service[],
  type: DataType,
  listed: readonly DataObject[] = [],
): Map<string, Users> {
  const all = new Map<string, Users>();
  for (const service of services) {
    for (const [name, path] of usesOf(service, type)) {
      const users: Users = all.get(name) ?? new Map();
      all.set(name, users.set(service, [...(users.get(service) ?? []), path]));
    }
  }

  for (const { name, user } of listed) {
    const service = user && services.find(({ ID }) => ID === user.serviceID);
    if (user && service && !all.has(name)) all.set(name, new Map([[service, [user.path]]]));
  }
  return all;
}

export const usersText = (users: Users | undefined): string =>
  users
    ? t(
        'used by {0}',
        [...users.keys()]
          .map(({ Spec }) => Spec.Name)
          .sort(byName)
          .join(', '),
      )
    : t('no service uses it');

/** Describes an object that no service uses at present. `waiting` has the services whose rollback needs it. */
export const unusedText = (waiting: readonly string[] | undefined): string =>
  waiting ? t('kept for a rollback of {0}', shortList(waiting)) : usersText(undefined);

const briefUsersText = (users: Users | undefined): string =>
  users && users.size > 1 ? t('used by {0} services', users.size) : usersText(users);

const icons = { secret: 'key', config: 'file-code', volume: 'database' };

/** The tree of secrets, configs and volumes, each with the services that use it. */
export class DataRows implements RowSource {
  constructor(private readonly model: ClusterModel) {}

  prepare(): Promise<void> {
    return this.model.data.read();
  }

  roots(): Row[] {
    const labels = { secret: t('Secrets'), config: t('Configs'), volume: t('Volumes') };
    const { era } = this.model;
    return dataTypes.map((type) => {
      const failure =
        era !== '1.12' && type !== 'volume' ? t('not in Docker {0}', era) : this.model.data.failures[type];
      const count = this.model.data.isRead && String(this.#objects(type).length);
      return {
        id: type,
        kind: 'group',
        label: labels[type],
        description: failure ?? joinDescription(count),
        icon: failure ? { name: 'warning', color: colors.warn } : { name: icons[type] },
        context: ` ${type}s `,
        folding: 'unfolded',
      };
    });
  }

  children({ id, kind, label }: Row): Row[] {
    if (isDataType(id)) return this.#objects(id);
    const users = isDataType(kind) ? this.#users(kind).get(label) : undefined;
    return [...(users ?? [])]
      .map(
        ([service, paths]): Row => ({
          ...serviceRow(this.model, service),
          id: `${id}/service:${service.ID}`,
          dnsQuestion: undefined,
          description: joinDescription(...paths),
          folding: 'none',
        }),
      )
      .sort((a, b) => byName(a.label, b.label));
  }

  tooltip({ id: rowID, kind, label, description, object }: Row): string {
    if (kind === 'service') return `${serviceTooltip(this.model, object?.id ?? '')}\n\n${escapeMarkdown(description)}`;
    if (rowID === 'volume' && !this.model.data.failures.volume)
      return escapeMarkdown(t('volumes that services use, or that are stored on {0}', this.model.nodeName));
    if (!isDataType(kind)) return escapeMarkdown(description);
    const { id, created, driver } = this.model.data.named(kind).find(({ name }) => name === label) ?? {};
    const users = this.#users(kind).get(label);
    const note =
      kind === 'volume' &&
      t(
        'Each node has its own local volumes. This view creates and removes the volumes of the node {0}.',
        this.model.nodeName,
      );
    return factsMarkdown(
      label,
      [
        ['ID', id === label ? '' : id],
        [t('Driver'), driver],
        [t('Since'), created && formatDateTime(created)],
      ],
      joinDescription(users ? usersText(users) : description, !object && t('not on {0}', this.model.nodeName), note),
    );
  }

  #users(type: DataType) {
    return usersByName(this.model.objects.services.values(), type, this.model.data.named(type));
  }

  #objects(type: DataType): Row[] {
    const users = this.#users(type);
    const waiting = mapRollbackUsers(this.model.objects.services.values(), type);
    const listed = new Map(this.model.data.named(type).map((object) => [object.name, object]));
    // Include volumes that only services name: they exist on the nodes that ran those services' tasks.
    const names = new Set([...listed.keys(), ...(type === 'volume' ? users.keys() : [])]);
    return [...names].sort(byName).map((name) => {
      const object = listed.get(name);
      return {
        id: `${type}:${name}`,
        kind: type,
        ...(object && { object }),
        label: name,
        description: object && !users.has(name) ? unusedText(waiting.get(object.id)) : briefUsersText(users.get(name)),
        icon: { name: icons[type], color: users.has(name) ? colors.good : colors.off },
        context: object ? ` ${type} ` : ' elsewhere ',
        folding: users.has(name) ? 'folded' : 'none',
      };
    });
  }
}
