import type { ComposeConfig } from '../compose/types';
import { scopedName, shortName } from '../convert/namespace';
import { networkName } from '../convert/objects';
import { areVersions } from '../releases/version-names';
import type { FileNames } from './compose-service';

/**
 * Maps the swarm's object names to their keys in the stack's files. Undeclared objects just lose the stack's prefix.
 */
export function fileNames(config: ComposeConfig, stack: string, ids: FileNames['ids']): FileNames {
  const keys = (names: readonly (readonly [name: string, key: string])[]) => {
    const known = new Map(names);
    return (name: string) => known.get(name) ?? shortName(stack, name);
  };
  const named = (section: 'volumes' | 'secrets' | 'configs') =>
    keys(Object.entries(config[section]).map(([key, { name }]) => [name ?? scopedName(stack, key), key]));
  const volume = named('volumes');

  // An earlier version of a secret or a config must not look like the one that its key has now.
  const versioned = (section: 'secrets' | 'configs') => {
    const keyOf = named(section);
    const current = Object.entries(config[section]).map(([key, { name }]) => name ?? scopedName(stack, key));
    const isOther = (name: string) =>
      (config[section][keyOf(name)]?.name ?? name) !== name ||
      (!current.includes(name) && current.some((own) => areVersions(own, name)));
    return (name: string) => (isOther(name) ? name : keyOf(name));
  };

  return {
    ids,
    service: (name) => shortName(stack, name),
    network: keys(Object.entries(config.networks).map(([key, network]) => [networkName(stack, key, network), key])),
    volume: ({ Source = '' }) => volume(Source),
    secret: versioned('secrets'),
    config: versioned('configs'),
  };
}
