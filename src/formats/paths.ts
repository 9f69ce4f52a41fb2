/** Returns true if an absolute path is the folder or lies inside it. */
export const isAtOrBelow = (path: string, folder: string): boolean =>
  folder === '/' || `${path}/`.startsWith(`${folder}/`);

/** Returns a path relative to a folder if it lies inside it, and otherwise unchanged. */
export const relativeIfInside = (folder: string, path: string): string =>
  path.startsWith(`${folder}/`) ? path.slice(folder.length + 1) : path;

/** Returns true if two absolute paths are equal or one contains the other. */
export const pathsOverlap = (a: string, b: string): boolean => isAtOrBelow(a, b) || isAtOrBelow(b, a);

/** Returns the innermost mount at or above a path. */
export const mountAt = <Mount extends { readonly target: string }>(
  mounts: readonly Mount[],
  path: string,
): Mount | undefined =>
  mounts.filter(({ target }) => isAtOrBelow(path, target)).sort((a, b) => b.target.length - a.target.length)[0];

/** Returns the innermost mount strictly above a path. */
export const mountAround: typeof mountAt = (mounts, path) =>
  mountAt(
    mounts.filter(({ target }) => target !== path),
    path,
  );

export const isBashrc = (path: string): boolean => /^\/(?:root|home\/[^/]+)\/\.bashrc$/.test(path);

/** The file in which a manager keeps its swarm's objects. */
export const raftLogFile = '/var/lib/docker/swarm/raft/wal-v3-encrypted/0000000000000000-0000000000000000.wal';

/** A marker file that exists after a user restored the swarm folder from a backup with an empty raft log. */
export const restoredMark = '/run/docker/swarm.restored';

/** The note that the shell prints for a backup with an empty raft log. */
export const emptyBackupNote =
  '# This backup has no services, secrets or configs: stop docker for it, or make it with cp, tar, rsync or zip on the manager\n';

export const isInVolume = (path: string): boolean => path.startsWith('/var/lib/docker/volumes/');

/** Folders that are left out when the user's files are mounted, because no tutorial's container reads them. */
export const skippedFolders: ReadonlySet<string> = new Set(['node_modules', '.git']);

const submoduleStore = /[\\/]\.git[\\/](?:.+[\\/])?modules[\\/]/;

/** True for a path at which Git keeps the data of a submodule. */
export const isSubmoduleStore = (path: string): boolean => submoduleStore.test(path);

/** The file that lists the packages that scripts have requested on a machine. */
export const askedPackagesFile = '/var/lib/systemd/installed/asked';

/** Returns the path of the file that marks a systemd unit as stopped, disabled or masked. */
export const unitMark = (unit: string, state: 'stopped' | 'disabled' | 'masked'): string =>
  `/run/systemd/${unit}.${state}`;

/** Returns the path of the file with a systemd unit's last start time. */
export const startMark = (unit: string): string => `/run/systemd/${unit}.started`;

/** A marker file that exists while a machine's engine is stopped but its socket still listens. */
export const socketMark = '/run/systemd/docker.socket.listening';

/** The file with a machine's last boot time, in microseconds. Machines stored by earlier releases may lack it. */
export const bootMark = '/run/systemd/booted';

/** The file in which `docker-machine` and `multipass` keep their notes about a machine, as a URL query string. */
export const notesFile = '/var/lib/systemd/machine-notes';

/**
 * A marker file on a newly created machine. After a login there, the home folders don't show the user's local files.
 */
export const freshMark = '/var/lib/systemd/fresh';

/** The file with a machine's name in its Vagrantfile. The project's `.vagrant` folder is left to the real Vagrant. */
export const vagrantNameFile = '/var/lib/vagrant/machine';

/** The file that lists the user's folders that Vagrant syncs to a machine, one per line. */
export const syncedFile = '/var/lib/systemd/synced-folders';

/** The file with the addresses that `netplan apply` gave a machine, one per line. */
export const addressesFile = '/run/systemd/addresses';

/** The marker file that makes an engine reload its labels when it is written. */
export const reloadMark = '/run/docker/reloaded';
