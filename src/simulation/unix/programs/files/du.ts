import { normalizePath } from '../../files/file-system';
import { isGnu } from '../../gnu';
import { readOptions, usage } from '../../options';
import type { Program } from '../../process';
import type { Run } from '../../run-command';
import { turnsOf } from '../../run-command';
import { matchesExcludePattern } from '../archives/tar-choice';
import { gnuSize, humanSize, kilobytes, parseSizeArgument } from '../human';

/** `du [-sahcm] [-d N] [-B SIZE] [-t SIZE] [--exclude PATTERN] [FILE...]` prints disk usage. */
export const du: Program = function* (process) {
  const options = readOptions(process.argv.slice(1), {
    flags: 'aHLdclsxhmkb',
    values: isGnu(process) ? 'dBt-' : 'd',
    long: {
      'max-depth': 'd',
      summarize: 's',
      'human-readable': 'h',
      total: 'c',
      all: 'a',
      bytes: 'b',
      'apparent-size': 'A',
      ...(isGnu(process) && { 'block-size': 'B', threshold: 't', exclude: '-' }),
    },
  });
  if (options.wrong !== undefined) return usage(process, 'du [-aHLdclsxhmk] [FILE]...', options.wrong);
  const { fs, cwd } = process;
  const human = isGnu(process) ? gnuSize : humanSize;
  const deepest = options.has('s') ? 0 : Number(options.value('d') ?? Number.POSITIVE_INFINITY);
  const block = options.value('B') ?? (options.has('m') ? '1M' : options.has('b') && !options.has('k') ? '1' : '1K');
  const limit = options.value('t') ?? '0';
  const [unit, threshold] = [parseSizeArgument(block), parseSizeArgument(limit.replace(/^-/, ''))];
  if (!unit) return usage(process, 'du', `invalid -B argument '${block}'`);
  if (threshold === undefined) return usage(process, 'du', `invalid -t argument '${limit}'`);
  // If the block size is a unit without a number (`-BM`), that unit is printed after each size.
  const suffix = /^\d/.test(block) ? '' : block.replace(/^./, (letter) => letter.toUpperCase()).replace('KB', 'kB');
  const shown = (bytes: number): string => (options.has('h') ? human(bytes) : Math.ceil(bytes / unit) + suffix);
  const turn = turnsOf(process);
  let status = 0;
  const visit = function* (name: string, path: string, depth: number): Run {
    yield* turn();
    if (options.values.get('-')?.some((pattern) => matchesExcludePattern(pattern, name))) return 0;
    // `link/` means the folder that a symbolic link points to.
    const stat = fs.stat(path, !/\/\.?$/.test(name) && name !== '.');
    const folder = stat?.kind === 'folder';
    const size = stat?.size ?? 0;
    let bytes = options.has('b') || options.has('A') ? size : stat?.kind === 'link' ? 0 : kilobytes(size) * 1_024;
    if (folder && fs.denies?.(path, 4)) {
      process.stderr(`du: ${isGnu(process) ? 'cannot read directory' : "can't open"} '${name}': Permission denied\n`);
      status = 1;
    } else if (folder) {
      for (const inside of fs.list(path))
        bytes += yield* visit(
          name.endsWith('/') ? name + inside : `${name}/${inside}`,
          normalizePath(inside, path),
          depth + 1,
        );
    }
    const counts = limit.startsWith('-') ? bytes <= threshold : bytes >= threshold;
    if (counts && (depth === 0 || (depth <= deepest && (folder || options.has('a')))))
      process.stdout(`${shown(bytes)}\t${name}\n`);
    return bytes;
  };
  let total = 0;
  for (const name of options.operands.length > 0 ? options.operands : ['.']) {
    const path = normalizePath(name, cwd);
    if (name !== '' && fs.exists(path)) total += yield* visit(name, path, 0);
    else {
      process.stderr(`du: ${isGnu(process) ? `cannot access '${name}'` : name}: No such file or directory\n`);
      status = 1;
    }
  }
  if (options.has('c')) process.stdout(`${shown(total)}\ttotal\n`);
  return status;
};
