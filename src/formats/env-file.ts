import { invalidByteIndex, isUtf16 } from './text';

/**
 * Returns true if a text is surely a variable's name, such as `DB_PASSWORD`: each part is all upper or all lower case.
 * Other text before a `=` may be a line of a base64 key.
 */
export const isPlainVariableName = (name: string): boolean =>
  name.split('_').every((word) => /^(?:[A-Z]*|[a-z]*)\d{0,2}$/.test(word)) && name !== '';

/**
 * Returns a hint about the missing `=` in a line such as `DB_PASSWORD secret`. Returns an empty string unless the first
 * word is surely a variable's name.
 */
export function missingEquals(line: string): string {
  const [name = ''] = /^[A-Z\d]+_[A-Z\d_]+(?=[ \t]+\S)/.exec(line) ?? [];
  return isPlainVariableName(name) ? `; is "=" missing after ${name}?` : '';
}

/**
 * Parses an `env_file` or `--env-file` as the docker command does: `NAME=value` lines are literal, including quotes. A
 * bare name's value comes from the environment. Throws the docker command's errors, without the values that they quote.
 */
export function parseEnvFile(
  text: string,
  file: string,
): readonly (readonly [name: string, value: string | undefined])[] {
  const wrong = (why: string) => new Error(`invalid env file (${file}): ${why}`);
  return text.split('\n').flatMap((ended, index) => {
    const raw = ended.replace(/\r$/, '');
    if (invalidByteIndex(raw) !== undefined) throw wrong(`invalid utf8 bytes at line ${index + 1}`);
    // Refuses UTF-16 here. The docker command would accept such variable names, but no container starts with them.
    if (isUtf16(raw)) throw wrong(`line ${index + 1} is UTF-16 text; save the file as UTF-8`);
    const line = raw.trimStart();
    if (line === '' || line.startsWith('#')) return [];
    const equals = line.indexOf('=');
    const name = equals < 0 ? line : line.slice(0, equals);
    if (name === '') throw wrong(`no variable name on line ${index + 1}`);
    if (/[ \t]/.test(name)) {
      const shown = equals > 0 && isPlainVariableName(name.trimEnd()) ? ` '${name}'` : '';
      throw wrong(`variable${shown} contains whitespaces on line ${index + 1}${missingEquals(name)}`);
    }
    return [[name, equals < 0 ? undefined : line.slice(equals + 1)] as const];
  });
}
