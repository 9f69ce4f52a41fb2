import { longestText } from '../../formats/lazy-bytes';
import { mountTable } from '../../formats/mount-table';
import { contentOf } from '../../formats/octets';
import { bootMark } from '../../formats/paths';
import { second } from '../../simulation/runtime';
import { hashText } from '../../simulation/runtime/hash';
import type { Process } from '../../simulation/unix';
import type { Files } from '../../simulation/unix/files';
import type { FileFacts, FileStat } from '../../simulation/unix/files/file-facts';
import { pipeBit } from '../../simulation/unix/files/file-facts';
import { FileSystem } from '../../simulation/unix/files/file-system';
import { hardwareFile, usualMachine } from '../../simulation/unix/machine';
import { endlessReadSize } from '../../simulation/unix/programs/chance';
import { mountsText } from '../../simulation/unix/programs/files/mount';
import { defaultSysctlText } from '../../simulation/unix/programs/system/sysctl';

/**
 * The paths of the Docker socket. They always mean the simulated node's socket, whatever the real machine has there.
 */
const sockets: readonly string[] = ['/var/run/docker.sock', '/run/docker.sock'];

/** The methods of `Files` that are simply forwarded. Each takes a path as its first argument. */
const functions = [
  ...['write', 'isWritten', 'link', 'readLink', 'resolve', 'rename', 'makeFolder', 'isFolder', 'exists', 'list'],
] as const;

/** Returns the first bytes of an endless device such as `/dev/zero`, or undefined for other paths. */
function ofDevice(path: string): string | undefined {
  if (path === '/dev/zero') return '\0'.repeat(endlessReadSize);
  return /^\/dev\/u?random$/.test(path)
    ? contentOf(crypto.getRandomValues(new Uint8Array(endlessReadSize)))
    : undefined;
}

/** Adds the shell's own `/dev/fd` to a machine's files, for `diff <(one) <(other)`. */
export function withDescriptors(files: Files, isReal = () => false): Files {
  const own = new FileSystem();
  for (const path of sockets) own.write(path, '');
  const at = (path: string): Files =>
    path.startsWith('/dev/fd/') || (sockets.includes(path) && !isReal()) ? own : files;
  const whole = Object.fromEntries(
    functions.map((name) => [
      name,
      (path: string, ...rest: unknown[]) =>
        (at(path)[name as keyof Files] as (...all: unknown[]) => unknown)(path, ...rest),
    ]),
  );
  const append = (path: string, text: string): void => {
    const where = at(path);
    if (where.append) where.append(path, text);
    else where.write(path, (where.read(path) ?? '') + text);
  };
  const read = (path: string): string | undefined => ofDevice(path) ?? at(path).read(path);
  // The paths of named pipes. They are plain files on disk, and only this shell sees them as pipes.
  const pipes = new Set<string>();
  const marked = (path: string, link?: boolean): FileStat | undefined => {
    const stat = at(path).stat(path, link);
    return stat?.kind === 'file' && pipes.has(path) ? { ...stat, kind: 'pipe' } : stat;
  };
  const { rename, ...others } = whole;
  const { elsewhere, showAtHome, keepFolder, spare, inLogin } = files;
  return {
    ...others,
    stat: marked,
    change: (path: string, facts: FileFacts) => {
      const { mode = 0 } = facts;
      if (mode & pipeBit) pipes.add(path);
      at(path).change(path, mode & pipeBit ? { ...facts, mode: mode & ~pipeBit } : facts);
    },
    remove: (path: string) => {
      pipes.delete(path);
      return at(path).remove(path);
    },
    read,
    append,
    ...(files.rename && { rename }),
    denies: (path: string, bit: 1 | 2 | 4) => at(path).denies?.(path, bit) ?? false,
    // Return raw bytes only for long files. Short ones are read as text, because the shell substitutes its own content
    // for some of them.
    farBytes: (path: string) =>
      (at(path).stat(path)?.size ?? 0) > longestText ? at(path).farBytes?.(path) : undefined,
    ...(elsewhere && { elsewhere }),
    ...(showAtHome && { showAtHome }),
    ...(keepFolder && { keepFolder }),
    ...(spare && { spare }),
    ...(inLogin && { inLogin }),
  } as unknown as Files;
}

/** Adds a pipe at a path to a file system. Only the first read gets its text. */
export function withPipeAt(files: Files, pipe: string, text: string): Files {
  const left = [text];
  return { ...files, read: (path) => (path === pipe ? left.pop() : undefined) ?? files.read(path) };
}

/**
 * The file that marks a container. It is hidden on simulated machines, since Swarmscope itself may run in a container.
 */
const ofContainers = '/.dockerenv';

/** Matches the folder in which the engine keeps one file per network namespace. */
export const namespaceFolder = /^(?:\/var)?\/run\/docker\/netns$/;
const folder: FileStat = { kind: 'folder', size: 0, mode: 0o755, uid: 0, gid: 0, modified: 0 };

/**
 * Generates a file of `/proc`, or returns undefined for an unknown one. `age` is the machine's uptime in microseconds.
 */
function kernelFile(path: string, age: number): string | undefined {
  if (path === '/proc/loadavg') return '0.00 0.00 0.00 1/100 2300\n';
  if (path === '/proc/uptime') return `${(age / second).toFixed(2)} ${(age / second).toFixed(2)}\n`;
  if (path === '/proc/stat') {
    // CPU times are in hundredths of a second, and nearly all of them are idle time.
    const ticks = Math.floor((age * 100 * usualMachine.cpus) / second);
    return `cpu  ${Math.floor(ticks / 300)} 0 ${Math.floor(ticks / 300)} ${ticks} 0 0 0 0 0 0\n`;
  }
  if (path === '/proc/1/comm') return 'systemd\n';
  if (path === '/proc/1/cgroup') return '0::/init.scope\n';
  if (path === '/proc/sys/kernel/random/uuid') return `${crypto.randomUUID()}\n`;
  return defaultSysctlText(path) ?? hardwareFile(path.slice(6), usualMachine);
}

/** Kernel settings that list their choices when read, with the last written one in brackets. */
const choices: Readonly<Record<string, string>> = {
  '/sys/kernel/mm/transparent_hugepage/defrag': 'always defer defer+madvise madvise never\n',
  '/sys/kernel/mm/transparent_hugepage/enabled': 'always madvise never\n',
};

/**
 * Returns the time of a machine's last boot. In a shared swarm the boot file is empty, so init's start time is used.
 */
export const bootTime = ({
  fs,
  sim,
  processes,
}: Pick<Process, 'sim' | 'processes'> & { fs: Pick<Files, 'read'> }): number =>
  Number(fs.read(bootMark)) || (processes.get(1)?.started ?? sim.now);

/** Derives the kernel's `boot_id` for one boot of a machine. */
function bootId(start: string): string {
  const digits = [1, 2, 3, 4].map((seed) => hashText(start, seed).toString(16).padStart(8, '0')).join('');
  return digits.replace(/(.{8})(.{4}).(.{3}).(.{3})/, '$1-$2-4$3-8$4-');
}

/** Adds the `docker` group to the text of `/etc/group`, as Docker's package does. */
function withDocker(groups = 'root:x:0:\n'): string {
  let number = 998;
  while (groups.includes(`:${number}:`)) number--;
  return /^docker:/m.test(groups) ? groups : `${groups}docker:x:${number}:\n`;
}

/** Adds the login user to the groups `sudo` and `docker`. */
const withRights = (groups: string, user = 'root'): string =>
  user === 'root' ? groups : groups.replace(/^(?:sudo|docker):[^:]*:\d+:$/gm, (line) => line + user);

/** Adds the login user to the text of `/etc/passwd` or `/etc/group`, replacing the entry with ID 1000. */
function withUser(text = '', user: string | undefined, rest: string): string {
  if (user === undefined || user === 'root' || `\n${text}`.includes(`\n${user}:`)) return text;
  return `${text.replace(/^[^:]*:[^:]*:1000:.*\n?/m, '')}${user}:x:1000:${rest}\n`;
}

/**
 * Adds a simulated machine's system files, such as `/proc` and the Docker socket, for the shell's own machine or a
 * login's. `hostname` applies unless the disk has `/etc/hostname`, and `user` gets an account.
 */
export function withMachineFiles(
  files: Files,
  { sim, processes }: Pick<Process, 'sim' | 'processes'>,
  hostname: string,
  user?: string,
): Files {
  let socketMode = 0o660;
  const socket = (): FileStat => {
    const gid = Number(/^docker:.*?:(\d+)/m.exec(withDocker(files.read('/etc/group')))?.[1]);
    return { kind: 'socket', size: 0, mode: socketMode, uid: 0, gid, modified: 0 };
  };
  /** Returns true for a virtual folder: the engine's folder of network namespaces, or a process's folder in `/proc`. */
  const isMade = (path: string, link = false) =>
    /^\/proc\/\d+$/.test(path)
      ? processes.get(Number(path.slice(6))) !== undefined
      : path.includes('/netns') && namespaceFolder.test(link ? path : files.resolve(path));
  const noting =
    <Content>(write: (path: string, content: Content) => void) =>
    (path: string, content: Content) => {
      if (path === '/proc/sysrq-trigger')
        throw new Error('Permission denied in the simulation: use reboot or poweroff');
      write(path, content);
    };
  const name = (): string => files.read('/etc/hostname') ?? `${hostname}\n`;
  const ofKernel = (path: string): string | undefined => {
    if (path === mountTable) {
      // Add the default mounts, because the stored mount table only lists folders mounted from other machines.
      const own = files.read(path) ?? '';
      return /^\S+ \/ /m.test(own) ? own : mountsText({ read: () => undefined }) + own;
    }
    if (Object.hasOwn(choices, path)) {
      const chosen = files.read(path) ?? '';
      return chosen.includes('[')
        ? chosen
        : choices[path]!.replace(/\S+/g, (one) => (one === chosen.trim() ? `[${one}]` : one));
    }
    if (!path.startsWith('/proc/')) return undefined;
    if (/^\/proc\/(?:self\/)?mounts$/.test(path)) return files.read(path) ?? mountsText(files);
    if (path === '/proc/sys/kernel/hostname') return name();
    const started = bootTime({ fs: files, sim, processes });
    if (path === '/proc/sys/kernel/random/boot_id') return `${bootId(`${started} ${hostname}`)}\n`;
    return files.read(path) ?? kernelFile(path, sim.now - started);
  };
  /** A user created by a command is only in the groups that commands have added it to. */
  const isAdded = () => ['/etc/passwd', '/etc/group'].every((path) => files.read(path)?.includes(`\n${user}:`));
  return {
    ...files,
    read(path) {
      if (path.startsWith('/proc/') || path === mountTable || Object.hasOwn(choices, path)) return ofKernel(path);
      if (path === '/etc/group' && isAdded()) return withDocker(files.read(path));
      if (path === '/etc/group') return withRights(withUser(withDocker(files.read(path)), user, ''), user);
      if (path === '/etc/passwd' && user) return withUser(files.read(path), user, `1000::/home/${user}:/bin/bash`);
      return path === '/etc/hostname' ? name() : (ofDevice(path) ?? files.read(path));
    },
    write: noting(files.write),
    ...(files.append && { append: noting(files.append) }),
    change(path, facts) {
      if (sockets.includes(path)) socketMode = facts.mode ?? socketMode;
      else files.change(path, facts);
    },
    exists: (path) =>
      sockets.includes(path) ||
      isMade(path) ||
      ofKernel(path) !== undefined ||
      (path !== ofContainers && files.exists(path)),
    isFolder: (path) => files.isFolder(path) || isMade(path),
    stat(path, link) {
      if (sockets.includes(path)) return socket();
      if (isMade(path, link)) return folder;
      if (ofKernel(path) !== undefined) return { ...folder, kind: 'file', mode: 0o644 };
      return path === ofContainers ? undefined : files.stat(path, link);
    },
  };
}
