import { isAtOrBelow } from '../../../formats/paths';
import type { Files } from '../../../simulation/unix/files';
import { FileSystem } from '../../../simulation/unix/files/file-system';

/** Patterns of paths that describe a running system, with its packages, services and disks. */
const systemPatterns = String.raw`
  boot proc sys (?:var/)?run/(?!media|secrets|user)[^/]+ (?:usr/)?lib/(?:modules|systemd)
  dev/(?:block|mapper|r?disk\w*|(?:[hsv]|xv)d[a-z]\d*|(?:dm-|loop|mmcblk|nvme)[\w-]+)
  usr/(?:local/)?share/(?:ca-certificates|keyrings) var/(?:backups|cache|crash|lib|log|mail|snap|spool)
  etc/(?:apk|apt|containerd|cron\.\w+|default|docker|exports|firewalld|hostname|iptables|issue|machine-id|mtab|netplan|network|runlevels)
  etc/(?:security|selinux|ssh|sysconfig|systemd|udev|ufw|\w+[-_](?:release|version))
  etc/(?:conf|init|logrotate|modprobe|modules-load|profile|rc\w?|rsyslog|sudoers|sysctl|yum\.repos)\.d`;

/** Matches system paths. A simulated machine has its own files there, so the user's real files don't apply. */
export const systemPath = new RegExp(`^/(?:${systemPatterns.trim().split(/\s+/).join('|')})(?:/|$)`);

/**
 * Returns true if a path is in an installed package's folder, such as `/etc/nginx`. A folder counts if the machine has
 * a program, documentation or data of the same name.
 */
export function belongsToPackage(files: Files, path: string): boolean {
  const [folder, name] = /^\/(?:etc|usr\/(?:lib|share))\/([^/]+)/.exec(path) ?? [];
  const places = ['/usr/bin', '/usr/sbin', '/usr/share/doc', '/var/lib'];
  return folder !== undefined && places.some((place) => files.exists(`${place}/${name}`)) && files.isFolder(folder);
}

/** Wraps files so that the paths that match `isHidden` appear not to exist. */
export function withHidden(files: Files, isHidden: (path: string) => boolean): Files {
  const none = new FileSystem();
  const at = (path: string): Files => (isHidden(path) ? none : files);
  return {
    ...files,
    read: (path) => at(path).read(path),
    stat: (path, link) => at(path).stat(path, link),
    readLink: (path) => at(path).readLink(path),
    isFolder: (path) => at(path).isFolder(path),
    exists: (path) => at(path).exists(path),
    list: (path) =>
      at(path)
        .list(path)
        .filter((name) => !isHidden(`${path === '/' ? '' : path}/${name}`)),
  };
}

/** Matches the entries of the folders in which an administrator installs programs, settings and data. */
const installed =
  /^\/(?:(?:etc|home|media|mnt|opt|srv|usr\/local|var(?:\/lib)?)\/|(?!(?:s?bin|dev|home|lib\d*|root|run|tmp|usr)(?:\/|$)))[^/]+/;

/**
 * Returns true if a path belongs to software that is installed on the user's real machine. An installation folder that
 * contains one of `folders` doesn't count.
 */
export function isInstalled(path: string, folders: readonly string[]): boolean {
  const entry = installed.exec(path)?.[0];
  return entry !== undefined && !folders.some((folder) => isAtOrBelow(folder, entry));
}

/**
 * Wraps files so that, in a simulation, the current account's files appear to belong to the machine's first user
 * (1000).
 */
export function withFirstUser(files: Files, isSimulated: () => boolean): Files {
  const own = process.getuid?.() ?? 0;
  if (own === 0) return files;
  return {
    ...files,
    stat(path, link) {
      const facts = files.stat(path, link);
      return facts?.uid === own && isSimulated() ? { ...facts, uid: 1_000, gid: 1_000 } : facts;
    },
  };
}

/** Adds the empty folders that scripts expect on Linux to the files of Windows. */
export function withLinuxFolders(files: Files): Files {
  const usual = new FileSystem();
  for (const folder of 'bin dev/shm etc home media mnt opt root run srv usr/bin usr/local/bin usr/share var/tmp'.split(
    ' ',
  ))
    usual.makeFolder(`/${folder}`);
  const at = (path: string): Files => (usual.exists(path) ? usual : files);
  return {
    ...files,
    stat: (path, link) => at(path).stat(path, link),
    resolve: (path) => at(path).resolve(path),
    isFolder: (path) => at(path).isFolder(path),
    exists: (path) => at(path).exists(path),
    list: (path) => at(path).list(path),
  };
}
