// Says where a mount keeps its data. `check`, plans, forecasts and the doctor all ask here.
import type { ContainerSpec, Mount } from '../../api';
import type { VolumeSummary } from '../../client/engine-client';
import { isAtOrBelow } from '../../formats/paths';
import { containerFacts } from '../../simulation/daemon/images/facts';
import { stackOf } from '../observation';
import { commandLineOf, isDatabase, isRedisCache, storesLogs } from './servers';

/**
 * - `node`: each node has its own data, so a task that moves leaves it behind.
 * - `shared`: all nodes see the same data.
 * - `disposable`: the task writes nothing there that its successor needs.
 * - `unknown`: only the node can tell whether the storage is its own or shared.
 */
export type DataPlace = 'node' | 'shared' | 'disposable' | 'unknown';

/** Returns the place of a mount's data. `volumes` are those of a manager, which show an external volume's driver. */
export function dataPlaceOf(
  mount: Mount,
  container: ContainerSpec,
  volumes?: readonly VolumeSummary[],
  images?: string,
): DataPlace {
  const { Type = 'bind', Source = '', Target = '' } = mount;
  // A source that is named after the task or the node is meant to change when the task moves.
  if (isPerTask(mount) || Source.includes('.Node.')) return 'disposable';
  if (mount.ReadOnly || (Type === 'volume' && isRedisCache(container, Source !== '', images))) return 'disposable';

  const isServerData = holdsServerData(mount, container, images);
  if (!isServerData && (holdsCacheOrLogs(mount, container, images) || holdsBuildOutput(mount, container)))
    return 'disposable';

  switch (Type) {
    case 'bind':
      return !isServerData && (settingsFile.test(Target) || isSystemPath(Source)) ? 'disposable' : placeOfPath(Source);
    case 'volume':
      return placeOfVolume(mount, container, volumes);
    case 'cluster':
      return 'shared';
    default:
      return 'disposable';
  }
}

/** True if each replica of a service gets its own volume or folder, even on one node. */
export const isPerSlot = ({ Source = '' }: Pick<Mount, 'Source'>): boolean => Source.includes('.Task.Slot');

const taskTemplate = /\.Task\.(?:ID|Name)/;

/** True if each task gets a new volume. */
export const isPerTask = ({ Source = '' }: Mount): boolean => taskTemplate.test(Source);

/** Matches settings and scripts, which programs only read, even from a writable mount. */
const settingsFile = /\.(?:conf|cnf|cfg|ini|ya?ml|toml|sh|sql)$|\/(?:Caddyfile|conf\.d\/?)$|^\/docker-entrypoint/;

const folderSetting = /(?:\bPGDATA=|--(?:data[-_]?dir|dbpath|dir|storage\.tsdb\.path)[= ])(\/[^\s"']+)/;

/** Matches where servers usually keep their data, if their images declare no volume for it. */
const usualDataFolder = /data$|^\/(?:var\/(?:lib|opt)|bitnami)\/[\w-]+$/;

/** Returns the data folder that a server's variable or flag chooses. */
export const chosenDataFolder = (container: ContainerSpec): string | undefined =>
  folderSetting.exec([...(container.Env ?? []), commandLineOf(container)].join(' '))?.[1] ?? findDrive(container);

const driveList = /(?:(?<!\S)server |^MINIO_VOLUMES=)(.*)/gm;
const optionWithValue = /(?<!\S)-(?!-(?:quiet|json|anonymous)\b)[\w.-]+[ =]\S+/g;
/** Captures the folder of a drive, which a distributed server writes as an address. */
const drive = /^(?:https?:\/\/[^/]+)?(\/[^.{]+)$/;
const numberRange = /\{(\d+)\.{3}\d+\}/g;

/** Returns one of the drives that a server such as MinIO gets as arguments. Each member may mount only its own. */
function findDrive(container: ContainerSpec): string | undefined {
  const settings = [commandLineOf(container), ...(container.Env ?? []).filter((pair) => pair.startsWith('MINIO_'))];
  const words = [...settings.join('\n').matchAll(driveList)].flatMap(([, list = '']) =>
    list
      .replace(optionWithValue, '')
      .replace(numberRange, '$1')
      .split(/[\s"']+/),
  );
  const folders = words.flatMap((word) => drive.exec(word)?.[1] ?? []);

  const isMounted = (folder: string) => container.Mounts?.some(({ Target }) => isAtOrBelow(folder, trimFolder(Target)));
  return folders.find(isMounted) ?? folders[0];
}

/** True if each replica has its own files, in its own volume or in a folder that a variable's template names. */
export const hasFilesPerSlot = (mount: Pick<Mount, 'Source'>, { Env = [] }: ContainerSpec): boolean =>
  isPerSlot(mount) || Env.some((entry) => folderSetting.test(entry) && entry.includes('.Task.Slot'));

const pathSetting = /(?<![\w.-])([\w.-]+)[= ]["']?(\/[^\s"']+)/g;
const dataSettingName = /(?:data|db|stor(?:e|age))[-_.]?(?:dir(?:ectory)?|path|folder|root)s?$|paths?[_.]data$/i;
const logSettingName = /log[-_.]?dirs?$/i;

/**
 * Returns the folders that variables and flags call data folders, by the setting's name. The program may ignore such a
 * setting, so it counts only for a folder that has a mount.
 */
export function findNamedDataFolders(container: ContainerSpec, images?: string): Map<string, string[]> {
  const settings = [...(container.Env ?? []), commandLineOf(container)].join('\n');
  const folders = new Map<string, string[]>();

  for (const [, name = '', paths = ''] of settings.matchAll(pathSetting)) {
    const isData = dataSettingName.test(name) || (logSettingName.test(name) && storesLogs(container, images));
    if (isData && !cacheName.test(name)) folders.set(name, paths.split(',').map(trimFolder));
  }
  return folders;
}

const trailingSlash = /(?<=.)\/$/;

export const trimFolder = (path = ''): string => path.replace(trailingSlash, '');

/** Returns the volumes that an image declares, without those for its caches and logs. */
export function findDeclaredDataFolders(container: ContainerSpec, images?: string): string[] {
  const declared = containerFacts(container, images).dataFolders?.value ?? [];
  return declared
    .map(trimFolder)
    .filter((folder) => ![cacheFolder, logFolder, toolFolder].some((one) => one.test(folder)));
}

const temporaryParent = /^\/tmp(?=\/)/;

/** True if a mount has the folder in which the image's server keeps its data. No name makes that data disposable. */
export function holdsServerData({ Target }: Mount, container: ContainerSpec, images?: string): boolean {
  const target = trimFolder(Target);
  const isMounted = (folder: string) => target !== '/' && isAtOrBelow(folder, target);
  const named = [...findNamedDataFolders(container, images).values()].flat();
  if (named.some(isMounted) && !isAtOrBelow(target, '/var/log')) return true;

  const folders = findDeclaredDataFolders(container, images);
  const chosen = isDatabase(container, images) ? chosenDataFolder(container) : undefined;
  if (chosen) folders.push(chosen);

  // Servers such as Kafka, Loki and NATS keep their data in a folder under /tmp by default.
  const ownPart = target.replace(temporaryParent, '');
  const isOtherPart = [cacheFolder, logFolder, toolFolder, settingsFile].some((pattern) => pattern.test(ownPart));
  const isUsual = usualDataFolder.test(target) || ownPart !== target;
  if (folders.length === 0) return isDatabase(container, images) && isUsual && !isOtherPart;

  return folders.some((folder) => isMounted(folder) || (isAtOrBelow(target, folder) && !isOtherPart));
}

const cacheName = /(?:^|[_.-])(?:caches?|te?mp)(?:$|[_.-])|cache$/i;
const cacheFolder = /cache(?!t)|\/te?mp(?:\/|$)|^(?:\/var)?\/run(?:\/|$)|^\/var\/lib\/varnish/i;
const logName = /(?:^|[_.-])logs?$/i;
const logFolder = /\/logs?(?:\/|$)|\.log$/i;

function holdsCacheOrLogs({ Source = '', Target = '' }: Mount, container: ContainerSpec, images?: string): boolean {
  // The names of the stack and of the parent folders say nothing about the contents.
  const prefix = `${stackOf({ Spec: container }) ?? ''}_`;
  const name = Source.startsWith(prefix) ? Source.slice(prefix.length) : (Source.split('/').findLast(Boolean) ?? '');

  if (cacheFolder.test(Target) || cacheName.test(name)) return true;

  if (`${Target}/`.startsWith('/var/log/')) return true;
  if (storesLogs(container, images)) return false;
  return logFolder.test(Target) || (logName.test(name) && !isDatabase(container, images));
}

/** Matches the folders that only a build tool or a package manager writes. */
const toolFolder = /\/(?:node_modules|\.(?:next|nuxt|svelte-kit|angular|astro|turbo|vite|gradle|m2|venv|pnpm-store))$/;
/** Matches the names that such tools share with other programs. */
const outputFolder = /\/(?:dist|_?build|target|vendor|deps|venv|obj|bin)$/;

/** An anonymous volume directly inside the mounted source only keeps what a build writes out of the checkout. */
function holdsBuildOutput({ Source, Target }: Mount, { Mounts = [] }: ContainerSpec): boolean {
  const target = trimFolder(Target);
  if (toolFolder.test(target)) return true;
  if (Source || !outputFolder.test(target)) return false;

  const parent = target.replace(outputFolder, '');
  return Mounts.some((other) => other.Type === 'bind' && trimFolder(other.Target) === parent);
}

const systemFolder =
  /^\/(?:|dev|proc|sys|boot|tmp|run|var\/run|lib\/modules|var\/log|var\/lib\/docker|etc\/(?:localtime|timezone|hostname|os-release|machine-id|passwd|group|hosts|resolv\.conf|ssl|docker)|usr\/(?:share\/zoneinfo|share\/ca-certificates|bin\/docker))(?:\/|$)/;
/** Matches users' data inside a system folder: a single volume, or a folder of a project that is stored under /tmp. */
const dataInSystemFolder = /^\/(?:var\/lib\/docker\/volumes|tmp\/[^/]+)\/./;

/** True if a task mounts a path to work with whichever node it runs on. */
export const isSystemPath = (path: string): boolean =>
  path.endsWith('.sock') || (systemFolder.test(path) && !dataInSystemFolder.test(path));

/** Matches the name of a network file system in a path, a mount's type or a driver's name. */
const networkStorage =
  /(?<![a-z])(?:nfs|efs|cifs|smb|gfs|ocfs)|gluster|ceph|lustre|moosefs|seaweed|beegfs|juicefs|longhorn|sshfs|s3fs|davfs/i;
/** Matches folders where users mount a second disk as often as a file server. */
const mountPoint = /^\/(?:mnt|media|net)(?:\/|$)|\bnas\b|shared?\b|storage/i;

function placeOfPath(path: string): DataPlace {
  if (!path.startsWith('/')) return 'node';
  if (networkStorage.test(path)) return 'shared';
  return mountPoint.test(path) ? 'unknown' : 'node';
}

const sharingDriver = /rexray|cloudstor|portworx|pxd|storageos|linstor|rbd|rclone|netapp|trident|vsphere|hetzner|azure/;
const diskFileSystem = /^(?:ext\d|xfs|btrfs|zfs)$/;
const serverOption = /\baddr=/;

/** True for the options of a local volume that mounts a folder of a file server. */
export const mountsFileServer = ({ type = '', o = '', device = '' }: Readonly<Record<string, string>>): boolean =>
  networkStorage.test(type) || serverOption.test(o) || device.startsWith(':');

function placeOfVolume(mount: Mount, container: ContainerSpec, volumes?: readonly VolumeSummary[]): DataPlace {
  const { DriverConfig, Labels } = mount.VolumeOptions ?? {};
  // A stack labels the volumes that it declares. An external volume's driver isn't in the spec.
  const isExternal = mount.Source && stackOf({ Spec: container }) !== undefined && !Labels && !DriverConfig;
  if (isExternal && !volumes) return 'unknown';

  // A node that lacks a volume creates it with the spec's driver, or else with the local one.
  const listed = volumes?.find(({ Name }) => Name === mount.Source);
  const driver = DriverConfig?.Name || listed?.Driver || 'local';
  const { type = '', o = '', device = '', mountpoint = '' } = DriverConfig?.Options ?? listed?.Options ?? {};
  if (driver.includes('local-persist')) return placeOfPath(mountpoint);
  if (driver !== 'local') return networkStorage.test(driver) || sharingDriver.test(driver) ? 'shared' : 'unknown';

  if (type === 'tmpfs') return 'disposable';
  if (mountsFileServer({ type, o, device })) return 'shared';
  if (diskFileSystem.test(type)) return 'node';
  return o.includes('bind') || ['', 'none', 'bind'].includes(type) ? placeOfPath(device) : 'unknown';
}
