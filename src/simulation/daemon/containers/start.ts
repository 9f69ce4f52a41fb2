import type { Profile } from '../../../api';
import { DaemonError } from '../../../api/errors';
import { isAtOrBelow, mountAround, skippedFolders } from '../../../formats/paths';
import { goQuote } from '../../../formats/template/literals';
import { millisecond } from '../../runtime';
import { noInput, Terminal } from '../../unix';
import { FileSystem, normalizePath } from '../../unix/files/file-system';
import { asDaemonError } from '../errors';
import { imageContents, imageFileLayers } from '../images/contents';
import { checkVolumeDevice } from '../volumes/volume-place';
import type { Container, MountPoint } from './container';
import type { ContainerContext } from './context';
import { mountTmpfsVolume, placeOfMount } from './files/mounts';
import { emitVolumeEvents } from './files/volume-events';
import { writeAtStart } from './files/written-at-start';
import { watchHealth } from './health-checks';
import { sendLogs } from './logs/log-forwarding';
import { checkLinks, joinNetworks } from './network/join-networks';
import type { NodePorts } from './network/node-ports';
import { checkAddresses } from './network/node-ports';
import type { ProcessHost } from './processes/container-process';
import { ContainerProcess } from './processes/container-process';
import { mainAtStart, programOf, restartedProgram } from './processes/main-process';
import { resumedServer, serverProgram } from './processes/server-process';
import { deliverSignal } from './processes/signals';
import { commandNotFoundProgram } from './processes/wrapped-failure';
import { checkUser } from './users';
import { runtimeError } from './validation/check-runtime';
import { checkStart } from './validation/check-start';

const first = { first: true };

export interface StartHost extends ProcessHost {
  readonly ports: NodePorts;
  find(reference: string): Container | undefined;
  takePid(): number;
  emit(container: Container, action: string): void;
  ended(container: Container, exitCode: number): void;
}

/** Returns true if an init or the image's entrypoint script starts the main process. */
const isWrapped = ({ hostConfig, argv }: Container, process: ContainerProcess): boolean =>
  Boolean(hostConfig.Init) || process.argv[0] !== argv[0];

/** Host folders in which real machines have more files than simulated ones. */
const systemFolders = /^\/(?:dev|etc|lib|proc|run|sys|usr|var\/run)\//;

/** Returns a task's secrets and configs as bind mounts. */
function taskFileMounts({ id, task }: Container): MountPoint[] {
  return [...(task?.files ?? [])].map(([target, file]) => ({
    type: 'bind',
    source: `/var/lib/docker/containers/${id}/mounts/secrets/${file.id ?? ''}`,
    target,
    readOnly: true,
  }));
}

/** Throws if a mount is nested in a read-only mount that lacks its mount point, which the runtime can't create. */
function checkMountPoints(container: Container, context: ContainerContext): void {
  const { id, mounts } = container;
  const isKnown = ({ type, source, assumed }: MountPoint) =>
    type !== 'bind' || !(assumed || systemFolders.test(`${source}/`));
  const outers = mounts.filter(
    (mount) => mount.readOnly && mount.type !== 'image' && mount.source !== '/' && isKnown(mount),
  );
  if (outers.length === 0) return;
  for (const { type, source, target, volume } of [...mounts, ...taskFileMounts(container)]) {
    const outer = mountAround(mounts, target);
    if (!outer || !outers.includes(outer)) continue;
    const place = placeOfMount(outer, context);
    const isFile = type === 'bind' && !context.hostFiles.isFolder(source);
    let path = outer.target;
    for (const name of target.slice(path.length + 1).split('/')) {
      path += `/${name}`;
      if (outer.type === 'bind' && skippedFolders.has(name)) break;
      if (!place || place.files.exists(place.source + (outer.part ?? '') + path.slice(outer.target.length))) continue;
      const from = volume ? `/var/lib/docker/volumes/${volume.name}/_data` : source || type;
      const call = isFile && path === target ? '' : `mkdirat /var/lib/docker/overlay2/${id}/merged${path}: `;
      const step = context.profile.oldWords
        ? ''
        : `create mountpoint for ${target} mount: make mountpoint ${goQuote(target)}: `;
      const why = `error mounting ${goQuote(from)} to rootfs at ${goQuote(target)}: ${step}${call}read-only file system`;
      throw new DaemonError('system', runtimeError(why, context.profile));
    }
  }
}

/**
 * Throws if a folder is mounted over an image's file, or a file over a folder. `-v` creates a folder for a missing
 * file.
 */
function checkMountKinds(container: Container, { hostFiles, profile }: ContainerContext): void {
  const { mounts, definition } = container;
  const binds = mounts.filter(
    ({ type, source, assumed }) => type === 'bind' && !assumed && !systemFolders.test(source),
  );
  for (const { source, target, makesSource } of [...binds, ...taskFileMounts(container)]) {
    const isWrong = hostFiles.isFolder(source)
      ? makesSource && imageContents(definition).files.has(target)
      : new FileSystem(imageFileLayers(definition)).isFolder(target) &&
        !mounts.some((other) => target.startsWith(`${other.target}/`));
    if (!isWrong) continue;
    const call = profile.oldWords
      ? ''
      : `mount src=${source}, dst=${target}, dstFd=/proc/thread-self/fd/14, flags=MS_BIND|MS_REC: `;
    const why = runtimeError(
      `error mounting ${goQuote(source)} to rootfs at ${goQuote(target)}: ${call}not a directory`,
      profile,
    );
    throw new DaemonError(
      'invalid',
      `${why}: Are you trying to mount a directory onto a file (or vice-versa)? Check if the specified host path exists and is the expected type`,
    );
  }
}

/**
 * Resets /etc/hostname, /etc/hosts and each tmpfs of a restarting container, and creates a working directory that lies
 * in a mount.
 */
function prepareMounts(container: Container, host: StartHost): void {
  const { files, mounts, workingDir } = container;
  for (const path of ['/etc/hostname', '/etc/hosts']) files?.revert(path);
  for (const { type, target, readOnly } of mounts) {
    if (!files || type !== 'tmpfs' || readOnly) continue;
    for (const path of files.list(target).map((name) => `${target}/${name}`))
      if (!mounts.some((other) => isAtOrBelow(other.target, path))) files.remove(path);
  }
  if (mounts.length === 0) return;
  const folder = normalizePath(workingDir);
  if (!mounts.some(({ target, assumed }) => !assumed && folder.startsWith(`${target}/`))) return;
  const all = host.filesOf(container);
  if (!all.exists(folder) && !all.isReadOnly(folder)) all.makeFolder(folder);
}

/** Wraps a network error at a container's start with the prefix that newer engines add. */
export function networkingError(thrown: unknown, { checksNetworks }: Profile): DaemonError {
  const error = asDaemonError(thrown);
  if (!checksNetworks || error.message.includes('network namespace')) return error;
  return new DaemonError(error.kind, `failed to set up container networking: ${error.message}`);
}

/**
 * Starts a stopped container: ports, networks, process and health checks. On failure it throws, and the caller must
 * close its ports and networks.
 */
export function startContainer(
  container: Container,
  addresses: ReadonlyMap<string, string>,
  context: ContainerContext,
  host: StartHost,
): void {
  for (const mount of container.mounts) {
    if (mount.volume) checkVolumeDevice(mount.volume, context.hostFiles);
    mountTmpfsVolume(mount);
    if (mount.makesSource && !context.hostFiles.exists(mount.source)) context.hostFiles.makeFolder(mount.source);
    if (mount.type === 'bind' && !context.hostFiles.exists(mount.source)) {
      throw new DaemonError(
        'invalid',
        `invalid mount config for type "bind": bind source path does not exist: ${mount.source}`,
      );
    }
  }
  if (container.task?.unreadable !== undefined) throw new DaemonError('system', container.task.unreadable);
  const main = mainAtStart(container, () => host.filesOf(container));
  container.oomKilled = false;
  container.exitCode = 0;
  container.error = '';
  container.heldExit = undefined;
  container.shellServers = undefined;
  container.site = undefined;
  container.siteMemory = undefined;
  container.isLockedOut = false;
  container.listeners = undefined;
  const process = firstProcess(container, main.kind === 'program' ? main.argv : container.argv, context, host);
  const found =
    main.kind === 'server'
      ? serverProgram(container, main.behaviour)
      : programOf(process, context.profile, isWrapped(container, process));
  const isLost = typeof found !== 'function' && found.exitCode === 127 && isWrapped(container, process);
  const program = isLost ? commandNotFoundProgram(container) : found;
  if (typeof program !== 'function') {
    container.exitCode = program.exitCode;
    throw new DaemonError('invalid', runtimeError(program.error, context.profile));
  }
  checkMountKinds(container, context);
  checkMountPoints(container, context);
  checkUser(container.user, container, () => host.filesOf(container));
  checkStart(container, () => host.filesOf(container), context);
  checkLinks(container, (reference) => host.find(reference), context.profile);
  const { endIsToldLast } = context.profile;
  if (endIsToldLast) emitVolumeEvents(container, 'mount', context.events);
  try {
    host.ports.open(container);
    joinNetworks(container, addresses, context, (reference) => host.find(reference));
    if (container.ports) host.ports.followNetworks(container);
    checkAddresses(container, context);
  } catch (error) {
    if (endIsToldLast) emitVolumeEvents(container, 'unmount', context.events);
    throw networkingError(error, context.profile);
  }
  if (!endIsToldLast) emitVolumeEvents(container, 'mount', context.events);
  container.status = 'running';
  container.pid = host.takePid();
  container.startedAt = context.sim.now;
  // The server's initial files are written at once if other containers may see them through a mount.
  const isSeen = container.files || container.mounts.some(({ anonymous, readOnly }) => !anonymous && !readOnly);
  if (isSeen && !container.hostConfig.ReadonlyRootfs) writeAtStart(container, () => host.filesOf(container));
  prepareMounts(container, host);
  host.emit(container, 'start');
  watchHealth(container, context, host, (source, action) => host.emit(source, action));
  container.running = process.start(program, (exitCode) => {
    context.after(millisecond, () => host.ended(container, exitCode));
  });
}

/**
 * Resumes the main process of a container that was stored while running. A server continues; any other program starts
 * over, since its state can't be stored.
 */
export function resumeContainer(
  container: Container,
  known: unknown,
  context: ContainerContext,
  host: StartHost,
): void {
  const main = mainAtStart(container, () => host.filesOf(container));
  const process = firstProcess(container, main.kind === 'program' ? main.argv : container.argv, context, host);
  const { shellServer } = container;
  const behaviour = main.kind === 'server' ? main.behaviour : shellServer?.exec ? shellServer.behaviour : undefined;
  const program = behaviour
    ? resumedServer(container, behaviour, known)
    : programOf(process, context.profile, isWrapped(container, process));
  if (!behaviour) {
    container.shellServers = undefined;
    container.siteMemory = undefined;
  }
  const exit = (exitCode: number) => {
    context.after(millisecond, () => host.ended(container, exitCode));
  };
  // The program may have been deleted since the container started.
  if (typeof program !== 'function') exit(program.exitCode);
  else container.running = process.start(behaviour ? program : restartedProgram(program), exit);
}

function firstProcess(
  container: Container,
  argv: readonly string[],
  context: ContainerContext,
  host: ProcessHost,
): ContainerProcess {
  const { logs } = container;
  container.sentLogs?.();
  container.sentLogs = sendLogs(container, host);
  const { sim } = context;
  const input = container.given.OpenStdin ? context.inputOf(container) : noInput;
  const stdout = (text: string): void => logs.write(sim.now, 'stdout', text);
  if (!container.given.Tty) {
    const stderr = (text: string): void => logs.write(sim.now, 'stderr', text);
    return new ContainerProcess(host, container, argv, input, stdout, stderr, first);
  }
  // The terminal lives as long as the container, whether or not a client is attached.
  const terminal = new Terminal(input, stdout, true);
  terminal.onSignal = (number) => {
    const front = container.running?.front ?? [];
    deliverSignal(container, number, context);
    for (const foreground of front) foreground.typed(number);
  };
  const [rows = 0, columns = 0] = (container.hostConfig.ConsoleSize ?? []) as readonly number[];
  terminal.resize(rows, columns);
  const write = (text: string): void => terminal.write(text);
  return new ContainerProcess(host, container, argv, terminal, write, write, { first: true, tty: true, terminal });
}
