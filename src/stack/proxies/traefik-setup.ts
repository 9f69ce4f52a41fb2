// What the stack files tell about a Traefik: its version, its static settings and its files.

import { isAtOrBelow } from '../../formats/paths';
import type { TraefikEntry } from '../../formats/proxies/traefik/faults';
import { isSwitchedOff } from '../../formats/proxies/traefik/faults';
import { parseTraefikFile } from '../../formats/proxies/traefik/file';
import { parseTraefikKey } from '../../formats/proxies/traefik/labels';
import {
  flattenTraefikFile,
  traefikFlags,
  traefikStaticFiles,
  traefikVariables,
} from '../../formats/proxies/traefik/sources';
import type { TraefikVersion } from '../../formats/proxies/traefik/table';
import { decodeUtf8File } from '../../formats/text';
import { proxyVersionOf, traefikTableVersion } from '../../simulation/daemon/proxy-versions';
import { fromBase64 } from '../../simulation/runtime/base64';
import { memoizeByObject } from '../../simulation/runtime/once';
import type { FileContents } from '../checks/contents';
import type { Traefik } from '../checks/discovery/traefik';
import { isTraefik } from '../checks/discovery/traefik';
import type { StackView } from '../checks/stack-view';
import { toAbsolutePath } from '../compose/paths';
import type { ComposeService } from '../compose/types';
import type { Pair } from './pairs';

export interface TraefikSetup extends TraefikVersion {
  readonly traefik: Traefik;
  /** True for Traefik 1, whose settings the table doesn't have. */
  readonly isFirstVersion: boolean;
  /** Traefik reads only the first source that has any settings. An `unread` file may replace the flags and variables. */
  readonly source: 'file' | 'flags' | 'variables' | 'unread';
  readonly settings: readonly TraefikEntry[];
}

/** A file or folder in a container, with its path beside the stack file. An external object has none. */
export interface Mounted {
  readonly target: string;
  readonly source: string | undefined;
}

export function mountsOf({ stack, service }: Traefik): Mounted[] {
  const objects = (['configs', 'secrets'] as const).flatMap((kind) =>
    (service[kind] ?? []).map(({ source = '', target = source }) => {
      const { file, external } = stack?.config[kind][source] ?? {};
      return {
        target: toAbsolutePath(kind === 'configs' ? '/' : '/run/secrets', target),
        source: external ? undefined : file,
      };
    }),
  );
  const volumes = (service.volumes ?? []).map(({ type, source, target = '' }) => ({
    target: target.replace(/(?<=.)\/$/, ''),
    source: type === 'bind' ? source : undefined,
  }));
  return [...objects, ...volumes];
}

/** Returns the mounts that hold a path in the container, each with the source of that path. */
export const mountsAt = (mounts: readonly Mounted[], path: string): Mounted[] =>
  mounts
    .filter(({ target }) => isAtOrBelow(path, target))
    .map(({ source, target }) => ({ target: path, source: source && source + path.slice(target.length) }));

/** Returns the entries of one of Traefik's files, or undefined if it can't be parsed. `name` tells its format. */
export function traefikFileEntries(name: string, text: string): TraefikEntry[] | undefined {
  try {
    return flattenTraefikFile(parseTraefikFile(name, text));
  } catch {
    return undefined;
  }
}

/** Returns the value of a setting. `key` is lower case. */
export const settingOf = (settings: readonly TraefikEntry[], key: string): string | undefined =>
  settings.findLast(([own]) => own.toLowerCase() === key)?.[1];

/** Each stack of a project asks for the same Traefik's file, and its parser is slow. */
const parsedFilesOf = memoizeByObject((_: FileContents) => new Map<string, TraefikEntry[] | undefined>());

export function mountedFileEntries(contents: FileContents, source: string, target: string): TraefikEntry[] | undefined {
  const data = contents.get(source);
  const parsed = parsedFilesOf(contents);
  if (data && !parsed.has(source)) parsed.set(source, traefikFileEntries(target, decodeUtf8File(fromBase64(data))));
  return parsed.get(source);
}

const flagOfFirst = /^(?:docker|web)(?:$|\.)/i;

export function traefikSetupOf(traefik: Traefik, contents: FileContents): TraefikSetup {
  const { image = '', entrypoint = [], command = [], environment = {} } = traefik.service;
  const proxyVersion = proxyVersionOf(image);
  const version = traefikTableVersion(proxyVersion);
  const flags = traefikFlags([...entrypoint, ...command]);
  const hasOldFlags = !version.isInTable && flags.some(([key]) => flagOfFirst.test(key));
  const common = { ...version, traefik, isFirstVersion: hasOldFlags || /^1\b/.test(proxyVersion.version ?? '') };

  const given = settingOf(flags, 'configfile');
  const paths = given ? [toAbsolutePath('/', given), ...traefikStaticFiles] : traefikStaticFiles;
  const mounts = mountsOf(traefik);
  const files = paths.flatMap((path) => mountsAt(mounts, path));
  for (const { source = '', target } of files) {
    const settings = mountedFileEntries(contents, source, target);
    if (settings) return { ...common, source: 'file', settings };
  }

  const pairs = Object.entries(environment).map(([name, value]): TraefikEntry => [name, value ?? '']);
  const settings = flags.length > 0 ? flags : traefikVariables(pairs, version.release);
  // An own image may contain a static file.
  const isOwnBuild = !isTraefik(image);
  const mayHaveOthers = isOwnBuild || files.length > 0 || given !== undefined || settings.length === 0;
  if (mayHaveOthers) return { ...common, source: 'unread', settings };
  return { ...common, source: flags.length > 0 ? 'flags' : 'variables', settings };
}

const isOn = (settings: readonly TraefikEntry[], name: string): boolean =>
  !isSwitchedOff(settingOf(settings, name)) && settings.some(([key]) => `${key.toLowerCase()}.`.startsWith(`${name}.`));

const dockerSection = ({ isFirstVersion }: TraefikSetup): string => (isFirstVersion ? 'docker' : 'providers.docker');

/** Returns true if the settings make a Traefik read the labels of the swarm's services. */
export const hasSwarmProvider = (setup: TraefikSetup): boolean =>
  isOn(setup.settings, 'providers.swarm') || isOn(setup.settings, `${dockerSection(setup)}.swarmmode`);

/** Returns true if the settings make a Traefik read the labels of its node's containers. */
export const hasContainerProvider = (setup: TraefikSetup): boolean =>
  isOn(setup.settings, dockerSection(setup)) && !isOn(setup.settings, `${dockerSection(setup)}.swarmmode`);

/** The Traefiks that may read a service's labels. `isNear` is true if they share a network with it. */
export interface Readers {
  readonly setups: readonly TraefikSetup[];
  readonly isNear: boolean;
}

export function readersOf(view: StackView, service: ComposeService, all: readonly TraefikSetup[]): Readers {
  const setups = all.filter(({ isFirstVersion }) => !isFirstVersion);
  const near = setups.filter(({ traefik }) => view.networksOf(service).some(traefik.isOn));
  return near.length > 0 ? { setups: near, isNear: true } : { setups, isNear: false };
}

const exposingSetting = /^providers\.(?:docker|swarm)\.exposedbydefault$/i;

/** Returns false if all Traefiks skip these labels, because none of them enables the service. */
export function isRead(labels: readonly Pair[], setups: readonly TraefikSetup[]): boolean {
  const needsLabel = ({ settings }: TraefikSetup) =>
    settings.some(([key, value]) => exposingSetting.test(key) && /^false$/i.test(value));
  return (
    setups.length === 0 ||
    !setups.every(needsLabel) ||
    labels.some(({ key }) => parseTraefikKey(key)?.option.startsWith('enable'))
  );
}

/** Returns the names that the settings define in a section such as `entrypoints`. */
export function namesInSection(settings: readonly TraefikEntry[], section: string): string[] {
  const names = settings.flatMap(([key]) => {
    const [first = '', name] = key.split('.');
    return first.toLowerCase() === section && name ? name : [];
  });
  return [...new Map(names.toReversed().map((name) => [name.toLowerCase(), name])).values()].reverse();
}
