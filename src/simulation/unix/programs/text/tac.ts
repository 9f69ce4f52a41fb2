import { readOptions, usage } from '../../options';
import type { Program } from '../../process';
import { readFileOrStdin } from '../given';

/**
 * `tac [-s SEPARATOR] [FILE...]` prints each file's lines in reverse. It adds no newline to a last line that lacks one.
 */
export const tac: Program = function* (process) {
  const options = readOptions(process.argv.slice(1), { values: 's', long: { separator: 's' } });
  if (options.wrong !== undefined) return usage(process, 'tac [FILE]...', options.wrong);
  const end = (options.value('s') ?? '\n') || '\0';
  let status = 0;
  for (const name of options.operands.length > 0 ? options.operands : ['-']) {
    const lines = (yield* readFileOrStdin(process, name))?.split(end);
    if (!lines) status = 1;
    else process.stdout(lines.pop() + ['', ...lines].reverse().join(end));
  }
  return status;
};
