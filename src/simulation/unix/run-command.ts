import { withPipedFiles } from './piped-files';
import type { Process, Program, Wait } from './process';
import { findProgram, toolName } from './table';

export { derive } from './derive';

/** A running command: a generator that yields waits and returns its result, by default an exit code. */
export type Run<Result = number> = Generator<Wait, Result, void>;

/** Runs a program to its end, whether or not it waits. */
export function* finish(program: Program, process: Process): Run {
  const result = program(process);
  return typeof result === 'number' ? result : yield* result;
}

/** Programs that replace themselves with the command that they start. */
const givingWay = /^(?:env|ionice|nice|nohup|setsid|stdbuf)$/;

/** Runs a process's `argv` as a shell would. If the program doesn't exist, prints the shell's error and returns 127. */
export function* call(process: Process, shell = 'sh'): Run {
  const name = process.argv[0] ?? '';
  const found = findProgram(process, name);
  if (typeof found === 'string') {
    process.stderr(`${shell}: ${name}: ${found === 'denied' ? 'Permission denied' : 'not found'}\n`);
    return found === 'denied' ? 126 : 127;
  }
  if (givingWay.test(shell) && toolName(process.processes.argvOf(process)[0] ?? '') === shell)
    process.processes.rename(process.pid, process);
  return yield* finish(withPipedFiles(found), process);
}

/**
 * Returns a function to call once per file in long work on the user's machine. Every 50th call yields to other work.
 */
export function turnsOf({ turn }: Process): () => Run<void> {
  let count = 0;
  return function* () {
    if (turn && ++count % 50 === 0) yield turn();
  };
}
