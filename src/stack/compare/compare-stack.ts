import type { Service, ServiceSpec } from '../../api';
import { hiddenValue, withoutCredentials } from '../../formats/credentials';
import type { ClusterView } from '../checks';
import type { ComposeConfig } from '../compose/types';
import { scopedName, shortName, stackLabel } from '../convert/namespace';
import { wantedSpec } from '../convert/wanted';
import { fileNames } from '../export/file-names';
import type { Path, YamlValue } from '../yaml/values';
import { isList, isMap } from '../yaml/values';
import { adapted, comparable } from './comparable';
import { differingMembers } from './differing';
import { fileService } from './file-service';
import type { NamesByID } from './predefined';

/** A value of a service that differs, in the words of the stack file. Undefined: it is not there. */
export interface FieldChange {
  /** Below the service: `['deploy', 'replicas']`. */
  readonly path: Path;
  readonly old?: YamlValue;
  readonly new?: YamlValue;
}

/** A service that runs as the file does not say. */
export interface ServiceChange {
  /** As the file names it. */
  readonly service: string;
  readonly change: 'create' | 'update' | 'remove';
  readonly fields: readonly FieldChange[];
}

/** Names of networks and configs by their IDs. */
export function namesByID({ networks = [], configs = [] }: ClusterView): NamesByID {
  return new Map([
    ...networks.map(({ Id, Name }) => [Id, Name] as const),
    ...configs.map(({ ID, Spec }) => [ID, Spec.Name] as const),
  ]);
}

/**
 * What a stack's services are and what its files say, service by service; those that are alike are left out. Throws an Error
 * with the docker command's text for a service that can't be deployed. Credentials are compared, and shown only with `showValues`.
 */
export function compareStack(
  view: ClusterView,
  config: ComposeConfig,
  stack: string,
  showValues = false,
): ServiceChange[] {
  const ids = namesByID(view);
  const running = new Map(
    (view.services ?? []).filter((one) => isOf(one, stack)).map(({ Spec }) => [shortName(stack, Spec.Name), Spec]),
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

function isOf({ Spec }: Service, stack: string): boolean {
  return Spec.Labels?.[stackLabel] === stack && Spec.Name.startsWith(scopedName(stack, ''));
}

/** The differences of two specs, with the names that `config` has for things. */
export function changedFields(
  stored: ServiceSpec,
  wanted: ServiceSpec,
  config: ComposeConfig,
  stack: string,
  ids: NamesByID,
  showValues: boolean,
): FieldChange[] {
  const after = comparable(wanted, ids);
  const before = adapted(comparable(stored, ids), after);
  const members = differingMembers(before, after);
  if (members.length === 0) return [];
  const names = fileNames(config, stack, ids);
  // Each credential gets a number while the two sides are compared.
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
  const fields: FieldChange[] = JSON.parse(JSON.stringify(fieldChanges(old, now)).replace(/\uE000\d+\uE000/g, ''));
  // Some things can be set by commands alone.
  return fields.length > 0 ? fields : members.map((member) => ({ path: [member] }));
}

const textOf = (value: YamlValue | undefined): string => JSON.stringify(value) ?? '';
/** Lists whose items mean nothing alone. */
const whole: ReadonlySet<string | number | undefined> = new Set(['command', 'entrypoint', 'test']);

/** Items of lists are told one by one, as they have no names. */
function fieldChanges(old: YamlValue | undefined, now: YamlValue | undefined, path: Path = []): FieldChange[] {
  if (textOf(old) === textOf(now)) return [];
  if ((isMap(old) || old === undefined) && (isMap(now) || now === undefined)) {
    const keys = new Set([...Object.keys(old ?? {}), ...Object.keys(now ?? {})]);
    return [...keys].flatMap((key) => fieldChanges(old?.[key], now?.[key], [...path, key]));
  }
  if (!whole.has(path.at(-1)) && (isList(old) || isList(now))) {
    const [before, after] = [isList(old) ? old : [], isList(now) ? now : []];
    const apart = (one: readonly YamlValue[], other: readonly YamlValue[]) => {
      const known = new Set(other.map(textOf));
      return one.filter((item) => !known.has(textOf(item)));
    };
    const found = [
      ...apart(before, after).map((item) => ({ path, old: item })),
      ...apart(after, before).map((item) => ({ path, new: item })),
    ];
    if (found.length > 0) return found;
  }
  return [{ path, ...(old === undefined ? {} : { old }), ...(now === undefined ? {} : { new: now }) }];
}
