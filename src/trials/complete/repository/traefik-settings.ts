// Finds the settings that Traefik expects on the nodes or in an external config, among the repository's files.

import { isAtOrBelow } from '../../../formats/paths';
import { decodeTextFile } from '../../../formats/text';
import { folderOf, toAbsolutePath } from '../../../stack/compose/paths';
import type { ComposeConfig, ComposeMount, ComposeService } from '../../../stack/compose/types';
import type { StackHost } from '../../../stack/deploy/deploy';
import { baseName, isInFolder, pathParts } from '../../../stack/project/disk';
import { statedAssumption } from '../fitting/assumption';
import type { CompleteStack } from '../fitting/complete-stack';
import type { RepositoryFiles } from './repository-files';
import { traefikServicesOf } from './traefik-services';

/** Tells whether this machine has a path. */
type Exists = (path: string) => boolean;

/** These match the top-level sections of a static configuration, in YAML and TOML. Traefik 1 has `[docker]`. */
const entryPointSection = /^entrypoints:|^[ \t]*\[entrypoints[.\]]/im;
const providerSection = /^providers:|^[ \t]*\[(?:providers|docker)[.\]]/im;

const settingsEnding = /\.(?:ya?ml|toml)$/i;

/** Returns the files that are a static configuration of Traefik. */
export async function staticSettingsAmong(paths: readonly string[], read: StackHost['read']): Promise<string[]> {
  const files: string[] = [];
  for (const path of paths.filter((candidate) => settingsEnding.test(candidate))) {
    const text = await read(path).then(decodeTextFile, () => '');
    if (entryPointSection.test(text) && providerSection.test(text)) files.push(path);
  }
  return files;
}

const configFlag = /(?:^| )--configfile[= ](\S+)/i;
const usualPaths = ['/etc/traefik', ''].flatMap((folder) =>
  ['toml', 'yaml', 'yml'].map((ending) => `${folder}/traefik.${ending}`),
);

/** Returns the paths in its container at which Traefik looks for its settings. */
function settingsPathsOf({ command = [] }: ComposeService): string[] {
  const given = configFlag.exec(command.join(' '))?.[1];
  return given === undefined ? usualPaths : [toAbsolutePath('/', given)];
}

const isToml = (path: string): boolean => path.endsWith('.toml');

/** Returns the files or folders that would put one of `files` at `wanted`, if they were mounted at `target`. */
function sourcesFor(target: string, wanted: string, files: readonly string[]): string[] {
  if (target === wanted) return files.filter((file) => isToml(file) === isToml(wanted));
  if (!isAtOrBelow(wanted, target)) return [];

  const rest = wanted.slice(target.length);
  return files.filter((file) => file.replaceAll('\\', '/').endsWith(rest)).map((file) => file.slice(0, -rest.length));
}

/** Prefers a path in the stack's folder, and then one that is named like `expected`. A tie gives no result. */
function likeliest(paths: readonly string[], folder: string, expected: string): string | undefined {
  const parentName = (path: string) => pathParts(path).at(-2);
  const preferences = [
    (path: string) => isInFolder(folder, path),
    (path: string) => baseName(path) === baseName(expected),
    (path: string) => parentName(path) === parentName(expected),
    (path: string) => folderOf(path) === folder,
  ];

  let left = [...new Set(paths)];
  for (const isPreferred of preferences) if (left.some(isPreferred)) left = left.filter(isPreferred);
  return left.length === 1 ? left[0] : undefined;
}

/** A volume that the stack creates without options starts empty. */
function isFilledOnNodes({ type, source = '' }: ComposeMount, { volumes }: ComposeConfig, exists: Exists): boolean {
  return type === 'bind' ? !exists(source) : Boolean(volumes[source]?.external || volumes[source]?.driver_opts);
}

/** Gives a stack's Traefik the static configuration that it expects, whatever the repository calls that file. */
export async function withTraefikSettings<Stack extends CompleteStack>(
  stack: Stack,
  staticSettings: () => Promise<readonly string[]>,
  exists: Exists,
): Promise<Stack> {
  const { loaded } = stack;
  if (traefikServicesOf(loaded).length === 0) return stack;

  const files = await staticSettings();
  const services = { ...loaded.config.services };
  const configs = { ...loaded.config.configs };
  const assumptions = [...stack.assumptions];

  for (const [name, proxy] of traefikServicesOf(loaded)) {
    const find = (source: string, target: string) => {
      const place = toAbsolutePath('/', target).replace(/\/$/, '');
      const sources = settingsPathsOf(proxy).flatMap((path) => sourcesFor(place, path, files));
      return likeliest(sources, loaded.folder, source);
    };

    const volumes = proxy.volumes?.map((mount) => {
      const { source = '', target = '', read_only } = mount;
      const own = isFilledOnNodes(mount, loaded.config, exists) && find(source, target);
      if (!own) return mount;

      assumptions.unshift(statedAssumption('copy', source, `${source} on the nodes is a copy of ${own}`));
      return { type: 'bind', source: own, target, read_only };
    });
    services[name] = { ...proxy, volumes };

    for (const { source = '', target = source } of proxy.configs ?? []) {
      const config = configs[source];
      const file = config?.external && find(target, target);
      if (!file) continue;

      configs[source] = { name: config.name, file };
      assumptions.unshift(statedAssumption('copy', source, `the config ${config.name} is a copy of ${file}`));
    }
  }
  return { ...stack, assumptions, loaded: { ...loaded, config: { ...loaded.config, services, configs } } };
}

const fileProviderFlag = /^--providers\.file\.(?:directory|filename)=(.+)/i;

/**
 * Gives Traefik's file provider the repository's folder that is named like its directory. A folder that stays unread is
 * assumed to change nothing about the labels.
 */
export function withTraefikFolders<Stack extends CompleteStack>(
  stack: Stack,
  repository: RepositoryFiles,
  exists: Exists,
): Stack {
  const { loaded } = stack;
  const services = { ...loaded.config.services };
  const assumptions = [...stack.assumptions];

  for (const [name, proxy] of traefikServicesOf(loaded)) {
    const { command = [] } = proxy;
    if (!command.some((word) => word.toLowerCase().startsWith('--providers'))) continue;

    const places = command.flatMap((word) => fileProviderFlag.exec(word)?.[1]?.replace(/\/$/, '') ?? []);
    const volumes = proxy.volumes?.map((mount) => {
      const { type, source = '', read_only } = mount;
      const target = toAbsolutePath('/', mount.target ?? '').replace(/\/$/, '');
      const isNested = (place: string) => isAtOrBelow(place, target) || isAtOrBelow(target, place);
      if ((target !== '/etc/traefik' && !places.some(isNested)) || (type === 'bind' && exists(source))) return mount;

      const own = places.includes(target) && target !== '/etc/traefik' && repository.endingLike(target, loaded.folder);
      if (own) {
        assumptions.push(statedAssumption('copy', source, `${source} on the nodes is a copy of ${own}`));
        return { type: 'bind', source: own, target, read_only };
      }

      const fact = `the unread files in ${source} override none of Traefik's flags and labels`;
      assumptions.push(statedAssumption('proxy', source, fact));
      return mount;
    });
    services[name] = { ...proxy, volumes };
  }
  return { ...stack, assumptions, loaded: { ...loaded, config: { ...loaded.config, services } } };
}
