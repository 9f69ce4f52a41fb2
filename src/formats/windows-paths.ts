/** Converts between Windows paths and the Git Bash form that the simulation uses. */

/** Returns true if a path starts with a drive (also as `/c:/` in a URI) or a UNC server name. */
const isWindowsPath = (path: string): boolean => /^(?:\/?[a-z]:(?:[\\/]|$)|\\\\[^\\]+\\)/i.test(path);

/** Converts `C:\Users\me` to `/c/Users/me`, and `\\server\share` to `/unc/server/share`. */
export const fromWindows = (path: string): string =>
  path
    .replace(/^\\\\\?\\(?=[a-z]:)/i, '')
    .replace(/^\\\\(?:\?\\UNC\\)?/, '/unc/')
    .replaceAll('\\', '/')
    .replace(/^\/?([a-z]):/i, (_, drive: string) => `/${drive.toLowerCase()}`)
    .replace(/(.)\/$/, '$1');

export const toWindows = (path: string): string =>
  path
    .replace(/^\/([a-z])(?:\/|$)/i, (_, drive: string) => `${drive.toUpperCase()}:/`)
    .replace(/^\/unc\//, '//')
    .replaceAll('/', '\\');

/** Converts an argument if it is an absolute Windows path, and returns any other argument unchanged. */
export const withoutDrive = (word: string): string => (isWindowsPath(word) ? fromWindows(word) : word);

/** Converts the script's path and the path arguments of a shell that is started on Windows. */
export function shellWords([shell = '', ...words]: readonly string[]): string[] {
  const script = words.findIndex((word) => !/^[-+]/.test(word));
  const hasText = words.slice(0, script).some((word) => /^-\w*c/.test(word));
  const converted = (word: string) => (/^\.\.?\\/.test(word) ? fromWindows(word) : withoutDrive(word));
  return [shell, ...words.map((word, at) => (at !== script ? converted(word) : hasText ? word : fromWindows(word)))];
}

/**
 * Converts the environment of a shell that is started on Windows. Drops PATH, whose programs can't run in the shell.
 */
export function shellVariables(env: Readonly<Record<string, string>>): Record<string, string> {
  const all = Object.entries({ ...(env.USERPROFILE && { HOME: env.USERPROFILE }), ...env });
  const folders = /^(?:HOME|PWD|TE?MP|TMPDIR|DOCKER_CONFIG|DOCKER_CERT_PATH)$/;
  return Object.fromEntries(
    all
      .filter(([name]) => !/^path$/i.test(name))
      .map(([name, value]) => [name, folders.test(name) ? withoutDrive(value) : value]),
  );
}
