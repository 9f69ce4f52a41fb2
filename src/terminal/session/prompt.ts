import { hostnameOf } from '../../simulation/unix/machine';
import { decodedPrompt } from '../../simulation/unix/shell/prompt';
import type { Shell } from '../../simulation/unix/shell/shell';

const colour = (code: number, text: string): string => `\x1b[${code}m${text}\x1b[0m`;

/**
 * Returns the default prompt: the engine that docker currently uses, the folder, and the last exit code if it isn't 0.
 * It ends in `$`, except in a nested root shell, where it ends in `#`.
 */
export function promptOf(shell: Shell, place: string, isFirst: boolean): string {
  const here = place === shell.process.hostname ? hostnameOf(shell.process).replace(/\p{Cc}.*/su, '') : place;
  const engine = shell.variables.text('DOCKER_HOST')
    ? (shell.variables.text('DOCKER_MACHINE_NAME') ?? shell.variables.text('DOCKER_HOST')!)
    : here;
  const home = shell.variables.text('HOME') ?? '/';
  const folder = shell.cwd === home ? '~' : shell.cwd.slice(shell.cwd.lastIndexOf('/') + 1) || '/';
  const failed = shell.status === 0 ? '' : `${colour(31, `[${shell.status}]`)} `;
  return `${colour(36, engine)} ${colour(34, folder)} ${failed}${isFirst ? '$' : decodedPrompt('\\$', shell)} `;
}
