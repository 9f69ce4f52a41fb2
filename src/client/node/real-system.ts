import { isAtOrBelow } from '../../formats/paths';
import type { Files } from '../../unix/files';
import { FileSystem } from '../../unix/files/file-system';

/** Patterns of paths that describe a running system, with its packages, services and disks. */
const ofSystem = String.raw`
  boot proc sys (?:var/)?run/(?!media|secrets|user)[^/]+ (?:usr/)?lib/(?:modules|systemd)
  dev/(?:block|mapper|r?disk\w*|(?:[hsv]|xv)d[a-z]\d*|(?:dm-|loop|mmcblk|nvme)[\w-]+)
  usr/(?:local/)?share/(?:ca-certificates|keyrings) var/(?:backups|cache|crash|lib|log|mail|snap|spool)
  etc/(?:apk|apt|containerd|cron\.\w+|default|docker|exports|firewalld|hostname|iptables|issue|machine-id|mtab|netplan|network|runlevels)
  etc/(?:security|selinux|ssh|sysconfig|systemd|udev|ufw|\w+[-_](?:release|version))
  etc/(?:conf|init|logrotate|modprobe|modules-load|profile|rc\w?|rsyslog|sudoers|sysctl|yum\.repos)\.d`;

/** The user's real files at these paths say nothing about a simulated machine, which has its own. */
export const systemPath = new RegExp(`^/(?:${ofSystem.trim().split(/\s+/).join('|')})(?:/|$)`);

/** Whether a path is in a folder of a package, such as `/etc/nginx`: the machine has a program, documents or data of that folder's name. */
export function isOfPackage(files: Files, path: string): boolean {
  const [folder, name] = /^\/(?:etc|usr\/(?:lib|share))\/([^/]+)/.exec(path) ?? [];
  const places = ['/usr/bin', '/usr/sbin', '/usr/share/doc', '/var/lib'];
  return folder !== undefined && places.some((place) => files.exists(`${place}/${name}`)) && files.isFolder(folder);
}

/** The same files, in which readers find nothing at the paths that `isHidden` takes. */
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

/** The folders in which a machine's owner puts programs, settings and data, up to the name of one entry. */
const installed =
  /^\/(?:(?:etc|home|media|mnt|opt|srv|usr\/local|var(?:\/lib)?)\/|(?!(?:s?bin|dev|home|lib\d*|root|run|tmp|usr)(?:\/|$)))[^/]+/;

/** Whether a path belongs to something that the user's machine alone has installed. An entry with one of `folders` in it doesn't. */
export function isInstalled(path: string, folders: readonly string[]): boolean {
  const entry = installed.exec(path)?.[0];
  return entry !== undefined && !folders.some((folder) => isAtOrBelow(folder, entry));
}

/** The same files, of which those of the account that runs this program belong to a simulated machine's first user. */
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

/** The files of Windows, beside the empty folders that scripts expect of any machine with Linux. */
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
