import { DaemonError } from '../../../api/errors';
import type { FileSystem } from '../../unix/files/file-system';
import { hasPackages } from '../../unix/process';
import { imageContents } from '../images/contents';
import type { Container } from './container';

/**
 * Throws the runtime's error for a user or group that isn't in the container's own files. Numeric IDs are always
 * accepted.
 */
export function checkUser(user: string, container: Container, files: () => FileSystem): void {
  if (user === '') return;
  const { definition } = container;
  const { anyTool, name: image } = definition;
  const [name = '', group = ''] = user.split(':');
  // The list of users may be incomplete: packages add their own, and new Ubuntu releases have the user `ubuntu`.
  const complete = definition.complete && name !== 'ubuntu' && !imageContents(definition).tools.has(hasPackages);
  if (anyTool && !complete) return;
  if (
    name !== '' &&
    name !== 'root' &&
    !/^\d+$/.test(name) &&
    (complete || (name !== definition.user && !image.endsWith(name)))
  ) {
    if (!hasEntry(files().read('/etc/passwd'), name))
      throw new DaemonError('system', `unable to find user ${name}: no matching entries in passwd file`);
  }
  if (group !== '' && group !== 'root' && !/^\d+$/.test(group)) {
    if (!hasEntry(files().read('/etc/group'), group))
      throw new DaemonError('system', `unable to find group ${group}: no matching entries in group file`);
  }
}

/** Returns true if a file such as /etc/passwd has an entry for a name. */
export function hasEntry(file: string | undefined, name: string): boolean {
  return (file ?? '').split('\n').some((line) => line.startsWith(`${name}:`));
}

function entry(files: Pick<FileSystem, 'read'>, file: string, name: string): string[] | undefined {
  const index = /^\d+$/.test(name) ? 2 : 0;
  for (const line of (files.read(file) ?? '').split('\n')) {
    const fields = line.split(':');
    if (fields[index] === name) return fields;
  }
  return undefined;
}

/** Returns a user's UID, or 1000 for a user that the simulation doesn't know. */
export function userID(files: Pick<FileSystem, 'read'>, name: string): number {
  if (/^\d+$/.test(name)) return Number(name);
  return Number(entry(files, '/etc/passwd', name)?.[2] ?? 1_000);
}

/** Returns the GID of the named group, else of the user's own group, else root's. */
export function groupID(files: FileSystem, user: string, group: string | undefined): number {
  if (group && /^\d+$/.test(group)) return Number(group);
  if (group) return Number(entry(files, '/etc/group', group)?.[2] ?? (group === 'root' ? 0 : 1_000));
  return Number(entry(files, '/etc/passwd', user)?.[3] ?? (/^\d+$/.test(user) ? 0 : 1_000));
}

export function groupsOf(files: FileSystem, user: string): number[] {
  const name = entry(files, '/etc/passwd', user)?.[0] ?? user;
  const lines = (files.read('/etc/group') ?? '').split('\n').map((line) => line.split(':'));
  return lines.filter((fields) => fields[3]?.split(',').includes(name)).map((fields) => Number(fields[2]));
}
