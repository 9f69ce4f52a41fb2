import { normalizePath } from './files/file-system';
import type { Process } from './process';
import { toolOf } from './script-tools';

/** Programs of the machine itself, which never run, and those that managers of languages keep in hidden folders. */
const ofSystem = /^\/(?:usr\/)?s?bin\/|^\/(?:snap|nix|opt)\/|\/\.(?!local\/)[^/]+\//;

/** No script is as long, in bytes: a longer file isn't read to see what it is. */
export const longestScript = 1e6;

const usualPath = '/usr/local/sbin:/usr/local/bin:/usr/sbin:/usr/bin:/sbin:/bin';

/** Whether $PATH leads to the folders of an image's programs at all: somebody may have set another one. */
export function reachesPrograms({ env, outside }: Process): boolean {
  const path = outside ? undefined : env.get('PATH');
  return path === undefined || path.split(':').some((folder) => /\/s?bin\/?$/.test(folder));
}

/**
 * The file that a plain name stands for when the image has no tool of that name, but somebody put one into a folder of
 * $PATH: by `docker cp`, a mount or a command. A build's file also takes the place of a tool. On the user's own machine these are scripts alone, and none of the system's.
 */
export function onPath(process: Process, name: string): string | undefined {
  // Files and variables of a process are made when they are looked at, which most never are.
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
    if (toolOf(text) || /^(?:#!.*\b(?:ba|da|a)?sh\b|[^#\x7f])/.test(text)) return path;
  }
  return undefined;
}
