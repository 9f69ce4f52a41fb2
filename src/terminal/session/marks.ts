import type { EditorOptions } from '../../simulation/unix/line-editor/editor';
import type { Shell } from '../../simulation/unix/shell/shell';

const code = (text: string): string => `\x1b]633;${text}\x07`;

/** A text in such a code: what would end it is written as a number. */
const quoted = (text: string): string =>
  text.replace(/[\\;\p{Cc}]/gu, (character) => `\\x${character.charCodeAt(0).toString(16).padStart(2, '0')}`);

/**
 * What VS Code's terminals are told of prompts and commands (its shell integration): so they show exit codes beside commands,
 * and one can jump from command to command. `prompted` hears of each prompt, with the exit status of what ran before.
 */
export function marksOf(shell: Shell, prompted: (status: number) => void): NonNullable<EditorOptions['marks']> {
  let ran = false;
  return {
    before() {
      const over = ran ? code(`D;${shell.status}`) : '';
      ran = false;
      prompted(shell.status);
      return `${over}${code(`P;Cwd=${quoted(shell.cwd)}`)}${code('A')}`;
    },
    after: () => code('B'),
    run(command) {
      ran = true;
      return `${code(`E;${quoted(command)}`)}${code('C')}`;
    },
  };
}
