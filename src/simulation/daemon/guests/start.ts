// Startup helpers that several servers share.

import type { Process } from '../../unix';
import { normalizePath } from '../../unix/files/file-system';
import type { Container } from '../containers/container';
import { hasCapability } from '../containers/validation/capabilities';
import type { FailedStart, GuestHost, GuestServer, Start } from '../guest';

/** Returns true if a user may have changed a server's files. An image's own files are assumed to work. */
export const mayHaveCustomFiles = ({ definition, files, given, hostConfig, mounts, task }: Container): boolean =>
  Boolean(given.User || hostConfig.ReadonlyRootfs || mounts.length > 0 || task?.files || files || definition.servers);

export const failedStartWith = (said: string | false | undefined): FailedStart | undefined =>
  said ? { said } : undefined;

/** Returns true if the server is started by the entry script of the given official image. */
export const isOfficial = ({ container }: GuestHost, { byEntryScript }: Start, image: string): boolean =>
  byEntryScript && container.definition.name === image;

/**
 * Returns true if the process runs as root but lacks one of the capabilities that it needs to switch to the server's
 * user.
 */
export const rootLacks = ({ container: { hostConfig }, process }: GuestHost, ...names: string[]): boolean =>
  Boolean(hostConfig.CapDrop) &&
  /^(?:root|0)?(?::|$)/.test(process.user) &&
  !names.every((one) => hasCapability(hostConfig, one));

/** Returns true if a path is read-only in a container that has a read-only root or dropped capabilities. */
export const isReadOnly = ({ container: { hostConfig }, process }: GuestHost, path: string): boolean =>
  Boolean((hostConfig.ReadonlyRootfs || hostConfig.CapDrop) && process.fs.isReadOnly?.(path));

/** Returns a log hook that changes only a server's startup lines. */
export const startLog =
  (change: (usual: string, host: GuestHost) => string): GuestServer['log'] =>
  (usual, host, part) =>
    part === 'logs' && usual ? change(usual, host) : usual;

/** Returns true if a database's flags close a port to other hosts. Local clients can always use its socket file. */
export function isPortClosedByFlags(argv: readonly string[], port: number): boolean {
  const line = `${argv.filter((word) => !word.includes(' ')).join(' ')} `;
  const told = / (?:-p |--port[ =]|-c port=)(\d+) /.exec(line)?.[1];
  const isLocal = / (?:--bind[-_](?:ip|address)[ =]|-c listen_addresses=)(?:127\.0\.0\.1|localhost) /.test(line);
  return isLocal || Number(told ?? port) !== port;
}

/**
 * Returns true if a container's data can outlive its process. A task never restarts, and its anonymous volumes are
 * removed with it.
 */
export const keepsData = ({ mounts, task }: Container): boolean => !task || mounts.some(({ anonymous }) => !anonymous);

/** Returns the value of the first of these environment variables that is set, directly or through `NAME_FILE`. */
export function envOrFileValue(
  { cwd, env, fs }: Pick<Process, 'cwd' | 'env' | 'fs'>,
  ...names: readonly string[]
): string {
  // MariaDB prefers its own variables to MySQL's, which callers list first.
  for (const name of env.has('MARIADB_VERSION') ? names.toReversed() : names) {
    const value = env.get(name) || fs.read(normalizePath(env.get(`${name}_FILE`) ?? '', cwd))?.trimEnd();
    if (value) return value;
  }
  return '';
}

/** Writes a file at a server's first start, unless it already has content. The file gets the owner of its folder. */
export function writeAtFirstStart({ fs }: Pick<Process, 'fs'>, path: string, text: string): void {
  try {
    if (fs.read(path)) return;
    fs.write(path, text);
    const folder = fs.stat(normalizePath(`${path}/..`));
    if (folder) fs.change(path, { uid: folder.uid, gid: folder.gid });
  } catch {
    // If the folder isn't writable, the server reports that at the first request.
  }
}
