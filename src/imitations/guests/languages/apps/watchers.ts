// A program, such as nodemon, that starts a Node application and outlives it.
import { optionValue } from '../../../../simulation/unix/option-value';

export interface Watcher {
  /** The watcher's output before the application's first start (`first`) and before each restart (`again`). */
  readonly first?: string;
  readonly again?: string;
  /** The watcher's output after the application exits with 0 (`done`) or with another code (`failed`). */
  readonly done?: string;
  readonly failed?: string;
  /** True if the watcher exits when the application fails. */
  readonly givesUp?: boolean;
  /** True if the watcher restarts the application even when its code hasn't changed. */
  readonly restarts?: boolean;
  /** True if a signal makes the watcher exit with 128 plus the signal's number. Other watchers exit with 0. */
  readonly showsSignal?: boolean;
}

export const pm2: Watcher = { restarts: true };

/** Returns the messages of `node --watch` for the application's command line. */
export const nodeWatch = (command: string): Watcher => ({
  again: `Restarting '${command}'\n`,
  done: `Completed running '${command}'\n`,
  failed: `Failed running '${command}'\n`,
});

const withValue = /^(?:-[deiswx]|--(?:config|delay|exec|ext|ignore|signal|watch))$/;
const without = /^(?:-[CILVq]|--(?:exitcrash|legacy-watch|no-colou?rs|no-stdin|quiet|verbose))$/;

/** Returns the command that nodemon runs, and nodemon's messages. `main` is the project's main file. */
export function nodemon(words: readonly string[], main: string): { argv: readonly string[]; watcher: Watcher } {
  const isOwn = (word: string) => withValue.test(word.replace(/=.*/s, '')) || without.test(word);
  const rest = words.filter((word, at) => !isOwn(word) && !withValue.test(words[at - 1] ?? ''));
  const exec = optionValue(words, '--exec', '-x');
  const isTyped = rest.some((word) => word.endsWith('.ts'));
  const file = exec || rest.some((word) => !word.startsWith('-')) ? [] : [main];
  const command = [exec ?? (isTyped ? 'ts-node' : 'node'), ...rest, ...file].join(' ').replace(/["']/g, '');
  const has = (...options: readonly string[]) => options.some((option) => words.includes(option));
  const line = (colour: number, text: string) => {
    if (has('-q', '--quiet')) return '';
    return has('--no-colors', '--no-colours') ? `[nodemon] ${text}\n` : `\x1b[${colour}m[nodemon] ${text}\x1b[39m\n`;
  };
  const paths = words.filter((_, at) => /^(?:-w|--watch)$/.test(words[at - 1] ?? '') && words[at] !== '.');
  const heading = [
    '3.1.15',
    'to restart at any time, enter `rs`',
    `watching path(s): ${paths.map((path) => path.replace(/["']/g, '').replace(/^(?:\.\/)?([\w/-]*\w)\/?$/, '$1/**/*')).join(' ') || '*.*'}`,
    `watching extensions: ${optionValue(words, '--ext', '-e') ?? (isTyped ? 'ts,json' : 'js,mjs,cjs,json')}`,
  ];
  const start = line(32, `starting \`${command}\``);
  const givesUp = has('--exitcrash');
  const watcher = {
    first: heading.map((text) => line(33, text)).join('') + start,
    again: line(32, 'restarting due to changes...') + start,
    done: line(32, 'clean exit - waiting for changes before restart'),
    failed: line(31, givesUp ? 'app crashed' : 'app crashed - waiting for file changes before starting...'),
    givesUp,
    showsSignal: true,
  };
  return { argv: command.split(' '), watcher };
}
