import { parseEnvFile } from '../../formats/env-file';
import { withoutDrive } from '../../formats/windows-paths';
import type { Path, YamlMap } from '../yaml/values';
import { isMap, newMap } from '../yaml/values';
import { isAbsolute, toAbsolutePath } from './paths';
import type { DecodeError, Shape } from './shape';
import { Place } from './shape';
import type { DeclaredFileObject } from './shapes';
import * as shapes from './shapes';
import type { Lookup } from './template';
import type {
  ComposeConfig,
  ComposeFileObject,
  ComposeMount,
  ComposeNetwork,
  ComposeService,
  ComposeVolume,
} from './types';

/** A variable of a service that Docker looks up in the shell, because the files give it no value or an empty one. */
export interface PassedVariable {
  readonly service: string;
  readonly name: string;
  /** True if they give none. */
  readonly isBare: boolean;
}

export interface SectionContext {
  readonly version: string;
  readonly folder: string;
  readonly lookup: Lookup;
  readonly envFiles?: ReadonlyMap<string, string | undefined>;
  /** Collects Docker's warnings, as `errors` collects its errors. */
  readonly warnings: string[];
  readonly errors: DecodeError[];
  readonly passedOn?: PassedVariable[];
}

/** Decodes the sections of an interpolated file. Invalid values are omitted. */
export function loadSections(file: YamlMap, context: SectionContext): ComposeConfig {
  const extras = extrasOf(file);
  return {
    version: context.version,
    services: section(file, 'services', (name, value, path) => service(name, value, path, context)),
    networks: section(file, 'networks', (name, value, path) => network(name, value, path, context)),
    volumes: section(file, 'volumes', (name, value, path) => volume(name, value, path, context)),
    secrets: section(file, 'secrets', (name, value, path) => fileObject('secret', name, value, path, context)),
    configs: section(file, 'configs', (name, value, path) => fileObject('config', name, value, path, context)),
    ...(extras ? { extras } : {}),
  };
}

function section<T>(
  file: YamlMap,
  key: string,
  load: (name: string, value: YamlMap, path: Path) => T,
): Readonly<Record<string, T>> {
  const result = newMap<T>();
  const entries = file[key];
  if (!isMap(entries)) return result;
  for (const [name, value] of Object.entries(entries)) {
    if (isMap(value) || (value === null && key !== 'services')) {
      result[name] = load(name, value ?? newMap(), [key, name]);
    }
  }
  return result;
}

/** Decodes an object. The first error's message lists all of the object's errors. */
function read<T>(shape: Shape<T>, value: YamlMap, path: Path, name: string, context: SectionContext): T {
  const errors: DecodeError[] = [];
  const result = shape.read(value, new Place(errors, path, '', name));
  const all = errors.map((error) => error.message).join('\n');
  for (const [index, error] of errors.entries()) {
    const message = index === 0 ? `decoding failed due to the following error(s):\n\n${all}` : error.message;
    context.errors.push({ path: error.path, message });
  }
  return result ?? ({} as T);
}

function extrasOf(value: YamlMap): YamlMap | undefined {
  const extras = Object.entries(value).filter(([key]) => key.startsWith('x-'));
  return extras.length === 0 ? undefined : Object.assign(newMap(), Object.fromEntries(extras));
}

function service(_: string, value: YamlMap, path: Path, context: SectionContext): ComposeService {
  const own = read(shapes.service, value, path, '', context);
  const environment = readEnvironment(own, path, context);
  const extras = extrasOf(value);
  return {
    ...own,
    environment,
    ...(own.volumes
      ? { volumes: own.volumes.map((mount, index) => resolveBindSource(mount, index, path, context)) }
      : {}),
    ...(extras ? { extras } : {}),
  };
}

/**
 * Returns the variables of `env_file`, overridden by `environment`. A name without a value is looked up in the caller's
 * environment.
 */
function readEnvironment(own: ComposeService, path: Path, context: SectionContext): ComposeService['environment'] {
  const environment = newMap<string | null>();
  const passOn = (name: string, isBare: boolean) => {
    const value = context.lookup(name);
    if (isBare || value) context.passedOn?.push({ service: String(path[1]), name, isBare });
    return value;
  };
  const add = (variables: Readonly<Record<string, string | null>>) => {
    for (const [name, value] of Object.entries(variables))
      environment[name] = value || (passOn(name, value === null) ?? value);
  };
  const fromFiles = newMap<string>();
  for (const name of own.env_file ?? []) {
    const file = toAbsolutePath(context.folder, name);
    const text = context.envFiles?.get(file);
    if (context.envFiles && text === undefined) {
      context.errors.push({ path: [...path, 'env_file'], message: `open ${file}: no such file or directory` });
    }
    try {
      for (const [key, value = passOn(key, true)] of parseEnvFile(text ?? '', file)) {
        if (value !== undefined) fromFiles[key] = value;
      }
    } catch (error) {
      context.errors.push({ path: [...path, 'env_file'], message: (error as Error).message });
    }
  }
  add(fromFiles);
  add(own.environment ?? {});
  return environment;
}

function resolveBindSource(mount: ComposeMount, index: number, path: Path, context: SectionContext): ComposeMount {
  if (mount.type !== 'bind') return mount;
  if (!mount.source) {
    const message = 'invalid mount config for type "bind": field Source must not be empty';
    context.errors.push({ path: [...path, 'volumes', index], message });
    return mount;
  }
  const home = mount.source.startsWith('~') ? (context.lookup('HOME') ?? context.lookup('USERPROFILE')) : undefined;
  const source = home === undefined ? mount.source : mount.source.replace('~', home);
  const whole = toAbsolutePath(context.folder, source);
  // Drop the Windows drive from a resolved relative path, for Linux nodes. A path that the file writes as absolute
  // keeps its drive, and fails on the node as in Docker.
  const isForLinux = !isAbsolute(mount.source) && mount.target?.startsWith('/');
  return { ...mount, source: isForLinux ? withoutDrive(whole) : whole };
}

/** Returns the name of an external object, from `external.name` or `name`. */
function externalName(
  kind: string,
  name: string,
  declared: { readonly name?: string; readonly external?: { readonly name?: string } | boolean },
  since: number,
  path: Path,
  context: SectionContext,
): string {
  const old = typeof declared.external === 'object' ? declared.external.name : undefined;
  if (!old) return declared.name ?? name;
  if (declared.name) {
    const message = `${kind} ${name}: ${kind}.external.name and ${kind}.name conflict; only use ${kind}.name`;
    context.errors.push({ path: [...path, 'external'], message });
  } else if (minorOf(context.version) >= since) {
    context.warnings.push(`${kind} ${name}: ${kind}.external.name is deprecated in favor of ${kind}.name`);
  }
  return old;
}

const minorOf = (version: string) => Number(version.split('.')[1] ?? 0);

function network(name: string, value: YamlMap, path: Path, context: SectionContext): ComposeNetwork {
  const { external, ...own } = read(shapes.network, value, path, `[${name}]`, context);
  if (!external) return own;
  const extras = extrasOf(value);
  return {
    ...own,
    name: externalName('network', name, { ...own, external }, 5, path, context),
    external: true,
    ...(extras ? { extras } : {}),
  };
}

function volume(name: string, value: YamlMap, path: Path, context: SectionContext): ComposeVolume {
  const { external, ...own } = read(shapes.volume, value, path, `[${name}]`, context);
  if (!external) return own;
  const conflict = (['driver', 'driver_opts', 'labels'] as const).find((key) => {
    const content = own[key];
    return typeof content === 'string' ? content !== '' : Object.keys(content ?? {}).length > 0;
  });
  if (conflict) {
    const message = `conflicting parameters "external" and "${conflict}" specified for volume "${name}"`;
    context.errors.push({ path: [...path, conflict], message });
  }
  const extras = extrasOf(value);
  return {
    ...own,
    name: externalName('volume', name, { ...own, external }, 4, path, context),
    external: true,
    ...(extras ? { extras } : {}),
  };
}

function fileObject(
  kind: 'secret' | 'config',
  name: string,
  value: YamlMap,
  path: Path,
  context: SectionContext,
): ComposeFileObject {
  const { external, ...own } = read<DeclaredFileObject>(shapes.fileObject, value, path, `[${name}]`, context);
  const extras = extrasOf(value);
  const rest = extras ? { extras } : {};
  if (external) {
    return { ...own, name: externalName(kind, name, { ...own, external }, 5, path, context), external: true, ...rest };
  }
  if (own.driver) {
    if (own.file) {
      const message = `${kind} ${name}: ${kind}.driver and ${kind}.file conflict; only use ${kind}.driver`;
      context.errors.push({ path: [...path, 'file'], message });
    }
    return { ...own, ...rest };
  }
  return { ...own, file: toAbsolutePath(context.folder, own.file ?? ''), ...rest };
}
