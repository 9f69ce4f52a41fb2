// Lists the data that a task writes, including the data for which only its image declares a volume.

import type { ContainerSpec, Mount } from '../../api';
import type { VolumeSummary } from '../../client/engine-client';
import { isAtOrBelow } from '../../formats/paths';
import type { DataPlace } from '../../observation/data/mounts';
import { chosenDataFolder, dataPlaceOf } from '../../observation/data/mounts';
import {
  commandLineOf,
  isAppendOnlyRedis,
  runsDatabaseServer,
  runsStandaloneDatabase,
} from '../../observation/data/servers';
import { containerFacts } from '../../simulation/daemon/images/facts';

export interface StoredData {
  /** A mount without a source is an anonymous volume, which no other task ever gets. */
  readonly mount: Mount;
  /** The name of the volume, the path on the node, or an anonymous volume's path in the container. */
  readonly name: string;
  readonly place: Exclude<DataPlace, 'disposable'>;
}

/** Returns the data that a task writes and its successor needs. */
export function storedDataOf(
  container: ContainerSpec = {},
  volumes?: readonly VolumeSummary[],
  images?: string,
): StoredData[] {
  const mounts = [...(container.Mounts ?? [])];
  const unmounted = unmountedDataFolder(container, images);
  if (unmounted) mounts.push({ Type: 'volume', Target: unmounted });

  return mounts.flatMap((mount) => {
    const place = dataPlaceOf(mount, container, volumes, images);
    return place === 'disposable' ? [] : { mount, name: mount.Source || mount.Target || '', place };
  });
}

/** Matches mount targets that don't hold a server's data: configuration, scripts, certificates, backups and logs. */
const otherThanData =
  /^\/(etc|dev|docker-entrypoint|run|var\/run|var\/log|tmp|opt\/certs)|conf|cert|backup|dump|log|plugin|init|script|\.\w{2,5}$/i;

/** True if a database may keep its own files in a mount. */
export const mayHoldDatabase = ({ Target = '', ReadOnly }: Mount): boolean => !ReadOnly && !otherThanData.test(Target);

/** Returns the files of a database that each replica has for itself, if the replicas run on different nodes. */
export function unreplicatedDataOf(container: ContainerSpec = {}, volumes?: readonly VolumeSummary[], images?: string) {
  if (!runsStandaloneDatabase(container, images)) return undefined;
  return storedDataOf(container, volumes, images).find(
    ({ mount, place }) => mayHoldDatabase(mount) && place !== 'shared',
  );
}

/** Returns the folder in which a database keeps its files, if no mount of its spec holds that folder. */
export function unmountedDataFolder(container: ContainerSpec, images?: string): string | undefined {
  if (!runsDatabaseServer(container, images)) return undefined;

  const { dataFolders, definition } = containerFacts(container, images);
  const declared = dataFolders?.value.find((Target) => mayHoldDatabase({ Target }));
  const chosen = chosenDataFolder(container);
  // All kinds of Redis use /data, also those that the catalogue lacks.
  const folder = chosen ?? declared ?? (isAppendOnlyRedis(container, images) ? '/data' : undefined);
  if (folder === undefined) return undefined;

  // An image's own volume covers that part of a mount further up. The catalogue is sure of it for official images.
  const ownVolume = !definition?.name.includes('/') && declared && isAtOrBelow(folder, declared) ? declared : undefined;
  const isHeld = container.Mounts?.some((mount) => {
    const target = mount.Target?.replace(/\/$/, '') ?? '';
    if (ownVolume?.startsWith(`${target}/`)) return false;
    if (isAtOrBelow(folder, target)) return true;
    if (chosen || mount.Type === 'tmpfs' || !mayHoldDatabase(mount)) return false;
    return isAtOrBelow(target, folder) || namesFolder(container, target, images) || hasOwnSettings(container, images);
  });
  return isHeld ? undefined : folder;
}

const absolutePath = /(?<![\w./-])\/[\w./-]+/g;

/** True if a variable or the command names a folder, or a path inside it. */
export function namesFolder(container: ContainerSpec, folder: string, images?: string): boolean {
  const ofImage = containerFacts(container, images).variables?.value ?? [];
  const settings = [...ofImage, ...(container.Env ?? []), commandLineOf(container)].join(' ');
  return settings.match(absolutePath)?.some((path) => isAtOrBelow(path, folder)) ?? false;
}

const settingsPath = /^\/etc\/(?!localtime|timezone)|conf(?!igdb)|\.(?:cnf|ini|xml|ya?ml|toml)$/;

/** True if a server may read a file of the user's, which can choose another data folder. */
function hasOwnSettings(container: ContainerSpec, images?: string): boolean {
  const { Configs = [], Secrets = [], Mounts = [] } = container;
  const paths = [...[...Configs, ...Secrets].map(({ File }) => File?.Name), ...Mounts.map(({ Target }) => Target)];
  const isBuilt = containerFacts(container, images).definition?.parent !== undefined;
  return isBuilt || paths.some((path = '') => settingsPath.test(path));
}
