import type { Files } from '../../files';
import { normalizePath } from '../../files/file-system';
import { isGnu } from '../../gnu';
import { readOptions } from '../../options';
import type { Program } from '../../process';
import { call, derive } from '../../run-command';
import { toolName } from '../../table';
import { docker } from '../docker';

/** The file system methods that take a path as their first argument and don't return a path. */
const functions = [
  ...['read', 'write', 'isWritten', 'stat', 'change', 'link', 'readLink', 'remove', 'makeFolder', 'isFolder'],
  ...['exists', 'list', 'isMountPoint', 'isReadOnly', 'denies', 'append', 'farBytes'],
] as const;

/** Returns a view of the file system with a folder as its root. /dev and /proc remain the container's. */
function below(files: Files, root: string): Files {
  const outer = (path: string): string =>
    /^\/(?:dev|proc)\//.test(path) ? path : normalizePath(`.${normalizePath(path, '/')}`, root);
  const all = files as unknown as Readonly<Record<string, ((...words: unknown[]) => unknown) | undefined>>;
  const moved = functions
    .filter((name) => all[name])
    .map((name) => [name, (path: string, ...rest: unknown[]) => all[name]!(outer(path), ...rest)]);
  const resolve = (path: string): string => {
    const place = files.resolve(outer(path));
    return place.startsWith(`${root}/`) ? place.slice(root.length) : path;
  };
  return { ...Object.fromEntries(moved), resolve, writer: files.writer };
}

/**
 * `chroot FOLDER [COMMAND...]` runs a command. It changes the root only in a container, and only if the folder holds a
 * machine's root file system.
 */
export const chroot: Program = function* (process) {
  const { cwd, fs, outside } = process;
  const [folder = '/', ...words] = readOptions(process.argv.slice(1), { inOrder: true }).operands;
  const root = normalizePath(folder, cwd);
  if (outside || root === '/' || !fs.exists(`${root}/etc/machine-id`))
    return words.length === 0 ? 0 : yield* call(derive(process, { argv: words }), 'chroot');
  if (process.machine?.lacks?.('SYS_CHROOT')) {
    const how = isGnu(process) ? 'cannot' : "can't";
    process.stderr(`chroot: ${how} change root directory to '${folder}': Operation not permitted\n`);
    return isGnu(process) ? 125 : 1;
  }
  const argv = words.length > 0 ? words : ['sh'];
  const own = { fs: below(fs, root), cwd: '/', isOfMachine: true, anyFile: false, hasTool: () => true };
  const ownProgram = (command: string) => (toolName(command) === 'docker' ? docker : undefined);
  return yield* call(derive(process, { argv, ...own, ownProgram, engine: process.engineAt?.() }), 'chroot');
};
