// Parts of a start that several servers share.

import type { Container } from '../../../simulation/daemon/containers/container';
import { hasCapability } from '../../../simulation/daemon/containers/validation/capabilities';
import type { FailedStart, GuestHost, GuestServer, Start } from '../../../simulation/daemon/guest';
import type { Process } from '../../../simulation/unix';
import { normalizePath } from '../../../simulation/unix/files/file-system';

/** Whether a user may have changed a server's files. The image's makers have tried those that only the image has. */
export const isCustom = ({ definition, files, given, hostConfig, mounts, task }: Container): boolean =>
  Boolean(given.User || hostConfig.ReadonlyRootfs || mounts.length > 0 || task?.files || files || definition.servers);

export const failsWith = (said: string | false | undefined): FailedStart | undefined => (said ? { said } : undefined);

/** Whether the entry script of an official image starts its server. */
export const isOfficial = ({ container }: GuestHost, { byEntryScript }: Start, image: string): boolean =>
  byEntryScript && container.definition.name === image;

/** Whether root lacks a capability that it needs to hand a server to its own user. */
export const rootLacks = ({ container: { hostConfig }, process }: GuestHost, ...names: string[]): boolean =>
  Boolean(hostConfig.CapDrop) &&
  /^(?:root|0)?(?::|$)/.test(process.user) &&
  !names.every((one) => hasCapability(hostConfig, one));

/** Whether a hardened container can't write a file. */
export const isReadOnly = ({ container: { hostConfig }, process }: GuestHost, path: string): boolean =>
  Boolean((hostConfig.ReadonlyRootfs || hostConfig.CapDrop) && process.fs.isReadOnly?.(path));

/** Changes only the first lines of a server's log. */
export const startLog =
  (change: (usual: string, host: GuestHost) => string): GuestServer['log'] =>
  (usual, host, part) =>
    part === 'logs' && usual ? change(usual, host) : usual;

/** Whether a database's flags close a port to others. Its own clients have a socket file, whatever the flags say. */
export function isClosed(argv: readonly string[], port: number): boolean {
  const line = `${argv.filter((word) => !word.includes(' ')).join(' ')} `;
  const told = / (?:-p |--port[ =]|-c port=)(\d+) /.exec(line)?.[1];
  const isLocal = / (?:--bind[-_](?:ip|address)[ =]|-c listen_addresses=)(?:127\.0\.0\.1|localhost) /.test(line);
  return isLocal || Number(told ?? port) !== port;
}

/** Whether a later server may find a container's data. A task never starts again, and its anonymous volumes go with it. */
export const keepsData = ({ mounts, task }: Container): boolean => !task || mounts.some(({ anonymous }) => !anonymous);

/** The first variable that has a value, by itself or in a file. */
export function givenTo({ cwd, env, fs }: Pick<Process, 'cwd' | 'env' | 'fs'>, ...names: readonly string[]): string {
  // MariaDB takes its own names before those of MySQL, which callers name first.
  for (const name of env.has('MARIADB_VERSION') ? names.toReversed() : names) {
    const value = env.get(name) || fs.read(normalizePath(env.get(`${name}_FILE`) ?? '', cwd))?.trimEnd();
    if (value) return value;
  }
  return '';
}

/** Writes a file of a server's first start, unless it has content. The file belongs to the owner of its folder. */
export function keepFirst({ fs }: Pick<Process, 'fs'>, path: string, text: string): void {
  try {
    if (fs.read(path)) return;
    fs.write(path, text);
    const folder = fs.stat(normalizePath(`${path}/..`));
    if (folder) fs.change(path, { uid: folder.uid, gid: folder.gid });
  } catch {
    // The first request tells of a folder that can't be written.
  }
}
