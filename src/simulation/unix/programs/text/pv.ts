import { second } from '../../../runtime';
import { readOptions } from '../../options';
import type { Program } from '../../process';
import { sleep } from '../../process';
import { call, derive } from '../../run-command';

/**
 * `pv [-q] [-L RATE] [FILE...]` copies its input and takes as long as the rate requires, without a progress bar. Demo
 * scripts use it to imitate typing.
 */
export const pv: Program = function* (process) {
  const options = readOptions(process.argv.slice(1), { flags: 'abcefinpqrtW', values: 'LNs', long: { quiet: 'q' } });
  let size = 0;
  const stdout = (text: string): void => {
    size += text.length;
    process.stdout(text);
  };
  const status = yield* call(derive(process, { argv: ['cat', ...options.operands], stdout }));
  const rate = Number(options.value('L'));
  if (rate > 0) yield sleep(process.sim, Math.round((size / rate) * second));
  return status;
};
