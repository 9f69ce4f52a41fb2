// Handles Ctrl-C in a shell. Bash waits for the foreground program, and exits only if the signal killed that program
// too.
import type { Press, Program } from '../process';
import { catchCtrlC } from '../process';
import { Interrupted } from './control';
import type { Job } from './jobs';
import type { Shell } from './shell';
import { offerSignal, subshellsOf } from './traps';

/**
 * Delivers SIGINT to a shell and the subshells in its process. Returns false if the signal must end the process
 * immediately.
 */
export function interrupt(shell: Shell, press: Press | undefined): boolean {
  const { pid, signals } = shell.process;
  // A signal sent only to the shell doesn't reach its subshells.
  if (!press && offerSignal(shell, 2)) return true;
  const isTrapped = (one: Shell): boolean => press !== 'forced' && one.traps.has('INT');
  const endsByItself = shell.isBash && (pid !== 1 || shell.traps.get('EXIT'));
  if (!shell.interactive && !signals.front?.size && !endsByItself && !isTrapped(shell)) return false;
  if (isTrapped(shell)) catchCtrlC(signals);
  for (const one of [shell, ...subshellsOf(shell)]) {
    if (isTrapped(one)) offerSignal(one, 2);
    else {
      one.interrupted = true;
      one.wake?.();
    }
  }
  return true;
}

/** Returns true if a child got Ctrl-C but exited by itself instead of being killed. */
export function hasOutlived({ code, running }: Job): boolean {
  const { ctrlC } = running.process.signals;
  return ctrlC === 'caught' || (ctrlC === 'typed' && code !== 130);
}

/** Called when an interrupted shell's foreground command has ended. Throws `Interrupted` unless the shell continues. */
export function afterInterruption(shell: Shell, isOutlived: boolean): void {
  const { signals } = shell.process;
  // Dash and BusyBox scripts end regardless of how their child ended.
  if (!isOutlived || !(shell.isBash || shell.interactive)) throw new Interrupted();
  shell.interrupted = false;
  catchCtrlC(signals);
}

/** Makes a program ignore Ctrl-C if its shell does. The program can still catch the signal. */
export function withIgnoredCtrlC(program: Program, { traps }: Shell): Program {
  if (traps.get('INT') !== '') return program;
  return (process) => {
    process.signals.ignoresCtrlC = true;
    return program(process);
  };
}
