import type { Program } from '../../process';
import { readFileOrStdin } from '../given';

/** `less` and `more` print their whole input, as a pager does without a keyboard. */
export const pager: Program = function* (process) {
  const names = process.argv.slice(1).filter((word) => !word.startsWith('-'));
  for (const name of names.length > 0 ? names : ['-']) {
    const text = yield* readFileOrStdin(process, name);
    if (text === undefined) return 1;
    process.stdout(text);
  }
  return 0;
};
