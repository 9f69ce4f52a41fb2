import type { Program } from '../../process';
import { onTerminal } from '../../process';

/** `tty` prints the terminal's name. It exits with 1 if stdin isn't a terminal. */
export const tty: Program = (process) => {
  const found = onTerminal(process, 0);
  process.stdout(found ? '/dev/pts/0\n' : 'not a tty\n');
  return found ? 0 : 1;
};
