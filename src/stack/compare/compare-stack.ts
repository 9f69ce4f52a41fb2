import type { Service, ServiceSpec } from '../../api';
import { hiddenValue, withoutCredentials } from '../../formats/credentials';
import type { ClusterView } from '../checks';
import type { ComposeConfig } from '../compose/types';
import { scopedName, shortName, stackLabel } from '../convert/namespace';
import { wantedSpec } from '../convert/wanted-spec';
import type { FileNames } from '../export/compose-service';
import { fileNames } from '../export/file-names';
import { withoutMarks } from '../snapshot/marks';
import type { Path, YamlValue } from '../yaml/values';
import { isList, isMap, withBigints } from '../yaml/values';
import { comparable, withoutFalseDifferences } from './comparable';
import { differingMembers } from './differing-members';
import { fileService } from './file-service';
import type { NamesByID } from './predefined';

/** A changed field of a service, in stack file notation. An undefined value means that the field is absent. */
export interface FieldChange {
  /** The path within the service, such as `['deploy', 'replicas']`. */
  readonly path: Path;
  readonly old?: YamlValue;
  readonly new?: YamlValue;
  /** The edited file, if `old` and `new` are the versions of a secret or a config. */
  readonly file?: string;
}

/** A difference between a running service and the stack file. */
export interface ServiceChange {
  /** The service's name in the file. */
  readonly service: string;
  readonly change: 'create' | 'update' | 'remove';
  readonly fields: readonly FieldChange[];
}

export function namesByID({ networks = [], configs = [] }: ClusterView): NamesByID {
  return new Map([
    ...networks.map(({ Id, Name }) => [Id, Name] as const),
    ...configs.map(({ ID, Spec }) => [ID, Spec.Name] as const),
  ]);
}

/**
 * Returns the services that differ between the swarm and the stack files. Throws Docker's error for a service that
 * can't be deployed. Credentials are compared, but shown only with `showValues`.
 */
export function compareStack(
  view: ClusterView,
  config: ComposeConfig,
  stack: string,
  showValues = false,
): ServiceChange[] {
  const ids = namesByID(view);
  const running = new Map(
    (view.services ?? [])
      .filter((service) => belongsToStack(service, stack))
      .map(({ Spec }) => [shortName(stack, Spec.Name), Spec]),
  );
  const changes: ServiceChange[] = [];
  for (const service of Object.keys(config.services)) {
    const stored = running.get(service);
    if (!stored) changes.push({ service, change: 'create', fields: [] });
    else {
      const fields = changedFields(stored, wantedSpec(service, config, stack), config, stack, ids, showValues);
      if (fields.length > 0) changes.push({ service, change: 'update', fields });
    }
  }
  for (const service of running.keys()) {
    if (!Object.hasOwn(config.services, service)) changes.push({ service, change: 'remove', fields: [] });
  }
  return changes;
}

function belongsToStack({ Spec }: Service, stack: string): boolean {
  return Spec.Labels?.[stackLabel] === stack && Spec.Name.startsWith(scopedName(stack, ''));
}

/** Returns the fields in which two specs differ, using the object names of `config`. */
export function changedFields(
  stored: ServiceSpec,
  wanted: ServiceSpec,
  config: ComposeConfig,
  stack: string,
  ids: NamesByID,
  showValues: boolean,
): FieldChange[] {
  const after = comparable(wanted, ids);
  const before = withoutFalseDifferences(comparable(stored, ids), after);
  const members = differingMembers(before, after);
  if (members.length === 0) return [];
  const names = fileNames(config, stack, ids);
  // Number the hidden credentials, so that the comparison still sees a changed value.
  const numbers = new Map<string, number>();
  const numbered = (value: string) =>
    `${hiddenValue}\uE000${numbers.get(value) ?? numbers.set(value, numbers.size).get(value)}\uE000`;
  const [old, now] = [before, after].map((real) => {
    const spec = showValues ? real : withoutCredentials(real, numbered);
    const { Image = '', Mounts = [] } = spec.TaskTemplate.ContainerSpec ?? {};
    const options = Mounts.flatMap((mount) => {
      const { Name: driver, Options: driver_opts } = mount.VolumeOptions?.DriverConfig ?? {};
      return driver || driver_opts ? [[names.volume(mount), { driver, driver_opts: driver_opts ?? undefined }]] : [];
    });
    return { ...fileService(spec, names), image: Image, volume: Object.fromEntries(options) };
  });
  const fields: FieldChange[] = JSON.parse(
    withoutMarks(
      JSON.stringify([...fieldChanges(old, now), ...findLostAliases(before, after, stack, names)], withBigints),
    ).replace(/\uE000\d+\uE000/g, ''),
  );
  // Some fields have no stack file notation, so fall back to their API names.
  return fields.length > 0 ? fields : members.map((member) => ({ path: [member] }));
}

/** A stack file gives a service its short name as an alias without saying so, and `docker service update` can drop it. */
function findLostAliases(before: ServiceSpec, after: ServiceSpec, stack: string, names: FileNames): FieldChange[] {
  const alias = shortName(stack, after.Name);

  return (after.TaskTemplate.Networks ?? []).flatMap(({ Target = '', Aliases }) => {
    const running = before.TaskTemplate.Networks?.find((attachment) => attachment.Target === Target);
    const isLost = running && Aliases?.includes(alias) && !running.Aliases?.includes(alias);
    return isLost ? { path: ['networks', names.network(Target), 'aliases'], new: alias } : [];
  });
}

const textOf = (value: YamlValue | undefined): string => JSON.stringify(value, withBigints) ?? '';
/** Lists that are compared as a whole, not item by item. */
const atomicLists: ReadonlySet<string | number | undefined> = new Set(['command', 'entrypoint', 'test']);

/** Diffs two values recursively. Each added or removed list item is a separate change. */
function fieldChanges(old: YamlValue | undefined, now: YamlValue | undefined, path: Path = []): FieldChange[] {
  if (textOf(old) === textOf(now)) return [];
  if ((isMap(old) || old === undefined) && (isMap(now) || now === undefined)) {
    const keys = new Set([...Object.keys(old ?? {}), ...Object.keys(now ?? {})]);
    return [...keys].flatMap((key) => fieldChanges(old?.[key], now?.[key], [...path, key]));
  }
  if (!atomicLists.has(path.at(-1)) && (isList(old) || isList(now))) {
    const [before, after] = [isList(old) ? old : [], isList(now) ? now : []];
    const apart = (items: readonly YamlValue[], other: readonly YamlValue[]) => {
      const known = new Set(other.map(textOf));
      return items.filter((item) => !known.has(textOf(item)));
    };
    const found = [
      ...apart(before, after).map((item) => ({ path, old: item })),
      ...apart(after, before).map((item) => ({ path, new: item })),
    ];
    if (found.length > 0) return found;
  }
  return [{ path, ...(old === undefined ? {} : { old }), ...(now === undefined ? {} : { new: now }) }];
}
