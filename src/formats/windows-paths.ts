/** Paths of Windows, and the form that they have in the simulation: that of Git's shell. */

/** Whether a path starts with a drive, also as a URI's path does (`/c:/`), or with a server. */
const isWindowsPath = (path: string): boolean => /^(?:\/?[a-z]:(?:[\\/]|$)|\\\\[^\\]+\\)/i.test(path);

/** `C:\Users\me` -> `/c/Users/me`, and `\\server\share` -> `/unc/server/share`. */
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

/** Converts a word that is a whole path of Windows, and leaves any other as it is. */
export const withoutDrive = (word: string): string => (isWindowsPath(word) ? fromWindows(word) : word);

/** The words of a shell that starts on Windows: its script and the paths among its arguments are converted. */
export function shellWords([shell = '', ...words]: readonly string[]): string[] {
  const script = words.findIndex((word) => !/^[-+]/.test(word));
  const hasText = words.slice(0, script).some((word) => /^-\w*c/.test(word));
  const converted = (word: string) => (/^\.\.?\\/.test(word) ? fromWindows(word) : withoutDrive(word));
  return [shell, ...words.map((word, at) => (at !== script ? converted(word) : hasText ? word : fromWindows(word)))];
}

/** The variables of such a shell. The programs in the PATH of Windows don't run in it. */
export function shellVariables(env: Readonly<Record<string, string>>): Record<string, string> {
  const all = Object.entries({ ...(env.USERPROFILE && { HOME: env.USERPROFILE }), ...env });
  const folders = /^(?:HOME|PWD|TE?MP|TMPDIR|DOCKER_CONFIG|DOCKER_CERT_PATH)$/;
  return Object.fromEntries(
    all
      .filter(([name]) => !/^path$/i.test(name))
      .map(([name, value]) => [name, folders.test(name) ? withoutDrive(value) : value]),
  );
}
