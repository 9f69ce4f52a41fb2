/** String helpers for POSIX and Windows paths, because `src/stack` must run without Node. */

const windows = /^(?:[a-z]:)?[\\/]|^[a-z]:/i;

export function isAbsolute(path: string): boolean {
  return path.startsWith('/') || /^[a-z]:[\\/]/i.test(path) || path.startsWith('\\\\');
}

/** Resolves a relative path against `folder`, removing `.` and `..`. An absolute path is returned unchanged. */
export function toAbsolutePath(folder: string, path: string): string {
  if (isAbsolute(path)) return path;
  const separator = windows.test(folder) && folder.includes('\\') ? '\\' : '/';
  const parts: string[] = [];
  for (const part of `${folder}/${path}`.split(/[\\/]/)) {
    if (part === '..' && parts.length > 1) parts.pop();
    else if (part !== '.' && part !== '..' && (part !== '' || parts.length === 0)) parts.push(part);
  }
  return parts.length === 1 && parts[0] === '' ? separator : parts.join(separator);
}

export function folderOf(path: string): string {
  const at = Math.max(path.lastIndexOf('/'), path.lastIndexOf('\\'));
  return at <= 0 ? path.slice(0, at + 1) || '.' : path.slice(0, at);
}
