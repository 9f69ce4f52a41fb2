/** An absolute path without `.` and `..`, from a path that a person typed in a folder. */
export function resolvePath(cwd: string, path: string): string {
  const windows = /^[a-zA-Z]:[\\/]/.exec(cwd)?.[0];
  const separator = windows ? '\\' : '/';
  const split = (text: string) => text.split(windows ? /[\\/]/ : '/');
  const absolute = path.startsWith('/') || /^[a-zA-Z]:[\\/]/.test(path);
  const parts: string[] = [];
  for (const part of split(absolute ? path : `${cwd}${separator}${path}`)) {
    if (part === '..') {
      if (parts.length > (windows ? 1 : 0)) parts.pop();
    } else if (part !== '' && part !== '.') parts.push(part);
  }
  return (windows ? '' : '/') + parts.join(separator);
}

/** A path in a folder that is given absolutely. */
export function inFolder(folder: string, ...names: readonly string[]): string {
  return [folder, ...names].join(/^[a-zA-Z]:\\/.test(folder) ? '\\' : '/');
}

/** The last part of a path. */
export function baseName(path: string): string {
  return (
    path
      .replace(/[\\/]+$/, '')
      .split(/[\\/]/)
      .at(-1) ?? ''
  );
}

/** Where docker looks for an engine when it is told nothing. */
export const defaultHost = 'unix:///var/run/docker.sock';

/** Why a file could not be used, in Go's words. */
export function fileError(error: unknown): string {
  const { code, message } = error as { readonly code?: string; readonly message?: string };
  const words: Readonly<Record<string, string>> = {
    ENOENT: 'no such file or directory',
    EACCES: 'permission denied',
    EISDIR: 'is a directory',
    ENOTDIR: 'not a directory',
    ENOSPC: 'no space left on device',
  };
  return words[code ?? ''] ?? message ?? String(error);
}
