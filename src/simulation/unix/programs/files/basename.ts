import type { Options } from '../../options';
import { readOptions, usage } from '../../options';
import type { Program } from '../../process';

const endOf = (options: Options): string => (options.has('z') ? '\0' : '\n');

/** Removes trailing slashes from a path. */
const trimmed = (path: string): string => path.replace(/(?<=.)\/+$/s, '');

/**
 * `basename PATH [SUFFIX]` and `basename -a [-s SUFFIX] PATH...` print the last part of a path. The suffix may start
 * with a dash.
 */
export const basename: Program = (process) => {
  const options = readOptions(process.argv.slice(1), {
    flags: 'az',
    values: 's',
    long: { multiple: 'a', suffix: 's', zero: 'z' },
    inOrder: true,
  });
  const [first, second, third] = options.operands;
  if (first === undefined || options.wrong !== undefined)
    return usage(process, 'basename FILE [SUFFIX]', options.wrong);
  const isList = options.has('a') || options.value('s') !== undefined;
  if (!isList && third !== undefined) return usage(process, 'basename FILE [SUFFIX]', `extra operand '${third}'`);
  const suffix = options.value('s') ?? (isList ? '' : (second ?? ''));
  for (const path of isList ? options.operands : [first]) {
    const name = trimmed(path).replace(/^.*\/(?=.)/s, '');
    const isWhole = name === suffix || !name.endsWith(suffix);
    process.stdout(`${isWhole ? name : name.slice(0, name.length - suffix.length)}${endOf(options)}`);
  }
  return 0;
};

/** `dirname PATH...` prints each path without its last part. */
export const dirname: Program = (process) => {
  const options = readOptions(process.argv.slice(1), { flags: 'z', long: { zero: 'z' }, inOrder: true });
  if (options.operands.length === 0 || options.wrong !== undefined)
    return usage(process, 'dirname FILE', options.wrong);
  for (const path of options.operands) {
    const folder = trimmed(path).replace(/[^/]+$/, '');
    process.stdout(`${trimmed(folder) || '.'}${endOf(options)}`);
  }
  return 0;
};
