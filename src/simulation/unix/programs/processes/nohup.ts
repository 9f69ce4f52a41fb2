import { usage } from '../../options';
import type { Program } from '../../process';
import { call, derive } from '../../run-command';

export const nohup: Program = function* (process) {
  const words = process.argv.slice(1);
  if (words.length === 0) return usage(process, 'nohup PROG ARGS');
  process.signals.ignoresHangUp = true;
  return yield* call(derive(process, { argv: words }), 'nohup');
};
