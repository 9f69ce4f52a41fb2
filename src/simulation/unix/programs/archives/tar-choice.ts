// Decides which files `tar` archives and which entries it extracts.
import type { Micros } from '../../../runtime';
import { normalizePath } from '../../files/file-system';
import type { Options } from '../../options';
import type { Process } from '../../process';
import { fitsPattern } from '../../shell/expansion/pattern';
import { pointInTime } from '../system/time-text';

/** Returns true if a pattern matches a path or one of its parent folders. */
const fitsStart = (pattern: string, name: string): boolean =>
  fitsPattern(pattern, name) || fitsPattern(`${pattern}/*`, name);

/** Returns true if an `--exclude` pattern matches a path, from its start or after any of its slashes. */
export function matchesExcludePattern(pattern: string, name: string): boolean {
  const parts = name.split('/');
  return parts.some((_, from) => fitsStart(pattern, parts.slice(from).join('/')));
}

/** Returns true if an operand of `tar` selects an archive entry. `./a` and `a` are different names. */
export function selectsTarEntry(operand: string, name: string, isPattern: boolean): boolean {
  const wanted = operand.replace(/\/+$/, '');
  return `${name}/`.startsWith(`${wanted}/`) || (isPattern && fitsStart(wanted, name));
}

/**
 * Parses the value of a time option: a date, or a file whose name starts with a slash or a dot. For any other text,
 * warns and returns the epoch, as GNU tar does.
 */
export function parseTarTime({ fs, cwd, sim, stderr }: Process, text: string | undefined): Micros | undefined {
  if (text === undefined) return undefined;
  const time = /^[./]/.test(text) ? fs.stat(normalizePath(text, cwd))?.modified : pointInTime(text, sim.now);
  if (time === undefined) stderr(`tar: Substituting 1970-01-01 00:00 for unknown date format ‘${text}’\n`);
  return time ?? 0;
}

export const cacheTag = 'CACHEDIR.TAG';

/** Returns true if a CACHEDIR.TAG file marks the folder as a cache. */
export const isCache = ({ fs }: Process, path: string): boolean =>
  fs.read(`${path}/${cacheTag}`)?.startsWith('Signature: 8a477f597d28d172789f06886806bc55') === true;

/** Treats `-I gzip` and `-I pigz` as `-z`. */
export function withGzipProgramOption(options: Options): Options {
  if (!/^(?:\S*\/)?(?:gzip|gunzip|pigz|unpigz)(?: |$)/.test(options.value('I') ?? '')) return options;
  return { ...options, has: (name) => name === 'z' || options.has(name) };
}
