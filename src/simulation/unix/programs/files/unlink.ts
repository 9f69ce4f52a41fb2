import { messageOf } from '../../../../api/errors';
import { normalizePath } from '../../files/file-system';
import { isGnu } from '../../gnu';
import { readOptions, usage } from '../../options';
import type { Program } from '../../process';
import { forEachFileOperand, throwNoSuchFile } from './on-files';

export const unlink: Program = (process) =>
  forEachFileOperand(process, process.argv.slice(1), (path) => {
    if (process.fs.read(path) !== undefined || process.fs.readLink(path) !== undefined) process.fs.remove(path);
    else if (process.fs.isFolder(path)) throw new Error('Is a directory');
    else throwNoSuchFile();
  });

/** `rmdir [-pv] [--ignore-fail-on-non-empty] FOLDER...` removes empty folders. */
export const rmdir: Program = (process) => {
  const { argv, cwd, fs } = process;
  const long = { parents: 'p', verbose: 'v', 'ignore-fail-on-non-empty': 'i' };
  const { has, operands, wrong } = readOptions(argv.slice(1), { flags: 'pv', long });
  if (wrong !== undefined || operands.length === 0) return usage(process, 'rmdir [-p] DIRECTORY...', wrong);
  const remove = (name: string, what = ''): number => {
    if (has('v')) process.stdout(`rmdir: removing directory, '${name}'\n`);
    const path = normalizePath(name, cwd);
    try {
      const { kind } = (name !== '' && fs.stat(path, true)) || throwNoSuchFile();
      if (kind !== 'folder') throw new Error('Not a directory');
      if (/(?:^|\/)\.\/*$/.test(name)) throw new Error('Invalid argument');
      if (fs.list(path).length === 0) fs.remove(path);
      else if (has('i')) return 0;
      else throw new Error('Directory not empty');
    } catch (error) {
      process.stderr(`rmdir: ${isGnu(process) ? `failed to remove ${what}` : ''}'${name}': ${messageOf(error)}\n`);
      return 1;
    }
    const parent = /^(.*[^/])\/+[^/]+\/*$/s.exec(name)?.[1];
    return has('p') && parent ? remove(parent, 'directory ') : 0;
  };
  return operands.reduce((status, name) => status | remove(name), 0);
};

/** `shred [-u] FILE...` overwrites files with zeros, or removes them with `-u`. */
export const shred: Program = (process) => {
  const options = readOptions(process.argv.slice(1), {
    flags: 'fuvxz',
    values: 'ns',
    long: { remove: 'u', iterations: 'n' },
  });
  return forEachFileOperand(process, options.operands, (path) => {
    const { length } = process.fs.read(path) ?? throwNoSuchFile();
    if (options.has('u')) process.fs.remove(path);
    else process.fs.write(path, '\0'.repeat(length));
  });
};
