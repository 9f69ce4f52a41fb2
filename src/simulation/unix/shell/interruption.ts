// Ctrl-C in a shell. Bash waits for the program in front, and ends only if the signal has ended that program too.
import type { Press, Program } from '../process';
import { catchCtrlC } from '../process';
import { Interrupted } from './control';
import type { Job } from './jobs';
import type { Shell } from './shell';
import { hear, subshellsOf } from './traps';

/** Gives SIGINT to a shell and to the subshells in its process. False when it ends the process at once. */
export function interrupt(shell: Shell, press: Press | undefined): boolean {
  const { pid, signals } = shell.process;
  // A signal for the shell alone doesn't reach its subshells.
  if (!press && hear(shell, 2)) return true;
  const isTrapped = (one: Shell): boolean => press !== 'forced' && one.traps.has('INT');
  const endsByItself = shell.isBash && (pid !== 1 || shell.traps.get('EXIT'));
  if (!shell.interactive && !signals.front?.size && !endsByItself && !isTrapped(shell)) return false;
  if (isTrapped(shell)) catchCtrlC(signals);
  for (const one of [shell, ...subshellsOf(shell)]) {
    if (isTrapped(one)) hear(one, 2);
    else {
      one.interrupted = true;
      one.wake?.();
    }
  }
  return true;
}

/** Whether a child got Ctrl-C and ended by itself. */
export function hasOutlived({ code, running }: Job): boolean {
  const { ctrlC } = running.process.signals;
  return ctrlC === 'caught' || (ctrlC === 'typed' && code !== 130);
}

/** The command in front of an interrupted shell has ended. Throws `Interrupted` unless the shell goes on. */
export function afterInterruption(shell: Shell, isOutlived: boolean): void {
  const { signals } = shell.process;
  // Scripts of dash and BusyBox don't look at their child.
  if (!isOutlived || !(shell.isBash || shell.interactive)) throw new Interrupted();
  shell.interrupted = false;
  catchCtrlC(signals);
}

/** A program inherits from its shell that Ctrl-C is ignored. It may still catch it. */
export function withIgnoredCtrlC(program: Program, { traps }: Shell): Program {
  if (traps.get('INT') !== '') return program;
  return (process) => {
    process.signals.ignoresCtrlC = true;
    return program(process);
  };
}
