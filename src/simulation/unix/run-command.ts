import { withPipedFiles } from './piped-files';
import type { Process, Program, Wait } from './process';
import { findProgram, toolName } from './table';

export { derive } from './derive';

/** A command under way; its exit code in the end. */
export type Run<Result = number> = Generator<Wait, Result, void>;

/** Runs a program to its end, whether or not it waits. */
export function* finish(program: Program, process: Process): Run {
  const result = program(process);
  return typeof result === 'number' ? result : yield* result;
}

/** Programs that give their process to the command that they start. */
const givingWay = /^(?:env|ionice|nice|nohup|setsid|stdbuf)$/;

/** Runs `argv` of a process as a command of a shell: 127 with the shell's words when there is no such program. */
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

/** For work on many files of the user's machine: behind each fifty of them, others may have their turn. */
export function turnsOf({ turn }: Process): () => Run<void> {
  let count = 0;
  return function* () {
    if (turn && ++count % 50 === 0) yield turn();
  };
}
