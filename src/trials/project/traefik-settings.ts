// Finds the settings that Traefik expects on the nodes or in an external config, among the repository's files.

import { isAtOrBelow } from '../../formats/paths';
import { decodeTextFile } from '../../formats/text';
import { folderOf, toAbsolutePath } from '../../stack/compose/paths';
import type { ComposeService } from '../../stack/compose/types';
import type { StackHost } from '../../stack/deploy/deploy';
import { baseName, isInFolder, pathParts } from '../../stack/project/disk';
import type { Project } from '../../stack/project/types';
import { statedAssumption } from '../fitting/assumption';
import type { CompleteStack } from '../fitting/complete-stack';
import { withWorkingTraefik } from './proxy-examples';
import { traefikServicesOf } from './traefik-services';

/** These match the top-level sections of a static configuration, in YAML and TOML. Traefik 1 has `[docker]`. */
const entryPointSection = /^entrypoints:|^[ \t]*\[entrypoints[.\]]/im;
const providerSection = /^providers:|^[ \t]*\[(?:providers|docker)[.\]]/im;

/**
 * Returns a function that fills the gaps around a stack's Traefik. `exists` tells whether this machine has a mounted
 * path, and `images` has the user's entries for the catalogue.
 */
export async function traefikFitter(
  { leftOut, traefikToml = [] }: Pick<Project, 'leftOut' | 'traefikToml'>,
  read: StackHost['read'],
  exists: (path: string) => boolean,
  images?: string,
) {
  const yaml = leftOut.filter(({ kind }) => kind === 'other').map(({ path }) => path);
  const files: string[] = [];
  for (const path of [...yaml, ...traefikToml]) {
    const text = await read(path).then(decodeTextFile, () => '');
    if (entryPointSection.test(text) && providerSection.test(text)) files.push(path);
  }

  return <Stack extends CompleteStack>(stack: Stack): Stack =>
    withWorkingTraefik(withTraefikSettings(stack, files, exists), images);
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

function withTraefikSettings<Stack extends CompleteStack>(
  stack: Stack,
  files: readonly string[],
  exists: (path: string) => boolean,
): Stack {
  const { loaded } = stack;
  const services = { ...loaded.config.services };
  const configs = { ...loaded.config.configs };
  const assumptions = [...stack.assumptions];

  // A volume that the stack creates without options starts empty.
  const isFilledOnNodes = (type: string | undefined, source: string) => {
    const volume = loaded.config.volumes[source];
    return type === 'bind' ? !exists(source) : Boolean(volume?.external || volume?.driver_opts);
  };

  for (const [name, proxy] of traefikServicesOf(loaded)) {
    const find = (source: string, target: string) => {
      const place = toAbsolutePath('/', target).replace(/\/$/, '');
      const sources = settingsPathsOf(proxy).flatMap((path) => sourcesFor(place, path, files));
      return likeliest(sources, loaded.folder, source);
    };

    const volumes = proxy.volumes?.map((mount) => {
      const { type, source = '', target = '', read_only } = mount;
      const own = isFilledOnNodes(type, source) && find(source, target);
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
