/** Whether an absolute path is a folder itself, or lies in it. */
export const isAtOrBelow = (path: string, folder: string): boolean =>
  folder === '/' || `${path}/`.startsWith(`${folder}/`);

/** A path as a user in a folder writes it: relative where it is below that folder. */
export const pathFrom = (folder: string, path: string): string =>
  path.startsWith(`${folder}/`) ? path.slice(folder.length + 1) : path;

/** Whether one of two absolute paths is the other, or lies in it. */
export const overlap = (a: string, b: string): boolean => isAtOrBelow(a, b) || isAtOrBelow(b, a);

/** The innermost mount that a path lies in, or that is at the path. */
export const mountAt = <Mount extends { readonly target: string }>(
  mounts: readonly Mount[],
  path: string,
): Mount | undefined =>
  mounts.filter(({ target }) => isAtOrBelow(path, target)).sort((a, b) => b.target.length - a.target.length)[0];

/** The innermost mount that a path lies in, without one at the path itself. */
export const mountAround: typeof mountAt = (mounts, path) =>
  mountAt(
    mounts.filter(({ target }) => target !== path),
    path,
  );

/** Whether a path is the `.bashrc` of a home folder. */
export const isBashrc = (path: string): boolean => /^\/(?:root|home\/[^/]+)\/\.bashrc$/.test(path);

/** The file in which a manager keeps its swarm's objects. */
export const raftLogFile = '/var/lib/docker/swarm/raft/wal-v3-encrypted/0000000000000000-0000000000000000.wal';

/** A machine has this file after its user has put back a copy of the swarm's folder in which that log is empty. */
export const restoredMark = '/run/docker/swarm.restored';

/** The shell's remark about such a copy. */
export const emptyBackupNote =
  '# This backup has no services, secrets or configs: stop docker for it, or make it with cp, tar, rsync or zip on the manager\n';

/** Whether a path of a machine is in the folder of its volumes. */
export const isInVolume = (path: string): boolean => path.startsWith('/var/lib/docker/volumes/');

/** Folders that no container of a tutorial looks into: a mount of the user's files comes without them. */
export const skippedFolders: ReadonlySet<string> = new Set(['node_modules', '.git']);

/** The file that lists the packages which scripts have asked a machine for. */
export const askedPackagesFile = '/var/lib/systemd/installed/asked';

/** The file whose presence says that a machine's service is stopped, disabled or masked. */
export const unitMark = (unit: string, state: 'stopped' | 'disabled' | 'masked'): string =>
  `/run/systemd/${unit}.${state}`;

/** This file has the time at which a unit started last. */
export const startMark = (unit: string): string => `/run/systemd/${unit}.started`;

/** A machine has this file while its engine is stopped and the socket isn't. */
export const socketMark = '/run/systemd/docker.socket.listening';

/** This file has the time of a machine's last start, in microseconds. Machines that earlier releases stored may lack it. */
export const bootMark = '/run/systemd/booted';

/** `docker-machine` and `multipass` keep their notes of a machine in this file of its disk, as the query of a URL. */
export const notesFile = '/var/lib/systemd/machine-notes';

/** A machine with this file is new: its home folders don't show the folder of a login. */
export const freshMark = '/var/lib/systemd/fresh';

/** This file of a machine has its name in a Vagrantfile. The project's own `.vagrant` belongs to the real Vagrant. */
export const vagrantNameFile = '/var/lib/vagrant/machine';

/** This file lists the user's folders that a machine shares with those of Vagrant, one in each line. */
export const syncedFile = '/var/lib/systemd/synced-folders';

/** This file has the addresses that `netplan apply` gave a machine, one in each line. */
export const addressesFile = '/run/systemd/addresses';

/** An engine reads its labels again when this file is written. */
export const reloadMark = '/run/docker/reloaded';
