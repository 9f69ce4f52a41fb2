import type { ContainerConfig, HostConfig, Mount, Profile } from '../../../../api';
import { assumedPathMark, hasReadOnlyOption, mountedFolder } from '../../../../api';
import { DaemonError, invalid, messageOf } from '../../../../api/errors';
import { isInReadOnlyShare, mountTable, readShares } from '../../../../formats/mount-table';
import { isAtOrBelow, mountAround } from '../../../../formats/paths';
import type { Machine } from '../../../unix';
import type { FileSystem, MountedFiles } from '../../../unix/files/file-system';
import { normalizePath } from '../../../unix/files/file-system';
import type { ImageDefinition } from '../../images/definition';
import { fillVolume, hasFolder } from '../../volumes/fill-volume';
import type { DiskFolder, Disks } from '../../volumes/volume-place';
import { checkVolumeDevice, mountErrorPrefix, volumeLocation } from '../../volumes/volume-place';
import type { VolumeRequest, VolumeStore } from '../../volumes/volume-store';
import type { Container, MountPoint } from '../container';
import { isMountMode, mountProblem, readBind } from '../validation/check-mounts';

const noMounts: readonly MountPoint[] = [];

export interface MountHost {
  readonly volumes: VolumeStore;
  readonly files: FileSystem;
  readonly wire: Disks['wire'];
  /** Host folders whose content is unknown. */
  readonly assumed: readonly string[];
  readonly imageMounts: Profile['imageMounts'];
  readonly oldWords: boolean;
  /** Throws 404 if the image doesn't exist. */
  image(name: string): unknown;
  /** Finds a container for `--volumes-from`. */
  find(reference: string): Container | undefined;
}

/** A validated mount whose volume hasn't been created yet. */
interface PlannedMount extends Mount {
  /** The mode of a `Binds` entry: the text after its target. */
  readonly mode?: string;
}

/**
 * Returns a new container's mounts and creates their volumes: `VolumesFrom`, `Binds`, `Mounts`, `Tmpfs`, and the
 * anonymous volumes of the image and configuration. An invalid mount throws before anything is created (ORCH-115).
 */
export function planMounts(
  config: ContainerConfig,
  hostConfig: HostConfig,
  definition: ImageDefinition,
  host: MountHost,
): readonly MountPoint[] {
  const wanted = (hostConfig.Tmpfs as Readonly<Record<string, string>> | null | undefined) ?? {};
  const tmpfs = Object.keys(wanted);
  const from = (hostConfig.VolumesFrom as readonly string[] | null | undefined) ?? [];
  const asked = hostConfig.Mounts?.length || hostConfig.Binds?.length || tmpfs.length + from.length > 0;
  if (!asked && !config.Volumes && !definition.volumes?.length) return noMounts;
  const taken = from.flatMap((text) => volumesOf(text, host));
  const planned = readMounts(hostConfig, tmpfs, host);
  const points = planned.map((mount) => pointOf(mount, host, definition));
  for (const target of tmpfs)
    points.push({ ...tmpfsOf(wanted[target] ?? ''), target: normalizePath(target), unlisted: true });
  const targets = new Set(points.map(({ target }) => target));
  const add = (point: () => MountPoint, target: string) => {
    if (targets.has(target)) return;
    targets.add(target);
    points.push(point());
  };
  // Inherited and anonymous volumes have an empty mode.
  const words = '';
  for (const point of taken) add(() => ({ ...point, words }), point.target);
  for (const given of [...(definition.volumes ?? []), ...Object.keys(config.Volumes ?? {})]) {
    const target = normalizePath(given);
    add(() => ({ ...pointOf({ Type: 'volume', Target: target }, host, definition), words }), target);
  }
  if (points.length > 1) createInnerMountPoints(points, host);
  return points;
}

/** Creates the empty folder or file in a volume at which another mount is nested. */
function createInnerMountPoints(points: readonly MountPoint[], { files: hostFiles, wire }: MountHost): void {
  for (const { type, target, source: from } of points) {
    const outer = mountAround(points, target);
    if (!outer?.volume || outer.readOnly || mountedFolder(outer.volume.options)) continue;
    const { files, source } = volumeLocation(outer.volume, { hostFiles, wire });
    const path = source + (outer.part ?? '') + target.slice(outer.target.length);
    if (files.exists(path)) continue;
    if (type === 'bind' && !hostFiles.isFolder(from)) files.write(path, '');
    else files.makeFolder(path);
  }
}

/** Returns the mounts of another container, given as `name` or `name:ro`. Throws 400. */
function volumesOf(text: string, host: MountHost): MountPoint[] {
  if (text === '') throw invalid('volumes-from specification cannot be an empty string');
  const [name = '', mode = 'rw'] = text.split(/:(.*)/s);
  if (!isMountMode(mode)) throw invalid(`invalid mode: ${mode}`);
  const other = host.find(name);
  if (!other) throw invalid(`No such container: ${name}`);
  const readOnly = mode.split(',').includes('ro');
  return other.mounts
    .filter(({ type }) => type !== 'tmpfs')
    .map((point) => ({ ...point, readOnly: point.readOnly || readOnly }));
}

/** Parses and validates `Binds` and `Mounts`. An unparsable bind is a 500 error. */
function readMounts(
  hostConfig: HostConfig,
  tmpfs: readonly string[],
  { files, volumes, image, imageMounts }: MountHost,
): readonly PlannedMount[] {
  const seen = new Set<string>();
  const once = (target: string) => {
    const place = normalizePath(target);
    if (seen.has(place)) throw invalid(`Duplicate mount point: ${target}`);
    seen.add(place);
  };
  const driver = String(hostConfig.VolumeDriver ?? '');
  const planned: PlannedMount[] = [];
  const plan = (mount: PlannedMount) => {
    once(mount.Target ?? '');
    if (mount.Type === 'volume') volumes.check(volumeOf(mount));
    planned.push(mount);
  };
  for (const text of hostConfig.Binds ?? []) {
    let mount: Mount;
    try {
      mount = readBind(text, driver);
    } catch (error) {
      throw new DaemonError('system', messageOf(error));
    }
    plan({ ...mount, mode: text.split(':')[2] ?? '' });
  }
  for (const mount of hostConfig.Mounts ?? []) {
    const why = mountProblem(mount, (path) => files.exists(path), imageMounts);
    if (why !== undefined) throw invalid(why);
    if (mount.Type === 'image') image(mount.Source ?? '');
    plan(mount);
  }
  for (const target of tmpfs) once(target);
  return planned;
}

const units: Readonly<Record<string, number>> = { '': 1, k: 1_024, m: 1_024 ** 2, g: 1_024 ** 3 };

/** Parses tmpfs options such as `size=64m,mode=700,ro`. */
function tmpfsOf(options: string): Omit<MountPoint, 'target'> {
  const [, count, unit = ''] = /(?:^|,)size=(\d+)([kmg]?)(?:,|$)/i.exec(options) ?? [];
  const [, mode] = /(?:^|,)mode=([0-7]+)(?:,|$)/.exec(options) ?? [];
  const [uid, gid] = ['uid', 'gid'].map((name) => Number(new RegExp(`(?:^|,)${name}=(\\d+)`).exec(options)?.[1] ?? 0));
  return {
    ...((uid || gid) && { owner: { uid: uid!, gid: gid! } }),
    type: 'tmpfs',
    source: '',
    readOnly: /(?:^|,)ro(?:,|$)/.test(options),
    ...(count ? { size: Number(count) * units[unit.toLowerCase()]! } : {}),
    ...(mode ? { mode: Number.parseInt(mode, 8) } : {}),
  };
}

export function isNoExec({ type, target }: MountPoint, { Tmpfs, Mounts }: HostConfig): boolean {
  if (type !== 'tmpfs') return false;
  const older = Object.entries((Tmpfs as object | null | undefined) ?? {}).find(([at]) => normalizePath(at) === target);
  const newer = Mounts?.find(({ Target = '' }) => normalizePath(Target) === target)?.TmpfsOptions;
  return !/\bexec\b/.test(JSON.stringify([older?.[1], newer]));
}

function volumeOf(mount: Mount): VolumeRequest {
  const { DriverConfig: driver, Labels: labels } = mount.VolumeOptions ?? {};
  return {
    ...(mount.Source ? { name: mount.Source } : {}),
    ...(driver?.Name ? { driver: driver.Name } : {}),
    options: driver?.Options ?? null,
    labels: labels ?? null,
  };
}

function pointOf(
  mount: PlannedMount,
  { volumes, files, assumed, wire, oldWords }: MountHost,
  definition: ImageDefinition,
): MountPoint {
  const target = normalizePath(mount.Target ?? '');
  const words = mount.mode ? { words: mount.mode } : {};
  const readOnly = mount.ReadOnly ?? false;
  if (mount.Type === 'tmpfs') {
    const { SizeBytes: size, Mode: mode } = mount.TmpfsOptions ?? {};
    return { type: 'tmpfs', source: '', target, readOnly, ...(size ? { size } : {}), ...(mode ? { mode } : {}) };
  }
  if (mount.Type === 'image') {
    const { Subpath: part } = mount.ImageOptions ?? {};
    return { type: 'image', source: mount.Source!, target, readOnly: true, ...(part && { part: normalizePath(part) }) };
  }
  if (mount.Type === 'bind') {
    const source = normalizePath(mount.Source ?? '');
    const isMade = !files.exists(source);
    if (isMade) files.makeFolder(source);
    const isShared = readShares(files.read(mountTable)).some(
      (share) => !share.isGluster && isAtOrBelow(source, share.target),
    );
    const propagation = mount.BindOptions?.Propagation;
    return {
      type: 'bind',
      source,
      target,
      readOnly,
      ...words,
      ...(propagation ? { propagation } : {}),
      ...(mount.mode === undefined ? {} : { makesSource: true }),
      ...(isMade && { isMade }),
      ...(isShared && { isShared }),
      ...(assumed.includes(source) || files.exists(assumedPathMark(source)) ? { assumed: true } : {}),
    };
  }
  const volume = volumes.create(volumeOf(mount));
  const { Subpath: part, NoCopy: staysEmpty = false } = mount.VolumeOptions ?? {};
  if (!staysEmpty && hasFolder(definition, target))
    checkVolumeDevice(volume, files, oldWords ? '' : `failed to populate volume: ${mountErrorPrefix(volume.name)}`);
  if (!staysEmpty && !hasReadOnlyOption(volume.options.o))
    fillVolume(volumeLocation(volume, { hostFiles: files, wire }), target, definition);
  return {
    type: 'volume',
    source: volume.name,
    target,
    readOnly,
    volume,
    ...(part ? { part: normalizePath(part) } : {}),
    ...words,
    ...(mount.Source ? {} : { anonymous: true }),
  };
}

function withRootMode(files: FileSystem, { mode = 0o1777, owner }: MountPoint): FileSystem {
  files.change('/', { mode, ...owner });
  return files;
}

/** Applies the mode and owner in the options of a `type=tmpfs` volume, as mounting it does. */
export function mountTmpfsVolume({ volume, target }: MountPoint): void {
  if (volume?.options.type !== 'tmpfs' || mountedFolder(volume.options)) return;
  withRootMode(volume.files, { owner: { uid: 0, gid: 0 }, ...tmpfsOf(volume.options.o ?? ''), target });
}

/** Returns true if any mount lets its container write to a host folder. */
export const writesOnMachine = (points: readonly MountPoint[]): boolean =>
  points.some(({ type, volume, readOnly }) => !readOnly && (type === 'bind' || mountedFolder(volume?.options)));

/** Returns the location of a bind's or volume's files, or undefined for other mounts. */
export function placeOfMount({ type, source, volume }: MountPoint, disks: Disks): DiskFolder | undefined {
  if (type === 'bind') return { files: disks.hostFiles, source: source === '/' ? '' : source };
  return volume && volumeLocation(volume, disks);
}

export function mountedFiles(
  points: readonly MountPoint[],
  disks: Disks,
  tmpfs: () => FileSystem,
  image: (name: string) => FileSystem,
): MountedFiles[] {
  const place = (point: MountPoint): DiskFolder =>
    placeOfMount(point, disks) ?? {
      files: point.type === 'image' ? image(point.source) : withRootMode(tmpfs(), point),
      source: '',
    };
  return points
    .map((point): MountedFiles => {
      const { type, target, volume, part = '' } = point;
      const readOnly =
        point.readOnly ||
        hasReadOnlyOption(volume?.options.o) ||
        (type === 'bind' && isInReadOnlyShare(point.source, disks.hostFiles.read(mountTable)));
      if (!volume || mountedFolder(volume.options)) {
        const { files, source } = place(point);
        return { target, files, source: source + part, readOnly };
      }
      // The volume's location is looked up on each access, so a share that the host later mounts over its folder also
      // reaches running containers.
      return {
        target,
        get files() {
          return volumeLocation(volume, disks).files;
        },
        get source() {
          return volumeLocation(volume, disks).source + part;
        },
        readOnly,
      };
    })
    .sort((a, b) => b.target.length - a.target.length);
}

/** Returns the file system that a mounted volume's options name, or undefined for the machine's own disk. */
export function diskOf({ type: kind, volume }: MountPoint): Machine['mounts'][number]['disk'] {
  if (kind === 'image') return { device: 'overlay', type: 'overlay' };
  const { type, device = '', o = '' } = volume?.options ?? {};
  return type ? { device, type, ...(type === 'tmpfs' && { size: tmpfsOf(o).size }) } : undefined;
}
