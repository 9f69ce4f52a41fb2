import type { LabFiles, LabFingerprints, LabWrittenFiles } from '../../api';
import { isAppended, isLink, isOwned } from '../../api';
import { mountTable, readShares } from '../../formats/mount-table';
import {
  addressesFile,
  isAtOrBelow,
  isInVolume,
  pathsOverlap,
  raftLogFile,
  reloadMark,
  restoredMark,
  syncedFile,
} from '../../formats/paths';
import type { Micros } from '../runtime';
import { second } from '../runtime';
import type { MountedFiles } from '../unix/files/file-system';
import { FileSystem } from '../unix/files/file-system';
import type { StoredFiles } from '../unix/files/stored-files';
import { FileCopies } from './copies';
import { serviceFiles, serviceText } from './engine-settings';
import { programFile, systemFiles } from './images/system-files';
import { MountChanges } from './mount-changes';
import { systemSettings } from './system-settings';

/** The engine's own files in its volumes folder. */
const besideVolumes = ['backingFsBlockDev', 'metadata.db'].map((name) => `/var/lib/docker/volumes/${name}`);
const emptyFiles = [
  ...besideVolumes,
  ...['/var/run/docker.sock', '/run/docker.sock', '/run/containerd/containerd.sock', '/etc/localtime'],
  ...['/dev/null', '/dev/kmsg', '/dev/fuse', '/dev/net/tun', '/etc/profile', '/etc/shadow'],
  ...['/var/log/auth.log', '/var/log/syslog', '/var/run/utmp'],
];
const folders = `
  /bin /boot /cgroup /dev /dev/bus/usb /dev/disk /dev/mapper /dev/shm /etc/apt/keyrings /etc/apt/sources.list.d
  /etc/cron.d /etc/default /etc/docker /etc/init.d /etc/logrotate.d /etc/modules-load.d /etc/profile.d /etc/rsyslog.d
  /etc/security/limits.d /etc/ssh /etc/ssl /etc/ssl/certs /etc/ssl/private /etc/sudoers.d /etc/sysctl.d
  /etc/systemd/system /etc/yum.repos.d /home /lib /lib/modules /lib64 /media /mnt /opt /proc /proc/net /root /run /run/dbus /run/lock
  /run/shm /run/systemd /run/udev /run/user /sbin /srv /sys /sys/block /sys/class /sys/devices /sys/fs/bpf /sys/fs/cgroup
  /proc/sys/fs/inotify /proc/sys/kernel /proc/sys/net/bridge /proc/sys/net/core /proc/sys/net/netfilter /proc/sys/vm
  /proc/sys/net/ipv4/conf/all /proc/sys/net/ipv4/conf/default /proc/sys/net/ipv4/vs /proc/sys/net/ipv6/conf/all
  /proc/sys/net/ipv6/conf/default /etc/ufw/applications.d /run/systemd/system
  /sys/class/net/docker0 /sys/class/net/eth0 /sys/class/net/lo
  /sys/kernel/debug /tmp /usr /usr/bin /usr/local/bin /usr/local/lib /usr/local/share/ca-certificates /usr/sbin
  /usr/share/ca-certificates /usr/share/zoneinfo /usr/src /var/backups /var/cache /var/crash /var/lib/apt
  /var/lib/dbus /var/lib/docker /var/lib/docker/containers /var/lib/docker/volumes /var/lib/dpkg /var/lib/systemd
  /var/lib/docker/buildkit /var/lib/docker/image /var/lib/docker/network /var/lib/docker/overlay2
  /var/lib/containerd /var/lib/containerd/io.containerd.content.v1.content
  /var/lib/docker/plugins /var/lib/docker/runtimes /var/lib/docker/tmp
  /etc/apt/apt.conf.d /etc/apt/preferences.d /etc/apt/trusted.gpg.d /etc/bash_completion.d /etc/cron.daily /etc/cron.hourly
  /etc/cron.monthly /etc/cron.weekly /etc/modprobe.d /etc/network/interfaces.d /etc/opt /etc/skel /etc/ssh/sshd_config.d
  /etc/systemd/network /etc/tmpfiles.d /etc/udev/rules.d /etc/update-motd.d /usr/local/etc /usr/local/include /usr/local/sbin
  /usr/local/src /usr/share/keyrings /var/lib/docker/swarm /var/local /var/lock /var/opt
  /var/log /var/log/journal /var/mail /var/run /var/spool /var/tmp`
  .trim()
  .split(/\s+/);

const debian = systemFiles('debian');
const ofDebian = (...paths: readonly string[]) => paths.map((path) => [path, debian[path] ?? ''] as const);

/** Files that identify a machine's operating system. */
const identity = new Map([
  ...ofDebian('/etc/debian_version', '/etc/issue', '/etc/os-release'),
  ['/etc/machine-id', '4c4c4544005a4d10804bb4c04f4a5931\n'],
]);

/** The files that every machine has, in one map that all machines share. */
const common: ReadonlyMap<string, string> = new Map([
  ...folders.map((path) => [`${path}/`, ''] as const),
  ...emptyFiles.map((path) => [path, ''] as const),
  // The `docker` and `docker-compose` binaries exist on the host so that containers can bind-mount them.
  ...['/usr/bin', '/usr/local/bin'].flatMap((at) =>
    ['docker', 'docker-compose'].map((name) => [`${at}/${name}`, programFile] as const),
  ),
  ['/etc/resolv.conf', 'nameserver 192.168.99.1\n'],
  ['/etc/timezone', 'Etc/UTC\n'],
  ...identity,
  ...ofDebian('/etc/passwd', '/etc/group'),
  [serviceFiles[0]!, serviceText],
  ...Object.entries(systemSettings),
]);
const links: ReadonlyMap<string, string> = new Map([['/lib/systemd', '/usr/lib/systemd']]);

/**
 * Paths that count as written when the disk is created, so that they are sent to any shell on the machine. A shell has
 * its own programs and home folders, but lacks these paths.
 */
const firstWritten: ReadonlySet<string> = new Set([
  ...['/etc/hosts', '/etc/resolv.conf', '/var/log/auth.log', '/var/log/syslog'],
  ...['/etc/group', '/etc/hostname', '/etc/localtime', '/etc/passwd', '/etc/profile', '/etc/shadow', '/etc/timezone'],
  ...identity.keys(),
  ...besideVolumes,
  ...folders.filter((path) => !/^\/(?:home|root|tmp)$/.test(path)),
  ...serviceFiles,
  ...Object.keys(systemSettings),
]);

/** The folder with an engine's swarm state. A machine that loses it is no longer in the swarm. */
const swarmFolder = '/var/lib/docker/swarm';
const nodeFiles = [
  'certificates/swarm-node.crt',
  'certificates/swarm-node.key',
  'certificates/swarm-root-ca.crt',
  'worker/tasks.db',
];
const wal = raftLogFile.slice(swarmFolder.length + 1);
const managerFiles = ['raft/snap-v3-encrypted/', wal];
/**
 * The file in which the engine notes the first line of its raft log, to recognise later whether a user replaced the
 * log.
 */
const ownLog = '/run/docker/swarm.sum';

export const volumeFolder = (name: string): string => `/var/lib/docker/volumes/${name}/_data`;

export interface StoredDisk extends StoredFiles {
  readonly copies?: LabFingerprints;
}

/** A machine's own disk. It is the source of bind mounts, and volumes are mounted in it. */
export class HostDisk {
  /** The disk's mounts: other machines' shares first, then volumes. */
  readonly #mounts: MountedFiles[] = [];
  #shares: readonly MountedFiles[] = [];
  /** Paths that were ever seen in a share or under its mount point. Other machines change them without notification. */
  readonly #shared = new Set<string>();
  /**
   * The last seen version of each path in Vagrant's shared folders. `at` is the sequence number at which that version
   * was first seen.
   */
  readonly #seen = new Map<string, { readonly at: number; readonly facts: string; readonly content: unknown }>();
  readonly files = new FileSystem({ base: common, links, mounts: this.#mounts });
  readonly changes = new MountChanges(this.files);
  readonly copies = new FileCopies(this.files);
  diskAt: (address: string) => HostDisk | undefined = () => undefined;
  /** The paths that containers wrote, oldest first, with their sequence numbers. */
  readonly #written = new Map<string, number>();
  /** The paths that containers removed, with the sequence number of the removal. */
  readonly #removed = new Map<string, number>();
  /** The paths that shells wrote, each with the write's sequence number and the shell's ID. */
  readonly #shellWrites = new Map<string, readonly [number: number, shell: string]>();
  /** The sequence number of the last write to the disk. The paths in `firstWritten` have number 1. */
  #count = 1;
  /** The path that `give` is currently writing. That write needn't be reported back to the client that sent it. */
  #giving: string | undefined;
  /** A text that identifies this disk in the cluster's current history; see `LabDiskMark`. */
  mark: string | undefined;
  /** Called when a command renames the machine, adds addresses or reloads its engine. */
  onName: () => void = () => {};

  constructor(
    hostname: string,
    private readonly address: string,
    others: readonly string[] = [],
  ) {
    const names = `127.0.0.1\tlocalhost\n${address}\t${hostname}\n\n::1     localhost ip6-localhost ip6-loopback\n`;
    this.files.write('/etc/hosts', names);
    this.files.write('/etc/hostname', `${hostname}\n`);
    for (const path of others) if (!this.files.exists(path)) this.files.makeFolder(path);
    this.files.onChange = (path) => this.#recordWrite(path);
  }

  get hostname(): string | undefined {
    return this.files.read('/etc/hostname')?.trim() || undefined;
  }

  /** The machine's additional addresses, such as `10.0.0.2/24`. */
  get moreAddresses(): readonly string[] {
    return this.files.read(addressesFile)?.match(/^(?:\d{1,3}\.){3}\d{1,3}\/\d\d?$/gm) ?? [];
  }

  get hasSwarm(): boolean {
    return this.files.exists(`${swarmFolder}/docker-state.json`);
  }

  /**
   * Recreates the subfolders of the engine's or containerd's data root, as these daemons do when they start. Returns
   * true if all subfolders were missing.
   */
  renew(root: string): boolean {
    const own = folders.filter((path) => path.startsWith(`${root}/`));
    // Ignore three subfolders: `volumes` and `containers` exist as long as the engine has volumes or logs, and `swarm`
    // is checked separately.
    const isThere = (path: string) => !/\/(?:containers|swarm|volumes)$/.test(path) && this.files.exists(path);
    if (this.files.readLink(root) !== undefined || own.some(isThere)) return false;
    for (const path of own) this.files.makeFolder(path);
    return true;
  }

  /** Writes the swarm folder for a role, or empties it if the engine is in no swarm. */
  keepSwarm(role: 'manager' | 'worker' | undefined): void {
    this.files.remove(swarmFolder);
    this.files.makeFolder(swarmFolder);
    if (role === undefined) return;
    for (const name of ['docker-state.json', 'state.json']) this.files.write(`${swarmFolder}/${name}`, '{}\n');
    for (const name of [...nodeFiles, ...(role === 'manager' ? managerFiles : [])]) {
      if (name.endsWith('/')) this.files.makeFolder(`${swarmFolder}/${name.slice(0, -1)}`);
      else this.files.write(`${swarmFolder}/${name}`, '');
    }
    this.files.change(`${swarmFolder}/certificates/swarm-node.key`, { mode: 0o600 });
  }

  /**
   * The content of a manager's raft log file. It is empty while the manager runs, unless a user has replaced the file.
   */
  get raftLog(): string {
    return this.files.read(`${swarmFolder}/${wal}`) ?? '';
  }

  /** True if the raft log is the one that the engine wrote when it stopped. */
  get hasOwnRaftLog(): boolean {
    return this.raftLog.split('\n', 1)[0] === this.files.read(ownLog);
  }

  keepRaftLog(text: string): void {
    if (!this.files.exists(`${swarmFolder}/${wal}`)) return;
    this.files.write(`${swarmFolder}/${wal}`, text);
    if (text === '') this.files.remove(ownLog);
    else this.files.write(ownLog, text.split('\n', 1)[0]!);
  }

  get state(): StoredDisk {
    const copies = this.copies.state;
    return { ...this.files.state(), ...(copies && { copies }) };
  }

  restore(stored: StoredDisk): void {
    this.files.restore(stored);
    this.copies.restore(stored.copies);
    this.#mountShares();
  }

  /** Mounts the other machines' folders that the mount table lists. */
  #mountShares(): void {
    const serverOf = (address: string, source: string): FileSystem => {
      const server = this.diskAt(address);
      // An NFS server doesn't re-export folders that it has mounted itself, which prevents lookup cycles.
      return server && !server.#shares.some(({ target }) => pathsOverlap(target, source))
        ? server.files
        : new FileSystem();
    };
    const shares = readShares(this.files.read(mountTable))
      .filter(({ address, target, source }) => address !== this.address || !pathsOverlap(target, source))
      .map(({ target, address, source }) => ({
        target,
        get files() {
          return serverOf(address, source);
        },
        source: source === '/' ? '' : source,
        readOnly: false,
      }));
    for (const { target } of shares) this.#walk(target);
    this.#mounts.splice(0, this.#shares.length, ...shares);
    this.#shares = shares;
  }

  #walk(path: string, found = this.#shared): void {
    found.add(path);
    if (this.files.stat(path, true)?.kind === 'folder')
      for (const name of this.files.list(path)) this.#walk(`${path}/${name}`, found);
  }

  showVolume(name: string, files: FileSystem): void {
    const target = volumeFolder(name);
    this.#mounts.push({ target, files, source: '', readOnly: false });
    files.onChange = (path) => this.#recordWrite(path === '/' ? target : target + path, files.exists(path));
    this.#recordWrite(target);
  }

  /**
   * Makes a container's folder visible at the same path on the machine that runs inside that container (`docker:dind`).
   */
  showFolder(target: string, files: FileSystem): void {
    const at = this.#mounts.findIndex((mount) => mount.source === target && mount.target === target);
    this.#mounts.splice(at < 0 ? this.#mounts.length : at, 1, { target, files, source: target, readOnly: false });
  }

  hideVolume(name: string): void {
    const target = volumeFolder(name);
    const at = this.#mounts.findLastIndex((volume) => volume.target === target);
    if (at >= 0) this.#mounts.splice(at, 1);
    this.#recordWrite(target);
  }

  /** Writes a user's file to the disk: a text, true for a folder, or null to remove the path. */
  give(path: string, file: LabFiles[string], now: Micros = 0, shell?: string): void {
    if (shell !== undefined) this.#shellWrites.set(path, [++this.#count, shell]);
    this.#giving = path;
    if (file !== true) this.changes.forget(path, file === null);
    try {
      const isFolder = file === true || (isOwned(file) && file.text === undefined);
      // A file may replace a folder that the engine created for a mount, and a folder may replace a file.
      if (file !== null && this.files.stat(path, true)?.kind === (isFolder ? 'file' : 'folder') && !isLink(file))
        this.files.remove(path);
      const added = file === null || isLink(file) || isOwned(file) ? [] : this.#missing(path);
      if (file === null) this.files.remove(path);
      else if (file === true) {
        const isNew = !this.files.isFolder(path);
        this.files.makeFolder(path);
        if (isNew) this.files.change(path, { modified: now });
      } else if (isLink(file)) {
        this.files.remove(path);
        this.files.link(path, file.link);
        // Every time zone file is assumed to exist, since containers mount /etc/localtime.
        if (file.link.startsWith('/usr/share/zoneinfo/') && !this.files.exists(path)) this.files.write(path, '');
      } else if (isOwned(file)) {
        const { mode, uid, gid, modified } = file.facts;
        if (file.text === undefined) this.files.makeFolder(path);
        else this.files.write(path, this.#mergeAppended(path, file, file.text));
        this.files.change(path, { mode, uid, gid, modified });
      } else {
        const { text, age = 0, ...facts } = typeof file === 'string' ? { text: file } : file;
        this.files.write(path, this.#mergeAppended(path, file, text));
        this.files.change(path, {
          ...('mode' in facts && { mode: facts.mode }),
          modified: Math.max(0, now - age * second),
        });
      }
      for (const addedPath of added) this.#assignOwner(addedPath);
    } finally {
      this.#giving = undefined;
    }
    if (path === `${swarmFolder}/${wal}` && file !== null && this.raftLog === '') this.files.write(restoredMark, '');
  }

  /** Returns the text of a user's file, merged with what containers have appended meanwhile. */
  #mergeAppended(path: string, file: LabFiles[string], text: string): string {
    if (!isAppended(file)) return text;
    const own = this.files.read(path) ?? '';
    return own.length < file.known ? text : own + text.slice(file.known);
  }

  /** Returns those of a path and its parent folders that don't exist, outermost first. */
  #missing(path: string): readonly string[] {
    return path === '' || this.files.exists(path) ? [] : [...this.#missing(path.replace(/\/[^/]*$/, '')), path];
  }

  /** Guesses the owner of a user's new file: the owner of its folder, or UID 1000 for a home folder. */
  #assignOwner(path: string): void {
    const folder = path.replace(/\/[^/]*$/, '');
    const { uid = 0, gid = 0 } = /^\/(?:home|Users)$/.test(folder)
      ? { uid: 1_000, gid: 1_000 }
      : (this.files.stat(folder || '/') ?? {});
    if (uid !== 0 && !isInVolume(path)) this.files.change(path, { uid, gid });
  }

  /** A volume passes `exists`, because a lookup on this disk would search all its mounts. */
  #recordWrite(path: string, exists?: boolean): void {
    if (path === '/etc/hostname' || path === addressesFile || path === reloadMark) this.onName();
    if (path === mountTable) this.#mountShares();
    // A write that came from a user is recorded only if the path was written before, for example by a container.
    if (path === this.#giving && !this.#written.has(path) && !firstWritten.has(path)) return;
    // Don't record a user's change to /var/lib/docker or its `volumes` folder. Mounted volumes keep both in existence
    // here, so recording them would make them reappear after the user has moved them.
    if (path === this.#giving && /^\/var\/lib\/docker(?:\/volumes)?$/.test(path)) return;
    this.#written.delete(path);
    this.#written.set(path, ++this.#count);
    if (!exists && !this.files.exists(path)) this.#removed.set(path, this.#count);
  }

  /** Returns the files that were written after `number`, a sequence number that an earlier call returned. */
  writtenSince(number: number, shell?: string): LabWrittenFiles {
    const files: Record<string, LabFiles[string]> = {};
    const since = number > this.#count ? 0 : number;
    for (const { target } of this.#shares) this.#walk(target);
    // Send all shared folders except Vagrant's in full each time, because a shell keeps no copy of a file that equals
    // the user's own.
    const ofVagrant = readShares(this.files.read(mountTable)).filter(({ device }) => device === 'vagrant');
    const isKnown = (path: string): boolean =>
      ofVagrant.some(({ target }) => isAtOrBelow(path, target)) &&
      this.#firstSeen(path) <= since &&
      !this.#isReplaced(path, since);
    // Sorting puts folders before their files.
    for (const path of [...this.#shared].sort()) if (!isKnown(path)) files[path] = this.#toLabFile(path);
    const synced = (since < 1 && shell !== undefined && this.files.read(syncedFile)?.match(/^\/[^/\n].*/gm)) || [];
    for (const source of synced) this.#recoverSyncedWrites(source);
    const paths = new Set<string>();
    // A first call lists all files in volumes, since a restored swarm has no record of their writes.
    if (since < 1) for (const { target } of this.#mounts) if (isInVolume(target)) this.#walk(target, paths);
    if (since < 1) for (const path of firstWritten) files[path] = this.#toLabFile(path);
    for (const [path, at] of this.#written) if (at > since) paths.add(path);
    for (const path of [...paths].sort()) files[path] = this.#toLabFile(path, (this.#removed.get(path) ?? 0) > since);
    if (shell === undefined) return { to: this.#count, files };
    const others = this.#writtenByOtherShells(since, shell).filter((path) => !(path in files));
    const inSynced = Object.keys(files).filter((path) => synced.some((source) => isAtOrBelow(path, source)));
    return {
      to: this.#count,
      files,
      others: Object.fromEntries(others.sort().map((path) => [path, this.#toLabFile(path)])),
      ...(inSynced.length > 0 && {
        prints: Object.fromEntries(inSynced.map((path) => [path, this.copies.get(path) ?? null])),
      }),
    };
  }

  /** Returns the sequence number at which the current version of a path in a share was first seen. */
  #firstSeen(path: string): number {
    const { kind, mode, uid, gid, modified, target } = this.files.stat(path, true) ?? {};
    const facts = `${kind} ${mode} ${uid} ${gid} ${modified} ${target}`;
    // Compare the stored bytes by reference, since decoding them to text is slow.
    const origin = kind === 'file' ? this.files.origin(path) : undefined;
    const content = origin && (origin.files.written.get(origin.path) || this.files.read(path));
    const seen = this.#seen.get(path);
    if (seen?.facts === facts && seen.content === content) return seen.at;
    this.#seen.set(path, { at: ++this.#count, facts, content });
    return this.#count;
  }

  /**
   * Returns true if a shell's view of a path may have changed after the sequence number `since`, because a shell wrote
   * there or a parent folder was removed.
   */
  #isReplaced(path: string, since: number): boolean {
    for (let at = path; at !== ''; at = at.slice(0, at.lastIndexOf('/')))
      if ((this.#removed.get(at) ?? 0) > since || (this.#shellWrites.get(at)?.[0] ?? 0) > since) return true;
    return false;
  }

  /**
   * Compares fingerprints to find the files that machines wrote in a synced folder, since a stored swarm doesn't record
   * those writes. The files then count as written from the start.
   */
  #recoverSyncedWrites(source: string): void {
    const paths = new Set(Object.keys(this.copies.at(source)));
    this.#walk(source, paths);
    for (const path of paths) if (!this.#written.has(path) && this.copies.isChanged(path)) this.#written.set(path, 1);
  }

  /**
   * Returns the paths that other shells wrote. A stored swarm doesn't record writers, so a new shell gets all paths.
   */
  #writtenByOtherShells(since: number, shell: string): string[] {
    if (since > 0)
      return [...this.#shellWrites].flatMap(([path, [at, by]]) => (at > since && by !== shell ? path : []));
    const { files = {}, folders = [], links = {} } = this.files.state();
    return [...Object.keys(files), ...folders, ...Object.keys(links)];
  }

  #toLabFile(path: string, anew = false): LabFiles[string] {
    const link = this.files.readLink(path);
    if (link !== undefined) return { link };
    const stat = this.files.stat(path);
    if (!stat) return null;
    const { kind, mode, uid, gid, modified } = stat;
    const facts = { mode, uid, gid, modified };
    return kind === 'folder' ? { facts, anew } : { facts, text: this.files.read(path) ?? '' };
  }
}
