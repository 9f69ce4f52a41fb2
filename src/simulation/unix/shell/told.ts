import { messageOf } from '../../../api/errors';
import { hasBashWords, runsCommandString } from './bash';
import { Discarded, FunctionReturn, Interrupted, LoopControl, ShellFailure } from './control';
import { ArithmeticError } from './expansion/arithmetic';
import type { Shell } from './shell';
import { ShellSyntaxError } from './syntax';
import { OutOfMemory, ReadOnlyError } from './variables';

/** Prints a script error and returns its exit code. Rethrows any other error. */
export function reportScriptError(error: unknown, shell: Shell): number {
  if (error instanceof LoopControl) return 0;
  if (error instanceof Discarded) return 1;
  if (error instanceof Interrupted) return 130;
  if (error instanceof FunctionReturn) return error.code;
  if (error instanceof ShellFailure) {
    shell.complain(error.message, error.write);
    return error.code;
  }
  if (error instanceof ShellSyntaxError || error instanceof ArithmeticError || error instanceof ReadOnlyError) {
    const place = error instanceof ShellSyntaxError ? error.place : undefined;
    if (place) shell.line = place.line + shell.linesBefore;
    const { within } = shell;
    if (within === '' && shell.isBash && error instanceof ShellSyntaxError && runsCommandString(shell))
      shell.within = '-c: ';
    const open = hasBashWords(shell) ? place?.open : undefined;
    shell.complain(open === undefined ? messageOf(error) : `unexpected EOF while looking for matching \`${open}'`);
    if (hasBashWords(shell) && place?.text !== undefined) shell.complain(`\`${place.text}'`);
    shell.within = within;
    return shell.isBash && !(error instanceof ShellSyntaxError) ? 1 : 2;
  }
  if (error instanceof OutOfMemory) {
    shell.process.exhaust?.();
    shell.complain(`out of memory`);
    return 2;
  }
  throw error;
}
