import type { EditorOptions } from '../../simulation/unix/line-editor/editor';
import type { Shell } from '../../simulation/unix/shell/shell';

const code = (text: string): string => `\x1b]633;${text}\x07`;

/** Escapes text for a shell integration sequence: backslashes, semicolons and control characters become `\xNN`. */
const quoted = (text: string): string =>
  text.replace(/[\\;\p{Cc}]/gu, (character) => `\\x${character.charCodeAt(0).toString(16).padStart(2, '0')}`);

/**
 * Returns VS Code's shell integration sequences, which let its terminal show exit codes and jump between commands.
 * Calls `prompted` at each prompt with the previous command's exit code.
 */
export function shellIntegrationMarks(
  shell: Shell,
  prompted: (status: number) => void,
): NonNullable<EditorOptions['marks']> {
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
