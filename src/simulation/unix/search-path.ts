import { normalizePath } from './files/file-system';
import type { Process } from './process';
import { shebangTool } from './script-tools';

/**
 * Matches the paths of real programs that the shell never runs: system programs, and those that language version
 * managers keep in hidden folders.
 */
const ofSystem = /^\/(?:usr\/)?s?bin\/|^\/(?:snap|nix|opt)\/|\/\.(?!local\/)[^/]+\//;

/** The maximum size of a script in bytes. Larger files aren't read to detect their type. */
export const longestScript = 1e6;

const usualPath = '/usr/local/sbin:/usr/local/bin:/usr/sbin:/usr/bin:/sbin:/bin';

/** Returns true if $PATH still includes a folder of the image's programs. The user may have overridden it. */
export function reachesPrograms({ env, outside }: Process): boolean {
  const path = outside ? undefined : env.get('PATH');
  return path === undefined || path.split(':').some((folder) => /\/s?bin\/?$/.test(folder));
}

/**
 * Searches $PATH for an executable that `docker cp`, a mount or a command added. If the image has a tool of that name,
 * only a file from a build overrides it. On the user's own machine, finds only scripts outside the system folders.
 */
export function onPath(process: Process, name: string): string | undefined {
  // Return early where possible, because a process's files and environment are created on first access.
  if (name === '' || name.includes('/')) return undefined;
  if (process.hasTool(name))
    return ['/usr/local/bin', '/usr/bin'].map((at) => `${at}/${name}`).find((path) => process.isBuiltIn?.(path));
  const { fs, outside } = process;
  for (const folder of (process.env.get('PATH') ?? usualPath).split(':')) {
    const path = normalizePath(`${folder || '.'}/${name}`, process.cwd);
    if (outside && ofSystem.test(path)) continue;
    const stat = fs.stat(path);
    if (stat?.kind !== 'file' || (stat.mode & 0o111) === 0) continue;
    if (outside && stat.size > longestScript) continue;
    if (!outside) return path;
    const text = fs.read(path) ?? '';
    if (shebangTool(text) || /^(?:#!.*\b(?:ba|da|a)?sh\b|[^#\x7f])/.test(text)) return path;
  }
  return undefined;
}
