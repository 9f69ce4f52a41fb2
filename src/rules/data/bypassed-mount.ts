// Finds a mount that a service keeps, although its server no longer finds the data in it.
import type { ContainerSpec, Mount } from '../../api';
import { isAtOrBelow, pathsOverlap } from '../../formats/paths';
import {
  chosenDataFolder,
  findDeclaredDataFolders,
  findNamedDataFolders,
  holdsServerData,
  trimFolder,
} from '../../observation/data/mounts';
import { isDatabase } from '../../observation/data/servers';
import { withoutDigest } from '../../stack/change/specs';
import { mayHoldDatabase, namesFolder, unmountedDataFolder } from '../../stack/data/stored-data';
import { taggedImage } from '../../stack/deploy/image';

/** The paths at which a server looks for the same data before and after a change. */
interface DataFolder {
  readonly before: string;
  readonly after: string;
  /** True if the files may be further down, so that a folder and its parent can mean the same data. */
  readonly isRough?: boolean;
}

/** Returns the data folder of the new spec that no longer leads to the data in a mount of the old spec. */
export function findBypassingFolder(
  mount: Mount,
  old: ContainerSpec,
  now: ContainerSpec,
  images?: string,
): string | undefined {
  if (unmountedDataFolder(old, images)) return undefined;

  const folders = [...pairNamedFolders(old, now, images), ...pairServerFolders(mount, old, now, images)];
  const moved = folders.find(({ before, after, isRough }) => {
    if (findMountAt(before, old) !== mount) return false;

    const was = locateFolder(before, old);
    const is = locateFolder(after, now);
    return was !== is && !(isRough && was && is && pathsOverlap(was, is));
  });
  return moved?.after ?? (mayHoldDatabase(mount) ? unmountedDataFolder(now, images) : undefined);
}

function pairNamedFolders(old: ContainerSpec, now: ContainerSpec, images?: string): DataFolder[] {
  const named = findNamedDataFolders(now, images);

  return [...findNamedDataFolders(old, images)].flatMap(([setting, paths]) =>
    paths.flatMap((before, index) => {
      const present = named.get(setting) ?? [];
      const after = present.includes(before) ? before : present[index];
      return after ? { before, after } : [];
    }),
  );
}

function pairServerFolders(mount: Mount, old: ContainerSpec, now: ContainerSpec, images?: string): DataFolder[] {
  if (isDatabase(now, images) && (chosenDataFolder(old) || chosenDataFolder(now))) {
    const before = findMainFolder(old, images);
    const after = findMainFolder(now, images);
    return before && after
      ? [{ before: before.path, after: after.path, isRough: before.isRough || after.isRough }]
      : [];
  }
  if (mayFollowMount(mount, old, now, images)) return [];

  const declared = findDeclaredDataFolders(now, images);
  const folders = findDeclaredDataFolders(old, images).filter((folder) => declared.includes(folder));
  // Another image may expect the same data elsewhere.
  const isSameLayout = folders.length > 0 || imageWithoutDigest(old) === imageWithoutDigest(now);
  if (isSameLayout && isDatabase(old, images) && holdsServerData(mount, old, images)) {
    const target = trimFolder(mount.Target);
    if (!folders.some((folder) => isAtOrBelow(folder, target))) folders.push(target);
  }
  return folders.map((folder) => ({ before: folder, after: folder }));
}

const imageWithoutDigest = ({ Image = '' }: ContainerSpec): string => taggedImage(withoutDigest(Image));

function findMainFolder(container: ContainerSpec, images?: string) {
  const chosen = chosenDataFolder(container);
  const path = chosen ?? findDeclaredDataFolders(container, images).find((Target) => mayHoldDatabase({ Target }));
  return path ? { path: trimFolder(path), isRough: !chosen && !path.endsWith('/data') } : undefined;
}

/** True if a new setting or config may tell the server about a mount's new target. */
function mayFollowMount({ Source }: Mount, old: ContainerSpec, now: ContainerSpec, images?: string): boolean {
  const isNewlyNamed = (target: string) => namesFolder(now, target, images) && !namesFolder(old, target, images);
  const hasNewConfig = now.Configs?.some(
    ({ ConfigName }) => !old.Configs?.some((config) => config.ConfigName === ConfigName),
  );
  return (
    hasNewConfig ||
    (now.Mounts ?? []).some((mount) => mount.Source === Source && isNewlyNamed(trimFolder(mount.Target)))
  );
}

function findMountAt(folder: string, { Mounts = [] }: ContainerSpec): Mount | undefined {
  const above = Mounts.filter(({ Target }) => isAtOrBelow(folder, trimFolder(Target)));
  return above.sort((a, b) => trimFolder(b.Target).length - trimFolder(a.Target).length)[0];
}

/** Returns a folder's path on the node, or its volume's name with the path inside that volume. */
function locateFolder(folder: string, container: ContainerSpec): string | undefined {
  const mount = findMountAt(folder, container);
  return mount?.Source && trimFolder(mount.Source) + folder.slice(trimFolder(mount.Target).length);
}
