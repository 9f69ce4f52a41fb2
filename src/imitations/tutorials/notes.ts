import type { Process } from '../../simulation/unix';
import type { Cli } from '../../terminal/docker/cli';
import { outsideOf } from '../shell-tools/own-machine';

export type Say = (line: string) => void;

/**
 * Returns the function that prints a shell's guesses. Each is printed once, and the first gets `remark` in
 * parentheses.
 */
export function guessNotes(print: Say, remark = 'a guess: swarmscope sh --strict makes none'): Say {
  const said = new Set<string>();
  return (line) => {
    if (said.has(line)) return;
    print(said.size === 0 ? line.replace(/\n$/, ` (${remark})\n`) : line);
    said.add(line);
  };
}

/** Prints a guess on the shell's own standard error, so that a script can neither hide nor capture the line. */
export const sayGuess = (asker: Process | Pick<Cli, 'process'>, line: string): void =>
  ('process' in asker ? asker.process : outsideOf(asker)).guesses?.say?.(line);
