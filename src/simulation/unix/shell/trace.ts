import type { Run } from '../run-command';
import { decodedPrompt } from './prompt';
import type { Shell } from './shell';

/** Quotes a word where needed, as bash's `set -x` does. */
export function traceQuoted(word: string): string {
  if (word === '') return "''";
  if (/[ \t\n'"\\|&;()<>!{}*[\]?^$`]|^[~#]|[=:]~/.test(word)) return `'${word.replaceAll("'", "'\\''")}'`;
  // biome-ignore lint/suspicious/noControlCharactersInRegex: these are what `$'...'` is for
  return /[\x00-\x1f\x7f]/.test(word) ? ansiQuoted(word) : word;
}

const escapes: Readonly<Record<string, string>> = {
  '\n': '\\n',
  '\t': '\\t',
  '\r': '\\r',
  '\x1b': '\\E',
  '\x07': '\\a',
};

/** Quotes a string in ANSI-C style, such as `$'a\nb'`. */
export function ansiQuoted(word: string): string {
  const text = word.replace(
    // biome-ignore lint/suspicious/noControlCharactersInRegex: these are what `$'...'` is for
    /[\x00-\x1f\x7f'\\]/g,
    (one) => escapes[one] ?? (/['\\]/.test(one) ? `\\${one}` : `\\${one.charCodeAt(0).toString(8).padStart(3, '0')}`),
  );
  return `$'${text}'`;
}

/** Formats a name for an error message, escaping control characters as in `$'\r'`. */
export const legible = (name: string): string =>
  // biome-ignore lint/suspicious/noControlCharactersInRegex: these can't be seen
  /[\x00-\x1f\x7f]/.test(name) ? ansiQuoted(name) : name;

/**
 * Prints the command under `set -x`, after PS4. The first character of PS4 is repeated for each enclosing substitution.
 */
export function trace(text: () => string, shell: Shell): Run<void> {
  return shell.options.has('xtrace') ? traced(text, shell) : nothing;
}

/** A shared, finished generator. Iterating over it is cheaper than creating one for each command. */
const nothing: Run<void> = (function* () {})();
nothing.next();

function* traced(text: () => string, shell: Shell): Run<void> {
  const ps4 = shell.variables.text('PS4') ?? '+ ';
  const given = shell.isBash ? decodedPrompt(ps4, shell) : ps4;
  shell.options.delete('xtrace');
  const prefix = given.includes('$') ? yield* shell.expander.source(given) : given;
  shell.options.add('xtrace');
  const output =
    shell.fds.get(Number((shell.isBash && shell.variables.text('BASH_XTRACEFD')) || 2)) ?? shell.fds.get(2);
  output?.write?.(`${(prefix[0] ?? '').repeat(shell.substitutions)}${prefix}${text()}\n`);
}
