import type { Run } from '../run-command';
import { decodedPrompt } from './prompt';
import type { Shell } from './shell';

/** A word as bash shows it: quoted where it must be. */
export function shown(word: string): string {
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

/** `$'a\nb'`. */
export function ansiQuoted(word: string): string {
  const text = word.replace(
    // biome-ignore lint/suspicious/noControlCharactersInRegex: these are what `$'...'` is for
    /[\x00-\x1f\x7f'\\]/g,
    (one) => escapes[one] ?? (/['\\]/.test(one) ? `\\${one}` : `\\${one.charCodeAt(0).toString(8).padStart(3, '0')}`),
  );
  return `$'${text}'`;
}

/** A name in a message: with escapes where it has control characters, as `$'\\r'`. */
export const legible = (name: string): string =>
  // biome-ignore lint/suspicious/noControlCharactersInRegex: these can't be seen
  /[\x00-\x1f\x7f]/.test(name) ? ansiQuoted(name) : name;

/** With `set -x`: tells what runs, behind PS4 whose first character stands once for each substitution around it. */
export function trace(text: () => string, shell: Shell): Run<void> {
  return shell.options.has('xtrace') ? traced(text, shell) : nothing;
}

/** It has ended: going through it costs less than a generator for each command. */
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
