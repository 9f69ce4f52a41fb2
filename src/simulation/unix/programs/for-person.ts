// Interactive versions of editors and `passwd`, which aren't simulated for scripts. A user keeps typing after starting
// them, and the shell would otherwise run those keys as commands.
import { hasPerson } from '../input';
import type { Process, Program } from '../process';
import { changePassword, setsPassword } from './accounts/account-questions';

/** Returns the hint that is printed instead of opening an editor. */
export const noEditorHint = (words: readonly string[]): string =>
  `this shell has no editor. Type cat > ${words.find((word) => !/^[+-]/.test(word)) ?? 'FILE'}, paste the text, and press Ctrl-D`;

function editor({ argv: [name, ...words], stderr }: Process): number {
  stderr(`${name}: ${noEditorHint(words)}\n`);
  return 1;
}

/** Returns a program that runs the interactive version of `name` when a user is typing, and `other` otherwise. */
export function withInteractiveVersion(name: string, other: Program): Program {
  if (name === 'passwd')
    return (process) => (hasPerson(process) && setsPassword(process) ? changePassword : other)(process);
  return /^(?:editor|nano|vim?)$/.test(name) ? (process) => (hasPerson(process) ? editor : other)(process) : other;
}
