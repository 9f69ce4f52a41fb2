import type { Files } from '../../files';

function nameIn(fs: Files, file: string, id: number): string {
  for (const line of (fs.read(file) ?? '').split('\n')) {
    const fields = line.split(':');
    if (fields[2] === String(id) && fields[0]) return fields[0];
  }
  return id === 0 ? 'root' : String(id);
}

/** Returns a user's name from /etc/passwd, or the UID if it isn't listed. */
export function userName(fs: Files, uid: number): string {
  return nameIn(fs, '/etc/passwd', uid);
}

/** Returns a group's name from /etc/group, or the GID if it isn't listed. */
export function groupName(fs: Files, gid: number): string {
  return nameIn(fs, '/etc/group', gid);
}

/** Formats a file's type and permissions as `ls -l` does, such as `drwxr-xr-x`. */
export function modeText(kind: string, mode: number): string {
  const letter = { folder: 'd', link: 'l', device: 'c', pipe: 'p', socket: 's' }[kind] ?? '-';
  const triple = (bits: number, special: boolean, mark: string) =>
    `${bits & 4 ? 'r' : '-'}${bits & 2 ? 'w' : '-'}${special ? (bits & 1 ? mark : mark.toUpperCase()) : bits & 1 ? 'x' : '-'}`;
  return (
    letter +
    triple((mode >> 6) & 7, (mode & 0o4000) !== 0, 's') +
    triple((mode >> 3) & 7, (mode & 0o2000) !== 0, 's') +
    triple(mode & 7, (mode & 0o1000) !== 0, 't')
  );
}

/** Returns the UID that a process runs as. */
export function userId({ fs, user }: { readonly fs: Files; readonly user: string }): number {
  const name = user.split(':')[0] || 'root';
  if (/^\d+$/.test(name)) return Number(name);
  const line = (fs.read('/etc/passwd') ?? '').split('\n').find((one) => one.startsWith(`${name}:`));
  return line ? Number(line.split(':')[2]) : name === 'root' ? 0 : 1_000;
}
