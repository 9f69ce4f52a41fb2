// A person goes on typing after these programs, which scripts find unsimulated. A shell would run those keys as commands.
import { hasPerson } from '../input';
import type { Process, Program } from '../process';
import { changePassword, setsPassword } from './accounts/account-questions';

/** The hint of an editor that can't open its file. */
export const withoutEditor = (words: readonly string[]): string =>
  `this shell has no editor. Type cat > ${words.find((word) => !/^[+-]/.test(word)) ?? 'FILE'}, paste the text, and press Ctrl-D`;

function editor({ argv: [name, ...words], stderr }: Process): number {
  stderr(`${name}: ${withoutEditor(words)}\n`);
  return 1;
}

/** A container's program of a name for a person, and `other` for all else. */
export function forPerson(name: string, other: Program): Program {
  if (name === 'passwd')
    return (process) => (hasPerson(process) && setsPassword(process) ? changePassword : other)(process);
  return /^(?:editor|nano|vim?)$/.test(name) ? (process) => (hasPerson(process) ? editor : other)(process) : other;
}
