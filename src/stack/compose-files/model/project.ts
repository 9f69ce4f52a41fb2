import type { DecodeError, Shape } from '../../compose/shape';
import { Place } from '../../compose/shape';
import { goText } from '../../yaml/scalars';
import type { YamlMap, YamlValue } from '../../yaml/values';
import { isMap, newMap } from '../../yaml/values';
import type { Of } from './shapes';
import * as shapes from './shapes';

type Named<T> = T & { readonly extras?: YamlMap };

/** A service from the Compose files, with short forms expanded. The keys are those of the Compose Specification. */
export type Service = Named<Of<typeof shapes.service>>;
export type Network = Named<Of<typeof shapes.network>>;
export type Volume = Named<Of<typeof shapes.volume>>;
type FileObject = Named<Of<typeof shapes.fileObject>>;
export type Objects<T> = Readonly<Record<string, T>>;

export interface Project {
  readonly name: string;
  /** The folder against which relative paths are resolved. */
  readonly folder: string;
  readonly files: readonly string[];
  readonly services: Objects<Service>;
  /** The names of all services, in the order of the Compose files. */
  readonly written: readonly string[];
  /** Services whose profiles are not active. */
  readonly disabled: Objects<Service>;
  readonly networks: Objects<Network>;
  readonly volumes: Objects<Volume>;
  readonly secrets: Objects<FileObject>;
  readonly configs: Objects<FileObject>;
  /** The variables available for interpolation in the Compose files. */
  readonly environment: Readonly<Record<string, string>>;
  readonly profiles: readonly string[];
  /** The `version` key of the first file. Undefined for current Compose files, which have none. */
  readonly version?: string;
  readonly extras?: YamlMap;
}

function extrasOf(value: YamlMap): { readonly extras?: YamlMap } {
  const extras = Object.entries(value).filter(([key]) => key.startsWith('x-'));
  return extras.length === 0 ? {} : { extras: Object.assign(newMap(), Object.fromEntries(extras)) };
}

/** Decodes the objects of a section such as `services` or `networks`. Throws for an invalid value. */
function objects<T>(section: YamlValue | undefined, kind: string, shape: Shape<T>): Record<string, Named<T>> {
  const result = newMap<Named<T>>();
  if (!isMap(section)) return result;
  for (const name of Object.keys(section).sort()) {
    const value = section[name];
    const own = isMap(value) ? value : newMap();
    const errors: DecodeError[] = [];
    const read = shape.read(own, new Place(errors, [kind, name], '', ''));
    if (errors[0])
      throw new Error(`${errors[0].path.join('.')}: ${errors[0].message.replace(/^error decoding '[^']*': /, '')}`);
    result[name] = { ...(read ?? ({} as T)), ...extrasOf(own) };
  }
  return result;
}

/** Builds a project from a normalized Compose file, with all services enabled. */
export function projectOf(file: YamlMap, about: Pick<Project, 'name' | 'folder' | 'files' | 'environment'>): Project {
  const { version, services, networks, volumes, secrets, configs, ...rest } = file;
  return {
    ...about,
    services: objects(services, 'services', shapes.service),
    written: Object.keys(isMap(services) ? services : {}),
    disabled: {},
    networks: objects(networks, 'networks', shapes.network),
    volumes: objects(volumes, 'volumes', shapes.volume),
    secrets: objects(secrets, 'secrets', shapes.fileObject),
    configs: objects(configs, 'configs', shapes.fileObject),
    profiles: [],
    ...(version === undefined || version === null ? {} : { version: goText(version) }),
    ...extrasOf(rest),
  };
}

/** Returns the number of containers that a service should have. */
export function scaleOf({ scale, deploy }: Service): number {
  return scale ?? deploy?.replicas ?? 1;
}
