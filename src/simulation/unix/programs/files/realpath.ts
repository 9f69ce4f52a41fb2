import { normalizePath } from '../../files/file-system';
import { readOptions, usage } from '../../options';
import type { Program } from '../../process';
import { forEachFileOperand, throwNoSuchFile } from './on-files';

/** Returns the relative path from a folder to a path. */
export function relativePathFrom(folder: string, path: string): string {
  const parts = (text: string) => text.split('/').filter((part) => part !== '');
  const [from, to] = [parts(folder), parts(path)];
  let same = 0;
  while (same < from.length && from[same] === to[same]) same++;
  return [...from.slice(same).map(() => '..'), ...to.slice(same)].join('/') || '.';
}

/**
 * `readlink [-femn] FILE...` prints the targets of symbolic links. It fails silently for a file that it can't resolve.
 */
export const readlink: Program = (process) => {
  const options = readOptions(process.argv.slice(1), {
    flags: 'femnqsv',
    long: { canonicalize: 'f', 'canonicalize-existing': 'e', 'canonicalize-missing': 'm', 'no-newline': 'n' },
  });
  if (options.wrong !== undefined || options.operands.length === 0)
    return usage(process, 'readlink [-fnv] FILE', options.wrong);
  const { fs, cwd } = process;
  let status = 0;
  for (const name of options.operands) {
    const path = normalizePath(name, cwd);
    let real = fs.resolve(path);
    // Also follows a link whose target doesn't exist.
    for (let turn = 0; turn < 40 && fs.readLink(real) !== undefined; turn++)
      real = fs.resolve(normalizePath(fs.readLink(real)!, normalizePath('..', real)));
    const isThere = options.has('e') ? fs.exists(real) : options.has('m') || fs.isFolder(normalizePath(`${real}/..`));
    const answer = [...'fem'].some((letter) => options.has(letter)) ? isThere && real : fs.readLink(path);
    if (answer && name !== '') process.stdout(options.has('n') ? answer : `${answer}\n`);
    else status = 1;
  }
  return status;
};

/** `realpath [-ems] [--relative-to=FOLDER] FILE...` prints resolved paths. */
export const realpath: Program = (process) => {
  const options = readOptions(process.argv.slice(1), {
    flags: 'emsLPqz',
    values: 'TB',
    long: {
      'relative-base': 'B',
      logical: 'L',
      physical: 'P',
      quiet: 'q',
      zero: 'z',
      strip: 's',
      'relative-to': 'T',
      'canonicalize-missing': 'm',
      'canonicalize-existing': 'e',
      'no-symlinks': 's',
    },
  });
  if (options.wrong !== undefined || options.operands.length === 0)
    return usage(process, 'realpath FILE...', options.wrong);
  const { fs, cwd } = process;
  const placeOf = (path: string): string => (options.has('s') ? path : fs.resolve(path));
  const [base, folder = base] = [options.value('B'), options.value('T')].map(
    (name) => name && placeOf(normalizePath(name, cwd)),
  );
  const isBelow = (path: string): boolean => !base || relativePathFrom(base, path).split('/')[0] !== '..';
  return forEachFileOperand(process, options.operands, (path) => {
    if (!options.has('m') && !(options.has('e') ? fs.exists(path) : fs.isFolder(normalizePath(`${path}/..`))))
      throwNoSuchFile();
    const real = placeOf(path);
    const shown = folder && isBelow(folder) && isBelow(real) ? relativePathFrom(folder, real) : real;
    process.stdout(shown + (options.has('z') ? '\0' : '\n'));
  });
};
